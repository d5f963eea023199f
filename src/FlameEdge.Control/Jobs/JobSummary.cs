namespace FlameEdge.Control.Jobs;

/// <summary>A short description of a job: its names, its size, and its newest document and checkpoint.</summary>
internal sealed record JobSummary
{
    /// <summary>Name of the job in topics.</summary>
    public required string Job { get; init; }

    /// <summary>Name of the job, as its author wrote it.</summary>
    public required string Title { get; init; }

    /// <summary>The submission of the job: 12 hexadecimal digits.</summary>
    public required string Generation { get; init; }

    /// <summary>Number of rounds.</summary>
    public int Rounds { get; init; }

    /// <summary>Number of workers by role.</summary>
    public required IReadOnlyDictionary<string, int> Workers { get; init; }

    /// <summary>SHA-256 of the newest document for agents.</summary>
    public string? Document { get; init; }

    /// <summary>Revision of the newest document.</summary>
    public int Revision { get; init; }

    /// <summary>SHA-256 of the first result's last checkpoint, or of its current version if the job does not use that checkpoint.</summary>
    public string? Checkpoint { get; init; }

    /// <summary>Round of the last checkpoint.</summary>
    public int? CheckpointRound { get; init; }

    /// <summary>The model of an earlier run. Missing if the job uses the model of this run.</summary>
    public EarlierModel? Earlier { get; init; }

    /// <summary>SHA-256 of this run's last checkpoint, if <see cref="Checkpoint"/> is of an earlier run.</summary>
    public string? RunCheckpoint { get; init; }

    /// <summary>SHA-256 of the list of results and versions. Missing for one result without a version.</summary>
    public string? Versions { get; init; }
}
