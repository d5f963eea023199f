using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>A client that could take part in the next round, with its measurements. A value that is not known yet is null.</summary>
public sealed record Candidate
{
    /// <summary>The client's worker name.</summary>
    public required WorkerId Worker { get; init; }

    /// <summary>The number of rows of the client's data, at least 1.</summary>
    public long Samples { get; init; } = 1;

    /// <summary>The mean loss of the current, or the last known, global model on the client's data, in nats.</summary>
    public double? Loss { get; init; }

    /// <summary>The mean of the squared losses of the client's samples when it last took part.</summary>
    public double? MeanSquareLoss { get; init; }

    /// <summary>The expected or measured duration of the client's round: both transfers and the training.</summary>
    public TimeSpan? Duration { get; init; }

    /// <summary>The last round that the client took part in, counted from 1.</summary>
    public int? LastRound { get; init; }

    /// <summary>How many times the client was chosen.</summary>
    public int TimesSelected { get; init; }

    /// <summary>The cost of the client's round, in the budget's unit, such as bytes on a metered link or joules of a battery.</summary>
    public double Cost { get; init; }
}
