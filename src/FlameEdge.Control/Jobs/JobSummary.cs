namespace FlameEdge.Control.Jobs;

/// <summary>A short description of a job: its names, its size, and its newest document and checkpoint.</summary>
public sealed record JobSummary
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

    /// <summary>SHA-256 of the last checkpoint.</summary>
    public string? Checkpoint { get; init; }

    /// <summary>Round of the last checkpoint.</summary>
    public int? CheckpointRound { get; init; }

    /// <summary>The model of an earlier run. Missing once this run has a model.</summary>
    public EarlierModel? Earlier { get; init; }
}
