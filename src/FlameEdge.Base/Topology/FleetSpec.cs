namespace FlameEdge.Topology;

/// <summary>Rules for a controller that runs the job on a fleet.</summary>
public sealed record FleetSpec
{
    /// <summary>
    /// The time limit of the job, counted from submission; null for none. The job is then stopped, and its last checkpoint is kept.
    /// </summary>
    public TimeSpan? Deadline { get; init; }

    /// <summary>How long an agent may be lost before its movable workers are given to others.</summary>
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>How often a failed worker is started again before the job fails.</summary>
    public int Retries { get; init; } = 3;

    /// <summary>How long a job may wait for agents before it is refused; null to wait for as long as it takes.</summary>
    public TimeSpan? Patience { get; init; }

    /// <summary>
    /// The pause between the job's end and its next run, which starts from the learned model; null for a job that runs once.
    /// </summary>
    public TimeSpan? Repeat { get; init; }

    /// <summary>How many agents try a new model on live data before the others do; null if all use it at the same time.</summary>
    public int? Canary { get; init; }
}

/// <summary>The requirements for an agent that runs workers of a role. Null means no requirement.</summary>
public sealed record NeedsSpec
{
    /// <summary>Memory of a worker, in bytes.</summary>
    public long? MemoryBytes { get; init; }

    /// <summary>Storage for a worker's state, in bytes.</summary>
    public long? StorageBytes { get; init; }

    /// <summary>The number of threads for a worker.</summary>
    public int? Threads { get; init; }

    /// <summary>The processor architecture: <c>x64</c> or <c>arm64</c>.</summary>
    public string? Architecture { get; init; }

    /// <summary>The power source: <c>mains</c>, <c>battery</c> or <c>solar</c>.</summary>
    public string? Power { get; init; }

    /// <summary>Network traffic, in bytes per day.</summary>
    public long? DailyBytes { get; init; }

    /// <summary>The tags that the agent must have.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);
}
