using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>The stored problems of a fleet. A standby copies them.</summary>
/// <param name="Open">The problems that have not ended.</param>
/// <param name="Notices">The last event of each kind, job and group.</param>
internal sealed record ProblemRecord(IReadOnlyList<FleetProblem> Open, IReadOnlyList<JobNotice> Notices)
{
    /// <summary>Its key in the controller's own collection.</summary>
    public const string Key = "problems";

    /// <summary>The last controller that had a webhook; null if none had one.</summary>
    public string? Reporter { get; init; }

    /// <summary>The problems whose beginning this controller has reported, and whose end it has not.</summary>
    public IReadOnlyList<FleetProblem>? Reported { get; init; }
}
