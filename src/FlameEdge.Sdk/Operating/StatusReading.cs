using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Operating;

/// <summary>Reads what controllers say of jobs. What another sender says in a controller's name does not count.</summary>
internal static class StatusReading
{
    /// <summary>How a job stands; null where the notice is no status, or none of a controller.</summary>
    public static JobStatus? StatusOf(Bulletin notice, SenderRules senders) =>
        FleetJson.Read(notice.Json.Span, FleetJson.Default.JobStatus) is { } status
        && status.Controller == notice.Topic.Agent?.Value
        && senders.MayControl(status.Controller)
            ? status
            : null;

    /// <summary>When a notice was posted; null where it does not say.</summary>
    public static DateTimeOffset? TimeOf(Bulletin notice) =>
        FleetJson.Read(notice.Json.Span, FleetJson.Default.JsonObject)?["time"] is JsonValue value
        && value.TryGetValue(out string? text)
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var time)
            ? time
            : null;
}
