using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding;

/// <summary>The settings that a sensor profile has for its devices.</summary>
/// <param name="Name">The profile's name.</param>
/// <param name="Telemetry">Its dataset.</param>
/// <param name="Monitor">Its monitor.</param>
internal sealed record KnownSender(string Name, JsonObject Telemetry, JsonObject Monitor)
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

        return new($"{profile["name"]}", dataset, monitor) { IntervalSeconds = (double?)profile["telemetry"]?["intervalSeconds"] };
    }
}
