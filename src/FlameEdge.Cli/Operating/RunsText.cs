using FlameEdge.Agent.Running;
using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;

namespace FlameEdge.Cli.Operating;

/// <summary>Formats the runs and models of a job for display.</summary>
internal static class RunsText
{
    private const int MaxAgents = 3;

    /// <summary>The reason for a job's state, followed by details of its runs and models; empty if there are none.</summary>
    public static string WithReason(JobStatus status) => string.Join("; ", Parts(status).Prepend(status.Reason).OfType<string>());

    private static IEnumerable<string?> Parts(JobStatus status)
    {
        var former = FormerScore(status) is { } score ? $"{score}{(status.IsFormerOfOtherRows == true ? " on earlier rows" : "")}" : null;
        yield return status.Run is { } run ? $"run {run}{(former is null ? "" : $", {former}")}" : former;
        yield return status.NextRun is { } next ? $"next run {next.UtcDateTime:u}" : null;
        yield return status.Model is { } model ? UseOf(model, status) : null;
        yield return status.Trial is { } trial ? $"{trial.Model ?? "a new model"} on trial{Agents(trial)}" : null;
        yield return status.RefusedModel is { } why ? $"the newest model is not in use: {why}" : null;
    }

    private static string UseOf(string model, JobStatus status) =>
        status.Versions?.FirstOrDefault(version => version.Name == model)?.Gateways switch
        {
            null => $"{model} in use",
            0 => $"{model} offered, but not in use on a connected gateway (a monitor tries it first)",
            var count => $"{model} in use on {count} {(count == 1 ? "gateway" : "gateways")}",
        };

    private static string? FormerScore(JobStatus status) =>
        status.FormerNumbers is { Count: > 0 } numbers
            ? $"{string.Join(", ", numbers)}{ScoreCoverage.TextOf(status.FormerCoverage)} before it"
        : status.FormerAccuracy is { } former ? $"accuracy before it {Figures.Score(former)}{ScoreCoverage.TextOf(status.FormerCoverage)}"
        : null;

    private static string Agents(JobTrial trial) =>
        trial.AgentCount == 0
            ? ""
            : $" on {string.Join(", ", trial.Agents.Take(MaxAgents))}"
                + $"{(trial.AgentCount > MaxAgents ? $" and {trial.AgentCount - MaxAgents} more" : "")}, "
                + $"{trial.Taken} of {trial.AgentCount} use it{(trial.Until is { } until ? $", until {until.UtcDateTime:u}" : "")}";
}
