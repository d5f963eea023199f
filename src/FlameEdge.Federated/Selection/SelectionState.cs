namespace FlameEdge.Federated.Selection;

/// <summary>
/// An aggregator's measurements of its workers, and its last choice. The choice is stored before it is sent, so a restarted aggregator
/// keeps it.
/// </summary>
internal sealed record SelectionState
{
    /// <summary>The run that the state belongs to. Another run starts with an empty state.</summary>
    public required string Run { get; init; }

    /// <summary>The round the choice is for.</summary>
    public int Round { get; init; }

    /// <summary>Below an asynchronous top aggregator, the number of the round's request; otherwise 0.</summary>
    public int Ticket { get; init; }

    /// <summary>The number of the choice, from 1. The draw depends on it and on the seed.</summary>
    public int Number { get; init; }

    /// <summary>The chosen workers, in the order of their choice.</summary>
    public IReadOnlyList<string> Chosen { get; init; } = [];

    /// <summary>The number of updates that the round needs.</summary>
    public int Goal { get; init; }

    /// <summary>True once the round's measurements are in <see cref="Known"/>.</summary>
    public bool IsLearned { get; init; }

    /// <summary>The measurements of each worker, by name.</summary>
    public IReadOnlyDictionary<string, KnownWorker> Known { get; init; } = new Dictionary<string, KnownWorker>(StringComparer.Ordinal);

    /// <summary>The preferred duration T in seconds, as Oort's pacer last set it; null for another selector.</summary>
    public double? PreferredSeconds { get; init; }

    /// <summary>Utility achieved in the last rounds, as far back as Oort's pacer looks.</summary>
    public IReadOnlyList<double>? Achieved { get; init; }
}

/// <summary>The measurements of a worker from earlier rounds.</summary>
internal sealed record KnownWorker
{
    /// <summary>Mean training loss when it was last counted, nats.</summary>
    public double? Loss { get; init; }

    /// <summary>Mean of its rows' squared losses when it was last counted.</summary>
    public double? SquaredLoss { get; init; }

    /// <summary>The duration of its last round; a lower bound if it did not finish.</summary>
    public double? Seconds { get; init; }

    /// <summary>Bytes of the model it was sent and of its update.</summary>
    public long? Bytes { get; init; }

    /// <summary>The number of the last choice that included the worker.</summary>
    public int? LastRound { get; init; }

    /// <summary>How many times it was chosen.</summary>
    public int TimesSelected { get; init; }
}
