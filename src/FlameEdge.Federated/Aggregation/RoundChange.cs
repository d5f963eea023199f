namespace FlameEdge.Federated.Aggregation;

/// <summary>The combined updates of one round. A server optimizer needs no other input.</summary>
public readonly ref struct RoundChange
{
    /// <summary>Creates the value from the mean of a round's changes, which has the model's length.</summary>
    public RoundChange(ReadOnlySpan<float> mean) => Mean = mean;

    /// <summary>Mean of the trainers' changes (trained − received), weighted as the optimizer asks.</summary>
    public ReadOnlySpan<float> Mean { get; init; }

    /// <summary>
    /// Mean of the second vector of each update, for algorithms that send one (SCAFFOLD's change of control variate); else empty.
    /// </summary>
    public ReadOnlySpan<float> MeanSecond { get; init; }

    /// <summary>Mean of all values that the algorithm sends after the change; empty if there are none.</summary>
    public ReadOnlySpan<float> MeanBeside { get; init; }

    /// <summary>Mean of the updates' work ‖a‖₁ with the same weights, for FedNova: its τ_eff.</summary>
    public double MeanWork { get; init; } = 1;

    /// <summary>Share of all trainers of the job that were counted: |S| / N, in (0, 1].</summary>
    public double Participation { get; init; } = 1;

    /// <summary>The sum of the counted updates' weights, which are their row counts. Zero if it is not known.</summary>
    public double Rows { get; init; }

    /// <summary>The part of the vectors in a range of the model.</summary>
    internal RoundChange Part(int offset, int length) =>
        this with
        {
            Mean = Mean.Slice(offset, length),
            MeanSecond = MeanSecond.IsEmpty ? default : MeanSecond.Slice(offset, length),
        };
}
