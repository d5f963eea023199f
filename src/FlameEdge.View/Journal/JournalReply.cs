using System.Text.Json.Serialization;
using FlameEdge.Client.Devices;
using FlameEdge.View.Serving;

namespace FlameEdge.View.Journal;

/// <summary>What the page receives of the journals. Its texts come from the broker and can contain anything.</summary>
/// <param name="Agents">The newest entries of each agent.</param>
/// <param name="CutAt">Entries from before this time were left out, because there are too many; null if none were.</param>
internal sealed record JournalReply(IReadOnlyList<JournalReading> Agents, DateTimeOffset? CutAt)
{
    /// <summary>The most entries of a reply.</summary>
    public const int MaxEntries = 5000;

    /// <summary>Keeps the newest entries of all agents together.</summary>
    public static JournalReply Of(IReadOnlyList<JournalReading> readings)
    {
        var kept = FleetJournal.Merged(readings).TakeLast(MaxEntries).ToList();
        var isCut = readings.Any(static one => one.HasMore) || readings.Sum(static one => one.Entries.Count) > kept.Count;
        var byAgent = kept.ToLookup(static one => one.Agent, static one => one.Entry, StringComparer.Ordinal);
        return new(
            [.. readings.Select(one => one with { Entries = [.. byAgent[one.Agent].Reverse()] })],
            isCut && kept is [var oldest, ..] ? oldest.Entry.Time : null
        );
    }
}

/// <summary>The source-generated JSON context for the journal.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(UtcTime)]
)]
[JsonSerializable(typeof(JournalReply))]
internal sealed partial class JournalReplyJson : JsonSerializerContext;
