namespace FlameEdge.Control.Jobs;

/// <summary>Something that happened to a job on a fleet.</summary>
public sealed record JobEvent
{
    /// <summary>
    /// <c>phase</c>: the job has a new phase. <c>place</c>, <c>move</c>, <c>retry</c>, <c>leave</c>: a worker was given to an agent, was
    /// moved, is tried again, or has left the job. <c>refused</c>: a request was refused.
    /// </summary>
    public required string Event { get; init; }

    /// <summary>The submission of the job.</summary>
    public string? Generation { get; init; }

    /// <summary>The new phase.</summary>
    public JobPhase? State { get; init; }

    /// <summary>The worker.</summary>
    public string? Worker { get; init; }

    /// <summary>The agent that had the worker.</summary>
    public string? From { get; init; }

    /// <summary>The agent that has the worker now.</summary>
    public string? To { get; init; }

    /// <summary>Number of this placement of the worker.</summary>
    public int? Attempt { get; init; }

    /// <summary>The reason, as readable text.</summary>
    public string? Why { get; init; }

    /// <summary>The request, as the operator named it.</summary>
    public string? Request { get; init; }
}
