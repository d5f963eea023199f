using FlameEdge.Telemetry;

namespace FlameEdge;

/// <summary>A worker of a job on a fleet.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Agent">The agent that runs it; null if no agent has it.</param>
/// <param name="Condition">What it does, in one word: <c>starting</c>, <c>running</c>, <c>waiting</c>, <c>paused</c>, <c>done</c>, <c>failed</c>, <c>refused</c>, <c>lost</c> or <c>unplaced</c>.</param>
public sealed record JobWorker(string Name, string? Agent, string Condition)
{
    /// <summary>Number of this placement of the worker; null if its agent does not report it.</summary>
    public int? Attempt { get; init; }

    /// <summary>The last round that it completed; null for workers that do not count rounds, such as trainers.</summary>
    public int? Round { get; init; }

    /// <summary>Why, for people.</summary>
    public string? Reason { get; init; }

    /// <summary>What a live site knows of each class; null for other workers, and before the site has reported it.</summary>
    public IReadOnlyList<SiteClass>? Known { get; init; }

    /// <summary>Time since when it does nothing; null if it works.</summary>
    public DateTimeOffset? MissingSince { get; init; }

    /// <summary>True if the job has no such worker any more. It comes no more after that.</summary>
    public bool IsGone { get; init; }
}
