using System.Buffers;
using FlameEdge.Collaborative.Wire;
using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Messages;

/// <summary>Encodes what people have corrected at a site.</summary>
/// <remarks>
/// Two lists, each after its count (1 byte). A change has its id, its time (8 bytes), its old and its new name, of which one may be empty.
/// A class whose rows were taken back has its name and the count of corrections (4 bytes). A text has its length (2 bytes) and its UTF-8.
/// </remarks>
internal static class CorrectionsMessage
{
    private const int MaxBytes = 256 * 1024;
    private const int LeastBytesOfChange = 14;
    private const int LeastBytesOfClass = 6;

    public static byte[] Write(LabelCorrections corrections) =>
        new WireWriter()
            .Items(corrections.Changes.All, static (writer, one) =>
                writer.Text(one.Id).Long((ulong)one.Time).Text(one.From ?? string.Empty).Text(one.To ?? string.Empty)
            )
            .Items([.. corrections.TakenBack.Take(LabelCorrections.MaxClasses)], static (writer, one) =>
                writer.Text(one.Key).Int(one.Value)
            )
            .Bytes;

    /// <exception cref="PayloadException">The bytes are not a list of corrections.</exception>
    public static LabelCorrections Read(ReadOnlySequence<byte> bytes)
    {
        var reader = new WireReader(bytes.Slice(0, Math.Min(bytes.Length, MaxBytes)).ToArray(), "list of corrections");
        var changes = new ClassChange[reader.Count(ClassChanges.MaxCount, LeastBytesOfChange)];
        foreach (ref var change in changes.AsSpan())
        {
            change = new(reader.Text(), (long)reader.Long(), NameOf(reader.Text()), NameOf(reader.Text()));
        }

        var takenBack = new Dictionary<string, uint>(StringComparer.Ordinal);
        for (var left = reader.Count(LabelCorrections.MaxClasses, LeastBytesOfClass); left > 0; left--)
        {
            takenBack[reader.Text()] = reader.Int();
        }

        reader.End();
        return Array.TrueForAll(changes, IsSound)
            ? new(new(changes), takenBack)
            : throw reader.Fault("a change has a wrong id, time or name");
    }

    private static string? NameOf(string text) => text.Length == 0 ? null : text;

    private static bool IsSound(ClassChange change) =>
        change is { Id.Length: > 0 and <= ClassChange.LongestId, Time: >= 0 and < long.MaxValue / 2 }
        && change.From != change.To
        && new[] { change.From, change.To }.OfType<string>().All(TelemetryChecks.IsName);
}
