using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>The layers of the core, lowest first. A folder uses only the lines above its own.</summary>
internal static class CoreLayers
{
    public static readonly string[][] All =
    [
        ["Diagnostics", "Files"],
        ["Waiting", "Methods"],
        ["Topology", "Parameters"],
        ["JobFile"],
        ["Rounds"],
        ["Channels", "Models", "State"],
        ["Data"],
        ["Telemetry"],
        ["Tasklets"],
        ["Federated", "Collaborative"],
        ["Control", "Live", "Hosting"],
        ["Agent", "Problems"],
    ];

    /// <summary>The projects of the core, each with those that it may reference.</summary>
    public static readonly Dictionary<string, string[]> Projects = new(StringComparer.Ordinal)
    {
        ["FlameEdge.Base"] = [],
        ["FlameEdge.Data"] = ["FlameEdge.Base"],
        ["FlameEdge.Telemetry"] = ["FlameEdge.Data"],
        ["FlameEdge.Federated"] = ["FlameEdge.Data"],
        ["FlameEdge.Collaborative"] = ["FlameEdge.Telemetry"],
        ["FlameEdge.Live"] = ["FlameEdge.Telemetry"],
        ["FlameEdge.Control"] = ["FlameEdge.Federated", "FlameEdge.Telemetry"],
        ["FlameEdge.Core"] = [.. CoreAssemblies.Parts],
    };

    /// <summary>The top folders of the core, each with its project. A project with only one is that folder itself.</summary>
    public static readonly Dictionary<string, string> Folders = (
        from project in Projects.Keys
        from folder in OnlyFolderOf(project) is { } only ? [only] : Inside(Path.Combine(SourceTree.Root, "src", project))
        select (folder, project)
    ).ToDictionary(StringComparer.Ordinal);

    public static IEnumerable<Type> Types => CoreAssemblies.Load().SelectMany(static assembly => assembly.GetTypes());

    /// <summary>The full path of a top folder.</summary>
    public static string PathOf(string folder) =>
        Path.Combine(SourceTree.Root, "src", Folders[folder], OnlyFolderOf(Folders[folder]) is null ? folder : "");

    /// <summary>A source file's path from its top folder on, such as <c>Live/Devices/DatasetMonitor.cs</c>.</summary>
    public static string PlaceOf(string project, string path) =>
        Path.Combine(OnlyFolderOf(project) ?? "", Path.GetRelativePath(Path.Combine(SourceTree.Root, "src", project), path));

    /// <summary>The names of the source folders in a folder.</summary>
    public static IEnumerable<string> Inside(string path) =>
        new DirectoryInfo(path).EnumerateDirectories().Select(static folder => folder.Name).Except(["bin", "obj"]);

    private static string? OnlyFolderOf(string project) =>
        Projects.ContainsKey(project) && project.Split('.') is [_, not ("Base" or "Core") and var part] ? part : null;
}
