using System.Text.Json.Nodes;
using FlameEdge.Client.Devices;
using FlameEdge.Live;
using FlameEdge.Live.Journal;

namespace FlameEdge.Cli.Alarms;

/// <summary>The entries of one incident that lie in the period of a journal.</summary>
/// <param name="Entries">At least one entry, the oldest first.</param>
internal sealed record JournalIncident(string Agent, IReadOnlyList<JournalEntry> Entries)
{
    public bool IsOpen => Entries[^1].IncidentState != LiveIncident.Closed;

    /// <summary>All incidents, in the order of their first entries. Entries that early releases have stored name none.</summary>
    public static List<JournalIncident> In(IReadOnlyList<JournalReading> readings) =>
        [
            .. from one in FleetJournal.Merged(readings)
            where one.Entry.IncidentId is not null
            group one.Entry by (one.Agent, one.Entry.Dataset, one.Entry.Device, one.Entry.IncidentId) into entries
            select new JournalIncident(entries.Key.Agent, [.. entries]),
        ];

    /// <param name="textOf">Formats a time.</param>
    public JsonObject ToJson(Func<DateTimeOffset?, string?> textOf) =>
        new()
        {
            ["agent"] = Agent,
            ["dataset"] = Entries[0].Dataset,
            ["device"] = Entries[0].Device,
            ["id"] = Entries[0].IncidentId,
            ["from"] = textOf(Entries[0].Time),
            ["to"] = IsOpen ? null : textOf(Entries[^1].Time),
            ["entries"] = Entries.Count,
        };
}
