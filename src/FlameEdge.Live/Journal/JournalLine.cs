using System.Text.Json;

namespace FlameEdge.Live.Journal;

/// <summary>An entry as it is stored.</summary>
internal readonly record struct JournalLine(long Number, DateTimeOffset Time, byte[] Json)
{
    public static JournalLine Of(JournalEntry entry) =>
        new(entry.Number, entry.Time, JsonSerializer.SerializeToUtf8Bytes(entry, JournalJson.Default.JournalEntry));
}
