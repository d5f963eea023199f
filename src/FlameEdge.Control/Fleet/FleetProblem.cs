using System.Text.Json.Serialization;
using FlameEdge.Channels;

namespace FlameEdge.Control.Fleet;

/// <summary>A fault of the fleet that needs a person. Its kind, job, agent and dataset identify it.</summary>
public sealed record FleetProblem
{
    /// <summary>
    /// <c>lost</c>, <c>isolated</c>, <c>failed-job</c>, <c>unusable-model</c>, <c>refused-model</c>, <c>no-vote</c>,
    /// <c>forgotten-class</c>, <c>upgrade</c> or
    /// <c>old-rights</c>. Readers add <c>dead-controller</c> themselves. Accept values that you do not know.
    /// </summary>
    public required string Kind { get; init; }

    /// <summary>The job, if the problem concerns one.</summary>
    public string? Job { get; init; }

    /// <summary>The agent or standby, if the problem concerns one.</summary>
    public string? Agent { get; init; }

    /// <summary>The dataset of the agent's monitor, if the problem concerns one.</summary>
    public string? Dataset { get; init; }

    /// <summary>What is wrong and what to do, for people. It may change while the problem lasts.</summary>
    public required string Text { get; init; }

    /// <summary>When the problem began, on the controller's clock. Missing for a dead controller.</summary>
    [JsonConverter(typeof(UtcSeconds))]
    public DateTimeOffset? Since { get; init; }

    /// <summary>The same for as long as the problem lasts.</summary>
    internal (string Kind, string? Job, string? Agent, string? Dataset) Key => (Kind, Job, Agent, Dataset);

    /// <summary>Names what has the problem, such as <c>monitor pumps on gw-1</c>.</summary>
    internal string Subject =>
        (Agent, Dataset, Job) switch
        {
            (not null, not null, _) => $"monitor {Dataset} on {Agent}",
            (not null, _, _) => $"agent {Agent}",
            (_, _, not null) => $"job {Job}",
            _ => Kind == ProblemKinds.DeadController ? "controller" : "fleet",
        };
}
