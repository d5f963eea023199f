using System.Text.Json.Nodes;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Cli.Searching;

/// <summary>A dataset with its monitor, ready for an agent's configuration. The JSON nodes have no parent.</summary>
/// <param name="Name">The dataset's name.</param>
/// <param name="Telemetry">The item of <c>telemetry</c>.</param>
/// <param name="Monitor">The item of <c>monitors</c>.</param>
/// <param name="Devices">The devices that sent messages, with the names that these messages use.</param>
/// <param name="Pause">The usual seconds between two readings of a device; null if too few have come.</param>
internal sealed record ProposedDataset(string Name, JsonObject Telemetry, JsonObject Monitor, IReadOnlyList<string> Devices, double? Pause)
{
    /// <summary>The keys in its settings that come from what its senders declare.</summary>
    public DescribedKeys? Described { get; init; }
}
