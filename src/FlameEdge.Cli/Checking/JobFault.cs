using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>An error that a run would end with.</summary>
/// <param name="Dataset">The dataset that causes it; null if none does.</param>
/// <param name="Role">The role of the worker that meets it; null if it comes before the workers start.</param>
internal sealed record JobFault(FlameEdgeException Error, DatasetSpec? Dataset = null, RoleName? Role = null);
