namespace FlameEdge.Agent;

/// <summary>What an agent has stored about the folder of a job.</summary>
internal sealed record KeptJob(string Job, string Generation)
{
    /// <summary>True once a worker has finished a round or a batch there.</summary>
    public bool HasLearned { get; init; }

    /// <summary>True if the controller has asked to delete the folder.</summary>
    public bool IsUnwanted { get; init; }

    /// <summary>The epoch of the task that first listed it.</summary>
    public long Epoch { get; init; }

    /// <summary>True if the controller that began it has begun a later run. Otherwise that controller may return and go on.</summary>
    public bool IsReplaced { get; init; }

    /// <summary>True if the controller has reported that the run has completed.</summary>
    public bool IsCompleted { get; init; }

    public JobKey Key() => new(new(Job), Generation);
}
