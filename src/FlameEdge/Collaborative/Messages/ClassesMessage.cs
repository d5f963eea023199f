using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Messages;

/// <summary>Names of classes on the wire: their number 1, and for each its length 2 and its UTF-8.</summary>
internal static class ClassesMessage
{
    private const int MostClasses = 32;
    private const int LeastBytesOfName = 3;

    public static byte[] Write(IReadOnlyCollection<string> names) =>
        new WireWriter().Items(names, static (writer, name) => writer.Text(name)).Bytes;

    /// <exception cref="PayloadException">The bytes are no such list.</exception>
    public static IReadOnlyList<string> Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes, "list of classes");
        var names = new string[reader.Count(MostClasses, LeastBytesOfName)];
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
