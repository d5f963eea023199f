namespace FlameEdge.Control.Fleet;

/// <summary>Something that happened on an agent.</summary>
public sealed record AgentEvent
{
    /// <summary>
    /// <c>log</c> for a line of the log, <c>dropped</c> for lines that were left out, <c>refused</c> for work or a request that the agent
    /// refused, <c>config</c> for the answer to <c>show</c>.
    /// </summary>
    public required string Event { get; init; }

    /// <summary>The worker that the event is about.</summary>
    public string? Worker { get; init; }

    /// <summary><c>information</c>, <c>warning</c>, <c>error</c> or <c>critical</c>.</summary>
    public string? Level { get; init; }

    /// <summary>What happened, in at most 500 characters.</summary>
    public string? Text { get; init; }

    /// <summary>Number of lines that were left out.</summary>
    public int? Count { get; init; }

    /// <summary>The text of the <c>config</c> topic that the agent uses; empty if it has none.</summary>
    public string? Config { get; init; }
}
