using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Repairing;

/// <summary>Which retained messages of an agent seem to be lost or old, and when they are repeated.</summary>
internal sealed class AgentLag
{
    /// <summary>The life sign that the broker has delivered last. Tools show it, even if the controller knows a newer one.</summary>
    public AliveNote? Shown { get; set; }

    public TimeSpan ShownAt { get; set; }

    /// <summary>True if the task that the broker has delivered last is not the latest.</summary>
    public bool ShowsOlderTask { get; set; }

    /// <summary>True if the state that the broker has delivered last is of an earlier run.</summary>
    public bool ShowsOlderState { get; set; }

    /// <summary>The task that was missing at the last heartbeat.</summary>
    public (AgentTask Sent, RepeatPace Pace)? Task { get; set; }

    /// <summary>The state that the last heartbeat has contradicted, and the time of the first such heartbeat.</summary>
    public (AgentState State, TimeSpan Since)? Doubted { get; set; }

    /// <summary>True if the last heartbeat shows that a task without jobs would stop or delete nothing.</summary>
    public bool TakesEmptyTask { get; set; }

    /// <summary>True if the agent must get a first task, because it has not answered a request.</summary>
    public bool NeedsTask { get; set; }

    public RepeatPace? Requests { get; set; }

    public RepeatPace? Wills { get; set; }
}
