using System.Text.Json.Serialization;

namespace FlameEdge.Live.Journal;

/// <summary>Describes a run of entries. It is the first line of their file.</summary>
/// <param name="First">The number of the first entry.</param>
/// <param name="End">The number after that of the last entry.</param>
/// <param name="Newest">The latest time of an entry. Times need not rise, because a clock can be set back.</param>
/// <param name="Previous">No entry of the run before this one is later than this.</param>
internal sealed record JournalSegment(long First, long End, DateTimeOffset Newest, DateTimeOffset Previous)
{
    /// <summary>The name of the file; null for the entries that are still in the database.</summary>
    [JsonIgnore]
    public string? Blob { get; set; }

    /// <summary>The size of the file.</summary>
    [JsonIgnore]
    public int Bytes { get; set; }
}
