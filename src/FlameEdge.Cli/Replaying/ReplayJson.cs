using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Live;
using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Cli.Replaying;

/// <summary>The result of a replay as one JSON object, for scripts. docs/replay.md names its keys.</summary>
internal static class ReplayJson
{
    private const int Decimals = 4;

    /// <summary>JSON options that do not escape <c>+</c> and letters with accents.</summary>
    public static JsonSerializerOptions Readable { get; } = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public static JsonObject Of(ReplayOutcome outcome)
    {
        var rows = outcome.Setup.Rows;
        return new JsonObject
        {
            ["rows"] = rows.Count,
            ["windows"] = outcome.Windows,
            ["secondsBetweenRows"] = rows.Pace.TotalSeconds,
            ["devices"] = ListOf(rows.Devices, static device => new JsonObject
            {
                ["name"] = device.Name,
                ["rows"] = device.Rows,
                ["from"] = ReplayFiles.TextOf(device.First),
                ["to"] = ReplayFiles.TextOf(device.Last),
            }),
            ["incidents"] = ListOf(outcome.Incidents, Of),
            ["incidentsPerWeek"] = Rounded(outcome.IncidentsPerWeek),
            ["alarms"] = ListOf(outcome.Alarms, Of),
            ["alarmsPerWeek"] = Rounded(outcome.AlarmsPerWeek),
            ["shareInAlarm"] = Rounded(outcome.ShareInAlarm),
            ["shareResting"] = Rounded(outcome.ShareResting),
            ["answers"] = outcome.Answers,
            ["covered"] = ListOf(outcome.Covered, static one => new JsonObject
            {
                ["device"] = one.Device,
                ["from"] = ReplayFiles.TextOf(one.From),
                ["to"] = ReplayFiles.TextOf(one.To),
                ["text"] = one.Text,
            }),
            ["score"] = outcome.Score is { } score ? Of(score) : null,
            ["notes"] = ListOf(outcome.Setup.Notes, static note => note),
            ["files"] = ListOf(outcome.Files, static file => file),
            ["kept"] = ListOf(outcome.Kept, static device => device),
            ["settings"] = outcome.Setup.Settings.Configuration,
        };
    }

    private static JsonObject Of(PlayedIncident incident) =>
        new()
        {
            ["device"] = incident.Device,
            ["id"] = incident.Id,
            ["from"] = ReplayFiles.TextOf(incident.From),
            ["to"] = ReplayFiles.TextOf(incident.To),
            ["isOpen"] = incident.IsOpen,
            ["restingSeconds"] = incident.Rested.TotalSeconds,
            ["ended"] = incident.End?.Text,
            ["headline"] = incident.Why,
        };

    private static JsonObject Of(PlayedAlarm alarm) =>
        new()
        {
            ["device"] = alarm.Device,
            ["incidentId"] = alarm.IncidentId,
            ["kind"] = alarm.Alarm.Kind,
            ["from"] = ReplayFiles.TextOf(alarm.From),
            ["to"] = ReplayFiles.TextOf(alarm.To),
            ["isOpen"] = alarm.IsOpen,
            ["ended"] = alarm.End?.Text,
            ["text"] = alarm.Alarm.Text,
            ["because"] = JsonSerializer.SerializeToNode(alarm.Alarm, LiveJson.Default.LiveAlarm)?["because"]?.DeepClone(),
        };

    private static JsonObject Of(ReplayScore score) =>
        new()
        {
            ["faults"] = ListOf(score.Faults, static fault => new JsonObject
            {
                ["device"] = fault.Fault.Device,
                ["from"] = ReplayFiles.TextOf(fault.Fault.From),
                ["to"] = ReplayFiles.TextOf(fault.Fault.To),
                ["what"] = fault.Fault.What,
                ["foundAt"] = fault.FoundAt is { } time ? ReplayFiles.TextOf(time) : null,
            }),
            ["found"] = score.Found,
            ["foundByChance"] = Rounded(score.Chance),
            ["medianDelaySeconds"] = score.Delay?.TotalSeconds,
            ["falseAlarms"] = score.FalseAlarms,
            ["falseAlarmsPerWeek"] = Rounded(score.FalseAlarmsPerWeek),
            ["soundShareInAlarm"] = Rounded(score.SoundInAlarm),
            ["falseIncidents"] = score.FalseIncidents,
            ["falseIncidentsPerWeek"] = Rounded(score.FalseIncidentsPerWeek),
            ["soundShareResting"] = Rounded(score.SoundResting),
            ["averagePrecision"] = Rounded(score.Precision),
            ["averagePrecisionByChance"] = Rounded(score.PrecisionByChance),
        };

    private static double? Rounded(double? value) => value is { } known ? Math.Round(known, Decimals) : null;

    private static JsonArray ListOf<T>(IEnumerable<T> items, Func<T, JsonNode?> of) => new([.. items.Select(of)]);
}
