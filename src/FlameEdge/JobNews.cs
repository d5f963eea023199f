using FlameEdge.Collaborative.Roles;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Hosting;

namespace FlameEdge;

/// <summary>An event in a job. Exactly one of the message properties is set, and the others are null.</summary>
/// <param name="Job">Name of the job.</param>
/// <param name="Sender">The agent or controller that reports it.</param>
/// <param name="Time">When the event was sent. If the sender runs the first release, when the event arrived.</param>
public sealed record JobNews(string Job, string Sender, DateTimeOffset Time)
{
    /// <summary>A round is over, or its model was scored.</summary>
    public RoundNotice? Round { get; init; }

    /// <summary>The verdict on each worker's update in a round.</summary>
    public VerdictsEvent? Verdicts { get; init; }

    /// <summary>The controller has changed the job's phase, moved a worker, or refused a request.</summary>
    public JobEvent? Change { get; init; }

    /// <summary>A line of a worker's log.</summary>
    public AgentEvent? Log { get; init; }

    /// <summary>A step of a site in a Canoe job.</summary>
    public CanoeEvent? Site { get; init; }
}
