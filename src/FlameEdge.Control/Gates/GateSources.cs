using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// The inputs of the gates: system folders, the state folder and the running workers. Tests can use folders of their own.
/// </summary>
internal sealed record GateSources
{
    /// <summary>The folder state and data are kept in.</summary>
    public required string StateFolder { get; init; }

    /// <summary>Returns the running workers, in the order in which they started. It is called at every check.</summary>
    public Func<IReadOnlyCollection<(JobId Job, WorkerId Worker)>> Running { get; init; } = static () => [];

    /// <summary>The kernel's device tree: temperatures, batteries, control groups.</summary>
    public string SysFolder { get; init; } = "/sys";

    /// <summary>The kernel's process table.</summary>
    public string ProcFolder { get; init; } = "/proc";
}
