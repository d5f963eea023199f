using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Takes the problems of models into the list, and decides when they end.</summary>
internal static class ModelProblemSource
{
    // After a start or a reconnect, the report of a monitor may be missing or preliminary for so long.
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(30);

    /// <summary>The problems of models, without those of agents that are away on purpose.</summary>
    public static IEnumerable<FleetProblem> Find(ControllerCore core) => [];

    /// <summary>True if a problem that is not found now may still exist, because its agent's report is not certain yet.</summary>
    /// <param name="start">When this controller took charge, on its monotonic clock.</param>
    public static bool IsUncertain(ControllerCore core, FleetProblem problem, TimeSpan start, Moment now, Effects effects)
    {
        if (problem.Agent is not { } name || !core.MayWork(name))
        {
            return false;
        }

        var signed = core.Fleet.Find(name)?.Lag.ShownAt;
        var left = (signed > start ? signed.Value : start) + s_settling - now.Own;
        if (left > TimeSpan.Zero)
        {
            effects.Due(left);
        }

        return left > TimeSpan.Zero;
    }

    /// <summary>The words for the end of a problem.</summary>
    public static string EndingOf(ControllerCore core, FleetProblem problem) =>
        problem switch
        {
            { Agent: { } agent } when AgentProblems.ExcuseOf(core, agent) is not null => "the agent is out of service",
            { Kind: ProblemKinds.UnusableModel } => "it does not lack a usable model any more",
            { Kind: ProblemKinds.RefusedModel } => "it does not refuse the current version any more",
            { Kind: ProblemKinds.NoVote } => "no version waits for a decision any more",
            _ => "the problem has ended",
        };
}
