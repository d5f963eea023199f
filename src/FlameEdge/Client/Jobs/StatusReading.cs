using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Client.Jobs;

/// <summary>Reads the job status that controllers publish. Ignores messages that another sender publishes in a controller's name.</summary>
internal static class StatusReading
{
    /// <summary>The job's status; null if the message is not a status or does not come from a controller.</summary>
    public static JobStatus? StatusOf(Bulletin notice, SenderRules senders) =>
        FleetJson.Read(notice.Json.Span, FleetJson.Default.JobStatus) is { } status
        && status.Controller == notice.Topic.Agent?.Value
        && senders.MayControl(status.Controller)
            ? status
            : null;

    /// <summary>When a message was published; null if it has no time.</summary>
    public static DateTimeOffset? TimeOf(Bulletin notice) =>
        FleetJson.Read(notice.Json.Span, FleetJson.Default.JsonObject)?["time"] is JsonValue value
        && value.TryGetValue(out string? text)
        && DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var time)
            ? time
            : null;
}
