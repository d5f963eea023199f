namespace FlameEdge.Federated.Coordination;

/// <summary>
/// A coordinator's last decision and its measurements. They are stored before the decision is sent, so a restarted coordinator keeps the
/// decision.
/// </summary>
internal sealed record CoordinatorState
{
    /// <summary>The run that the state belongs to. Another run starts with an empty state.</summary>
    public required string Run { get; init; }

    /// <summary>The last round for which a plan was requested.</summary>
    public int Round { get; init; }

    /// <summary>The round for which the plan was made.</summary>
    public int Decided { get; init; }

    /// <summary>The plan's number. It grows only when the plan changes.</summary>
    public int Plan { get; init; }

    /// <summary>Trainers of each aggregator that takes part.</summary>
    public IReadOnlyDictionary<string, List<string>> Assignment { get; init; } =
        new Dictionary<string, List<string>>(StringComparer.Ordinal);

    /// <summary>The measurements of each aggregator, by name.</summary>
    public IReadOnlyDictionary<string, KnownAggregator> Aggregators { get; init; } =
        new Dictionary<string, KnownAggregator>(StringComparer.Ordinal);

    /// <summary>The measurements of each trainer, by name.</summary>
    public IReadOnlyDictionary<string, KnownTrainer> Trainers { get; init; } = new Dictionary<string, KnownTrainer>(StringComparer.Ordinal);
}

/// <summary>The measurements and status of an aggregator.</summary>
internal sealed record KnownAggregator
{
    /// <summary>The seconds that the aggregator spends on an average update; null before it was measured.</summary>
    public double? Pace { get; init; }

    /// <summary>Seconds that its group took in the last measured round; null before it was measured.</summary>
    public double? Seconds { get; init; }

    /// <summary>How many times in a row the aggregator was left out.</summary>
    public int Strikes { get; init; }

    /// <summary>The first round in which the aggregator may take part again.</summary>
    public int From { get; init; }

    /// <summary>The reason for the aggregator's status, as text for people.</summary>
    public string Why { get; init; } = "not measured yet";
}

/// <summary>The measurements of a trainer.</summary>
internal sealed record KnownTrainer
{
    /// <summary>The trainer's training time per round, in seconds.</summary>
    public double Trained { get; init; }

    /// <summary>The bytes that the trainer receives and sends in a round.</summary>
    public double Bytes { get; init; }

    /// <summary>Bytes per second to its last aggregator, including waiting time.</summary>
    public double BytesPerSecond { get; init; }

    /// <summary>For each aggregator, how many seconds longer this trainer's transfers take than those of the others in its group.</summary>
    public IReadOnlyDictionary<string, double> Excess { get; init; } = new Dictionary<string, double>(StringComparer.Ordinal);

    /// <summary>
    /// Seconds from the start of a round until the update could reach an aggregator. An untried aggregator counts as being as near as the
    /// nearest one.
    /// </summary>
    public double ReadyAt(string aggregator) =>
        Trained + (Excess.TryGetValue(aggregator, out var excess) ? excess : Excess.Values.DefaultIfEmpty().Min());
}
