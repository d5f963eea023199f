namespace FlameEdge.Tests.Layering;

/// <summary>The layers of the core, lowest first. A folder uses only the lines above its own.</summary>
internal static class CoreLayers
{
    public static readonly string[][] All =
    [
        ["Diagnostics", "Files"],
        ["Waiting"],
        ["Topology", "Parameters"],
        ["Rounds"],
        ["Channels", "Models", "State"],
        ["Data"],
        ["Telemetry"],
        ["Tasklets"],
        ["Federated", "Collaborative"],
        ["Control", "Live"],
        ["Hosting"],
    ];
}
