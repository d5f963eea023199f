using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>A trainer that could take part in the next round, with its measurements. A value that is not known yet is null.</summary>
public sealed record Candidate
{
    /// <summary>The trainer's worker name.</summary>
    public required WorkerId Worker { get; init; }

    /// <summary>The number of rows of the trainer's data, at least 1.</summary>
    public long Samples { get; init; } = 1;

    /// <summary>The mean loss of the current, or the last known, global model on the trainer's data, in nats.</summary>
    public double? Loss { get; init; }

    /// <summary>The mean of the squared losses of the trainer's samples when it last took part.</summary>
    public double? MeanSquareLoss { get; init; }

    /// <summary>The expected or measured duration of the trainer's round: both transfers and the training.</summary>
    public TimeSpan? Duration { get; init; }

    /// <summary>The last round that the trainer took part in, counted from 1.</summary>
    public int? LastRound { get; init; }

    /// <summary>How many times the trainer was chosen.</summary>
    public int TimesSelected { get; init; }

    /// <summary>The cost of the trainer's round, in the budget's unit, such as bytes on a metered line or joules of a battery.</summary>
    public double Cost { get; init; }
}
