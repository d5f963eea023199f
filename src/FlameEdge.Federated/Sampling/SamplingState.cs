namespace FlameEdge.Federated.Sampling;

/// <summary>
/// The state of an aggregator's sampler. It is stored with each round, so a restarted aggregator keeps its threshold and deadline.
/// </summary>
internal sealed record SamplingState
{
    /// <summary>The run that the state belongs to. Another run starts with an empty state.</summary>
    public required string Run { get; init; }

    /// <summary>The last round that was learned from.</summary>
    public int Round { get; init; }

    /// <summary>Below an asynchronous top aggregator, the number of that round's request; otherwise 0.</summary>
    public int Ticket { get; init; }

    /// <summary>Threshold and deadline.</summary>
    public FedBalancerState Control { get; init; } = new(0, 1, 0, 0, []);

    /// <summary>The speed of each client, by name.</summary>
    public IReadOnlyDictionary<string, ClientSpeed> Speeds { get; init; } = new Dictionary<string, ClientSpeed>(StringComparer.Ordinal);
}

/// <summary>The times of a client in the last round in which it was counted.</summary>
/// <param name="Transfer">Seconds for transferring the model and the update.</param>
/// <param name="Epoch">Seconds for one pass over the chosen rows.</param>
internal sealed record ClientSpeed(double Transfer, double Epoch);
