using System.Text.Json.Nodes;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Telemetry.Finding;

/// <summary>A dataset that the agent accepts, and that gets values from the surveyed messages.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Telemetry">The item of <c>telemetry</c>.</param>
/// <param name="Monitor">The item of <c>monitors</c>.</param>
/// <param name="Devices">The devices that sent values during the survey.</param>
/// <param name="Pause">The usual seconds between two readings of a device; null if too few readings arrived.</param>
internal sealed record FoundDataset(string Name, JsonObject Telemetry, JsonObject Monitor, IReadOnlyList<string> Devices, double? Pause)
{
    /// <summary>The topics that gave values.</summary>
    public HashSet<string> Topics { get; init; } = [];

    /// <summary>The keys that come from what its senders declare.</summary>
    public DescribedKeys? Described { get; set; }

    /// <summary>True if it holds all kinds of devices of a product.</summary>
    public bool IsOfProduct { get; init; }
}
