using FlameEdge.Testing;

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

    /// <summary>The projects of the core, each with those that it may reference.</summary>
    public static readonly Dictionary<string, string[]> Projects = new(StringComparer.Ordinal)
    {
        ["FlameEdge.Base"] = [],
        ["FlameEdge.Data"] = ["FlameEdge.Base"],
        ["FlameEdge.Federated"] = ["FlameEdge.Data"],
        ["FlameEdge.Collaborative"] = ["FlameEdge.Data"],
        ["FlameEdge.Live"] = ["FlameEdge.Data"],
        ["FlameEdge.Control"] = ["FlameEdge.Federated"],
        ["FlameEdge"] = [.. CoreAssemblies.Parts],
    };

    /// <summary>The top folders of these projects, each with its project.</summary>
    public static readonly Dictionary<string, string> Folders = (
        from project in Projects.Keys
        from folder in new DirectoryInfo(Path.Combine(SourceTree.Root, "src", project)).EnumerateDirectories()
        where folder.Name is not ("bin" or "obj")
        select (folder.Name, project)
    ).ToDictionary(StringComparer.Ordinal);

    public static IEnumerable<Type> Types => CoreAssemblies.Load().SelectMany(static assembly => assembly.GetTypes());
}
