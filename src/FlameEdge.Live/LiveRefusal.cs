namespace FlameEdge.Live;

/// <summary>Why an answer or a command had no effect.</summary>
public sealed record LiveRefusal
{
    /// <summary>Identifier of this refusal. It is new each time, even if the same request is refused twice.</summary>
    public required string Id { get; init; }

    /// <summary>What was refused: <c>answer</c> or <c>command</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>The first 100 characters of a command. Missing for an answer.</summary>
    public string? Command { get; init; }

    /// <summary>What is wrong, and what to do.</summary>
    public required string Why { get; init; }

    /// <summary>Time of this message.</summary>
    public required DateTimeOffset Time { get; init; }
}
