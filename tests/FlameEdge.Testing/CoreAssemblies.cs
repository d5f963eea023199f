using System.Reflection;

namespace FlameEdge.Testing;

/// <summary>The assemblies that the package FlameEdge.Core brings.</summary>
public static class CoreAssemblies
{
    /// <summary>The names of all but <c>FlameEdge.Core</c> itself.</summary>
    public static IReadOnlyList<string> Parts { get; } =
    [
        "FlameEdge.Base",
        "FlameEdge.Data",
        "FlameEdge.Telemetry",
        "FlameEdge.Federated",
        "FlameEdge.Collaborative",
        "FlameEdge.Live",
        "FlameEdge.Control",
    ];

    /// <summary>Loads <c>FlameEdge.Core</c> and then its parts. The caller's project must reference the whole core.</summary>
    public static IReadOnlyList<Assembly> Load() => [.. Parts.Prepend("FlameEdge.Core").Select(Assembly.Load)];
}
