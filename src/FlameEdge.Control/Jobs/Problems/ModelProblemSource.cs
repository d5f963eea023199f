using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Takes the problems of models into the list, and decides when they end.</summary>
internal static class ModelProblemSource
{
    // After a start or a reconnect, the report of a monitor may be missing or preliminary for so long.
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(30);

    /// <summary>The problems of models, without those of agents that are away on purpose.</summary>
    public static IEnumerable<FleetProblem> Find(ControllerCore core) =>
        from problem in core.ModelProblems()
        where problem.Agent is null || !IsOutOfService(core, problem.Agent)
        select new FleetProblem
        {
            Kind = problem.Kind,
            Job = problem.Job,
            Agent = problem.Agent,
            Dataset = problem.Dataset,
            Text = problem.Text,
        };

    /// <summary>True if a problem that is not found now may still exist, because its agent's report is not certain yet.</summary>
    /// <param name="start">When this controller took charge, on its monotonic clock.</param>
    public static bool IsUncertain(ControllerCore core, FleetProblem problem, TimeSpan start, Moment now, Effects effects)
    {
        if (problem.Agent is not { } name || IsGivenUp(core, name))
        {
            return false;
        }

        // Only a problem from before the start or the reconnect is kept. Its time has whole seconds.
        var signed = core.Fleet.Find(name)?.Lag.ShownAt;
        var passed = now.Own - (signed > start ? signed.Value : start);
        if (passed < s_settling && now.World - problem.Since > passed + TimeSpan.FromSeconds(1))
        {
            effects.Due(s_settling - passed);
            return true;
        }

        return problem.Job is { } job && !IsOutOfService(core, name) && LacksReport(core, name, job);
    }

    /// <summary>The words for the end of a problem.</summary>
    public static string EndingOf(ControllerCore core, FleetProblem problem) =>
        problem switch
        {
            { Agent: { } agent } when IsOutOfService(core, agent) => "the agent is out of service",
            { Kind: ProblemKinds.UnusableModel } => "the fault of its model has ended",
            { Kind: ProblemKinds.RefusedModel } => "it does not refuse the current version any more",
            { Kind: ProblemKinds.NoVote or ProblemKinds.ForgottenClass } => "no version waits for a decision any more",
            _ => "the problem has ended",
        };

    private static bool IsGivenUp(ControllerCore core, string agent) => !core.MayWork(agent) || core.Roster.Drained.Contains(agent);

    private static bool IsOutOfService(ControllerCore core, string agent) =>
        IsGivenUp(core, agent) || AgentProblems.ExcuseOf(core, agent) is not null;

    // A broker may have lost the retained messages, or may send none for a wildcard.
    private static bool LacksReport(ControllerCore core, string agent, string job) =>
        core.Fleet.Find(agent)?.Birth is not { } birth
        || (birth.Uses?.Any(use => LearnedModelName.Read(use)?.Job == job) == true && core.Monitors.On(agent, job).Count == 0);
}
