using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Cli.Output;
using FlameEdge.Client.Devices;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Journal;

namespace FlameEdge.Cli.Alarms;

/// <summary>The formats of <c>alarms</c>. Each has the oldest entry first.</summary>
internal static class JournalLines
{
    /// <summary>Columns for people, with local times. No cell is cut.</summary>
    public static IEnumerable<string> Table(IReadOnlyList<JournalReading> readings)
    {
        var hasNames = HasNames(readings);
        List<string[]> rows =
        [
            ["time", "agent", "dataset", "device", "event", .. CellIf(hasNames, "by"), "text"],
            .. FleetJournal.Merged(readings).Select(one => CellsOf(one.Agent, one.Entry, hasNames)),
        ];
        int[] widths = [.. Enumerable.Range(0, rows[0].Length - 1).Select(column => rows.Max(row => row[column].Length)), 0];
        var lines = rows.Select(row => string.Join("  ", row.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd());
        return rows.Count == 1 ? ["No entries in this time."] : lines.Concat(CountOf(JournalIncident.In(readings)));
    }

    /// <summary>CSV (RFC 4180) in which no cell is a formula.</summary>
    public static IEnumerable<string> Csv(IReadOnlyList<JournalReading> readings)
    {
        var hasNames = HasNames(readings);
        yield return "time,agent,dataset,device,event,kind,severity,reason,since,until,text" + (hasNames ? ",by" : string.Empty);
        foreach (var (agent, entry) in FleetJournal.Merged(readings))
        {
            string?[] cells =
            [
                Utc(entry.Time),
                agent,
                entry.Dataset,
                entry.Name ?? entry.Device,
                entry.Event,
                entry.Kind,
                entry.Severity,
                entry.Reason,
                Utc(entry.Since),
                Utc(entry.Until),
                entry.Text,
                .. CellIf(hasNames, entry.By),
            ];
            yield return string.Join(',', cells.Select(static cell => CsvCell.OfText(cell ?? string.Empty)));
        }
    }

    /// <summary>One object with the lists <c>missing</c>, <c>incidents</c> and <c>entries</c>. Each entry has a line of its own.</summary>
    public static IEnumerable<string> Json(IReadOnlyList<JournalReading> readings)
    {
        var missing = readings
            .Where(static one => one.Problem is not null)
            .Select(static one => new JsonObject { ["agent"] = one.Agent, ["why"] = one.Problem });
        var left = readings.Sum(static reading => reading.Entries.Count);
        var incidents = new JsonArray([.. JournalIncident.In(readings).Select(static incident => incident.ToJson(Utc))]);
        yield return $$"""{"missing":{{new JsonArray([.. missing]).ToJsonString()}},"incidents":{{incidents.ToJsonString()}},"entries":[""";
        foreach (var (agent, entry) in FleetJournal.Merged(readings))
        {
            var members = JsonSerializer.Serialize(entry with { Name = entry.Name ?? entry.Device }, JournalJson.Default.JournalEntry)[1..];
            yield return $$"""{"agent":"{{JsonEncodedText.Encode(agent)}}",{{members}}{{(--left > 0 ? "," : string.Empty)}}""";
        }

        yield return "]}";
    }

    // Without names there is no column for them, because scripts may take the last column as the text.
    private static bool HasNames(IReadOnlyList<JournalReading> readings) =>
        readings.Any(static reading => reading.Entries.Any(static entry => entry.By is not null));

    private static string[] CellIf(bool isShown, string? text) => isShown ? [text ?? string.Empty] : [];

    private static string[] CountOf(List<JournalIncident> incidents) =>
        incidents.Count == 0 ? [] : [$"incidents: {incidents.Count}  open: {incidents.Count(static incident => incident.IsOpen)}"];

    private static string? Utc(DateTimeOffset? time) => time?.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture);

    private static string[] CellsOf(string agent, JournalEntry entry, bool hasNames) =>
        [
            entry.Time.ToLocalTime().ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture),
            agent,
            PlainText.Of(entry.Dataset ?? string.Empty),
            PlainText.Of(entry.Name ?? entry.Device ?? string.Empty),
            PlainText.Of(entry.Event),
            .. CellIf(hasNames, PlainText.Of(entry.By ?? string.Empty)),
            PlainText.Of(
                entry is { Event: "ended" or "closed", Since: { } since }
                    ? $"after {TimeWords.Of(entry.Time - since)}: {entry.Text}"
                    : entry.Text
            ),
        ];
}
