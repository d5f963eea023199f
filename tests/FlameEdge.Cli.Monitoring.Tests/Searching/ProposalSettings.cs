using System.Text.Json.Nodes;
using FlameEdge.Cli.Searching;

namespace FlameEdge.Cli.Tests.Searching;

internal static class ProposalSettings
{
    /// <summary>The lists <c>telemetry</c> and <c>monitors</c>, as a copy.</summary>
    public static JsonObject ToSettings(this Proposal proposal) =>
        new()
        {
            ["telemetry"] = new JsonArray([.. proposal.Datasets.Select(static dataset => dataset.Telemetry.DeepClone())]),
            ["monitors"] = new JsonArray([.. proposal.Datasets.Select(static dataset => dataset.Monitor.DeepClone())]),
        };
}
