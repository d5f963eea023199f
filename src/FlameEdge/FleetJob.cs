using FlameEdge.Control.Jobs;

namespace FlameEdge;

/// <summary>A job of a fleet, as its controller last reported it.</summary>
/// <param name="Status">The last reported status.</param>
/// <param name="Doubt">A text that explains why the status may be out of date; null if it is current.</param>
public sealed record FleetJob(JobStatus Status, string? Doubt = null)
{
    /// <summary>The job's name.</summary>
    public string Name => Status.Job;

    /// <summary>True if the controller has deleted the job. This is the job's last item in the stream.</summary>
    public bool IsGone { get; init; }

    /// <summary>True if the job has ended and will not run unless an operator starts it again.</summary>
    internal bool HasEnded => Status.State is JobPhase.Completed or JobPhase.Failed or JobPhase.Stopped or JobPhase.Refused;
}
