using FlameEdge.Rounds;

namespace FlameEdge.Federated.Stopping;

/// <summary>The rule of the early stop, and what it knows of the rounds so far. Checkpoints store it.</summary>
internal sealed record StopState
{
    // A gain lowers the loss by this share.
    private const double GainShare = 0.005;

    // Once all rows are classified correctly, the loss falls towards zero for ever, by the same share in each round.
    private const double PerfectLoss = 0.005;

    // Early in a run, a loss that stays this near to its lowest value often falls again. The run then waits longer than after a rise.
    private const double FlatShare = 0.02;
    private const long FlatPatience = 3;
    private const long EarlyPatiences = 7;

    /// <summary>The round with the lowest loss; null before the first score.</summary>
    public KeptRound? Best { get; init; }

    /// <summary>The last round's own model, if the run has ended with that of <see cref="Best"/>.</summary>
    public KeptRound? Last { get; init; }

    /// <summary>The newest round that was compared.</summary>
    public int Judged { get; init; }

    /// <summary>The loss at the last gain.</summary>
    public double Mark { get; init; }

    /// <summary>Rounds that were compared since the last gain.</summary>
    public int Waited { get; init; }

    /// <summary>Rounds in a row that were scored on fewer rows than the best one.</summary>
    public int Partial { get; init; }

    /// <summary>True if the newest loss is near the lowest, and could still fall.</summary>
    public bool IsFlat { get; init; }

    /// <summary>True if the run has waited long enough for a gain.</summary>
    public bool IsOver(int patience) => Waited >= (IsFlat ? FlatPatience * patience : patience);

    /// <summary>The state after one more scored round.</summary>
    public StopState After(RoundResult round, string? blob, int patience)
    {
        if (round.Loss is not { } loss || round.Round <= Judged)
        {
            return this;
        }

        // Losses on different rows cannot be compared. The search starts again when a gateway has joined, or stays away.
        if (RowsOfLoss(round) < RowsOfLoss(Best?.Record) && Partial < patience)
        {
            return this with { Partial = Partial + 1 };
        }

        if (Best is null || RowsOfLoss(round) != RowsOfLoss(Best.Record))
        {
            return new()
            {
                Best = KeptRound.Of(round, blob),
                Judged = round.Round,
                Mark = loss,
            };
        }

        var isPerfect = round.Accuracy >= 1 && loss < PerfectLoss;
        var isGain = !isPerfect && loss < Raised(Mark, -GainShare);
        return new()
        {
            Best = loss < Best.Record.Loss ? KeptRound.Of(round, blob) : Best,
            Judged = round.Round,
            Mark = isGain ? loss : Mark,
            Waited = isGain ? 0 : Waited + 1,
            IsFlat = !isPerfect && round.Round < EarlyPatiences * patience && loss <= Raised(Best.Record.Loss, FlatShare),
        };
    }

    // An own loss may be below zero.
    private static double? Raised(double? loss, double share) => loss * (loss < 0 ? 1 - share : 1 + share);

    private static int? RowsOfLoss(RoundResult? round) => round?.EvaluationRows - (round?.NonFiniteRows ?? 0);
}
