using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>The planner's result.</summary>
/// <param name="Tree">The job with the user's settings, in the form of a job file. No reader has changed it.</param>
internal sealed record PlannedJob(SpecMapping Tree)
{
    /// <summary>One line for each decision.</summary>
    public IReadOnlyList<string> Decisions { get; init; } = [];

    /// <summary>The reasons why the score may be too good.</summary>
    public IReadOnlyList<FileDoubt> Doubts { get; init; } = [];
}
