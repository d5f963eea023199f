using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Messages;

/// <summary>Encodes a live site's request for a model, and the head of the answer.</summary>
/// <remarks>
/// Fields and their bytes: version 1, number 4, distance 4, conditions (count 2, then 1 for each feature). In a request, the distance is
/// that of the site's closest model. In an answer, it is that of the model sent. An answer without conditions has no model.
/// </remarks>
internal static class WishMessage
{
    private const byte Version = 1;
    private const int MaxFeatures = 4096;

    // Larger than any real distance. It means that the site has no model.
    private const float Furthest = 1e6f;

    public static byte[] Write(uint number, ModelWish wish)
    {
        var writer = new WireWriter()
            .Byte(Version)
            .Int(number)
            .Number(Math.Min(wish.Distance, Furthest))
            .Short((ushort)wish.Conditions.Means.Count);
        foreach (var mean in wish.Conditions.Means)
        {
            writer.Byte((byte)mean);
        }

        return writer.Bytes;
    }

    /// <param name="bytes">The message's head.</param>
    /// <param name="features">How many features the sites have.</param>
    /// <exception cref="PayloadException">The bytes are not such a message, or have another number of features.</exception>
    public static (uint Number, ModelWish Wish) Read(ReadOnlySpan<byte> bytes, int features)
    {
        var reader = new WireReader(bytes, "request for a model");
        if (reader.Byte() is not Version and var version)
        {
            throw reader.Fault($"version {version} is unknown");
        }

        var number = reader.Int();
        var distance = reader.Number(0, Furthest);
        var count = reader.Short();
        if (count != 0 && (count != features || count > MaxFeatures))
        {
            throw reader.Fault($"its conditions describe {count} features, but this site's rows have {features}");
        }

        var means = new sbyte[count];
        for (var feature = 0; feature < count; feature++)
        {
            means[feature] = (sbyte)reader.Byte();
        }

        reader.End();
        return (number, new(new(means), distance));
    }
}
