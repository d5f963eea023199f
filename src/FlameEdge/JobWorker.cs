using FlameEdge.Telemetry;

namespace FlameEdge;

/// <summary>A worker of a job on a fleet.</summary>
/// <param name="Name">The worker's name.</param>
/// <param name="Agent">The agent that runs the worker; null if it has no agent.</param>
/// <param name="Condition">
/// The worker's condition in one word: <c>starting</c>, <c>running</c>, <c>waiting</c>, <c>paused</c>, <c>done</c>, <c>failed</c>,
/// <c>refused</c>, <c>lost</c> or <c>unplaced</c>. After the client's reconnect it is <c>unknown</c> until its agent has reported.
/// </param>
public sealed record JobWorker(string Name, string? Agent, string Condition)
{
    /// <summary>How often the controller has started the worker; null if its agent does not report it.</summary>
    public int? Attempt { get; init; }

    /// <summary>The last round that the worker completed; null for workers that do not count rounds, such as trainers.</summary>
    public int? Round { get; init; }

    /// <summary>A readable explanation of the condition.</summary>
    public string? Reason { get; init; }

    /// <summary>A live site's knowledge of each class. Null for other workers, and until the site has reported it.</summary>
    public IReadOnlyList<SiteClass>? Known { get; init; }

    /// <summary>When the worker stopped working; null while it works.</summary>
    public DateTimeOffset? MissingSince { get; init; }

    /// <summary>True if the job no longer has this worker. This is the worker's last item in the stream.</summary>
    public bool IsGone { get; init; }
}
