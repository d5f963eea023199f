using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The settings that a sensor profile has for its devices.</summary>
/// <param name="Name">The profile's name.</param>
/// <param name="Telemetry">Its dataset.</param>
/// <param name="Monitor">Its monitor.</param>
/// <param name="OwnTopics">Filters for the topics of all its plain values, also those that the dataset does not read.</param>
internal sealed record KnownSender(string Name, JsonObject Telemetry, JsonObject Monitor, IReadOnlyList<string> OwnTopics)
{
    /// <summary>Seconds between two reports of a device; null for a device that sends samples at a fixed rate.</summary>
    public double? IntervalSeconds { get; init; }

    /// <summary>Reads a <c>profile.json</c> that is known to be valid; null if it has no <c>settings</c>.</summary>
    public static KnownSender? Of(JsonNode? profile)
    {
        if (
            profile?["settings"] is not { } settings
            || settings["telemetry"]?[0] is not JsonObject dataset
            || settings["monitors"]?[0] is not JsonObject monitor
        )
        {
            return null;
        }

        var topic = $"{profile["telemetry"]?["topic"]}".Replace("{device}", "+", StringComparison.Ordinal);
        var fields = topic.Contains("{field}", StringComparison.Ordinal) ? profile["telemetry"]?["fields"]?.AsArray() : null;
        var topics = (fields ?? []).Select(item => topic.Replace("{field}", $"{item?["name"]}", StringComparison.Ordinal));
        return new($"{profile["name"]}", dataset, monitor, [.. topics])
        {
            IntervalSeconds = (double?)profile["telemetry"]?["intervalSeconds"],
        };
    }
}
