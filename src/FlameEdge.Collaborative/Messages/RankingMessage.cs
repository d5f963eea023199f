using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Messages;

/// <summary>
/// Encodes a directory's answer. Fields and their bytes: version 1, request number 4, then for each helper its name, score 4, and labels of
/// 8 each.
/// </summary>
internal static class RankingMessage
{
    private const byte Version = 1;
    private const int MaxHelpers = 32;
    private const int MaxLabels = 64;

    public static byte[] Write(uint number, IReadOnlyList<RankedHelper> helpers) =>
        new WireWriter()
            .Byte(Version)
            .Int(number)
            .Items([.. helpers.Take(MaxHelpers)], static (writer, helper) =>
                writer
                    .Worker(helper.Site)
                    .Number(helper.Score)
                    .Items([.. helper.Classes.Take(MaxLabels)], static (inner, label) => inner.Long(label))
            )
            .Bytes;

    /// <summary>The helpers, best first, and which request they are for.</summary>
    /// <exception cref="PayloadException">The bytes are no ranking.</exception>
    public static (uint Number, IReadOnlyList<RankedHelper> Helpers) Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, "ranking of helpers");
        if (reader.Byte() is not Version and var version)
        {
            throw reader.Fault($"version {version} is unknown");
        }

        var number = reader.Int();
        var helpers = new RankedHelper[reader.Count(MaxHelpers, 7)];
        foreach (ref var helper in helpers.AsSpan())
        {
            var site = reader.Worker();
            var score = reader.Number(0, 1);
            var labels = new ulong[reader.Count(MaxLabels, 8)];
            foreach (ref var label in labels.AsSpan())
            {
                label = reader.Long();
            }

            helper = new RankedHelper(site, labels, score);
        }

        reader.End();
        return (number, helpers);
    }
}
