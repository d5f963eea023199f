using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Messages;

/// <summary>Encodes class names: a count (1 byte), then for each name its length (2 bytes) and its UTF-8.</summary>
internal static class ClassesMessage
{
    private const int MaxClasses = 32;
    private const int LeastBytesOfName = 3;

    public static byte[] Write(IReadOnlyCollection<string> names) =>
        new WireWriter().Items(names, static (writer, name) => writer.Text(name)).Bytes;

    /// <exception cref="PayloadException">The bytes are not a list of classes.</exception>
    public static IReadOnlyList<string> Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, "list of classes");
        var names = new string[reader.Count(MaxClasses, LeastBytesOfName)];
        foreach (ref var name in names.AsSpan())
        {
            name = reader.Text();
        }

        reader.End();
        return Array.TrueForAll(names, TelemetryChecks.IsName)
            ? names
            : throw reader.Fault("a name is empty or too long, or has control characters");
    }
}
