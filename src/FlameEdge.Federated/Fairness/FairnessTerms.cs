using FlameEdge.Topology;

namespace FlameEdge.Federated.Fairness;

/// <summary>
/// The four sums of a fairness measure, each divided by the number of rows. The bias is a/b − c/d, where a/b belongs to the group and c/d
/// to all other rows.
/// </summary>
/// <remarks>
/// The terms are means over rows. The sample-weighted mean of the clients' terms thus gives the terms and the bias of all their rows. A
/// client needs to send nothing else.
/// </remarks>
/// <param name="A">The group's scores. For opportunity and calibration, only those of positive rows count.</param>
/// <param name="B">
/// The group's number of rows. For opportunity, only positive rows count; for calibration, it is the sum of the scores.
/// </param>
/// <param name="C">Like <paramref name="A"/>, for the rows outside the group.</param>
/// <param name="D">Like <paramref name="B"/>, for the rows outside the group.</param>
/// <seealso href="https://arxiv.org/abs/2305.09931">Wang et al. 2023: fairness of the global model from statistics of the clients</seealso>
internal readonly record struct FairnessTerms(double A, double B, double C, double D)
{
    /// <summary>The number of terms.</summary>
    public const int Count = 4;

    /// <summary>The bias a/b − c/d; 0 if one of the groups has no rows.</summary>
    public double Bias => B > 0 && D > 0 ? (A / B) - (C / D) : 0;

    /// <summary>Reads the terms from their four transmitted values. Any other length gives zeros.</summary>
    public static FairnessTerms Of(ReadOnlySpan<float> values) =>
        values.Length == Count ? new(values[0], values[1], values[2], values[3]) : default;

    /// <summary>Computes the terms of a set of rows.</summary>
    /// <param name="fair">The name of the fairness measure.</param>
    /// <param name="scores">Probability of the positive class, by row; at least one.</param>
    /// <param name="isPositive">For each row, true if its label is the positive class.</param>
    /// <param name="isInGroup">For each row, true if it belongs to the group.</param>
    public static FairnessTerms Of(string fair, ReadOnlySpan<double> scores, ReadOnlySpan<bool> isPositive, ReadOnlySpan<bool> isInGroup)
    {
        var a = 0.0;
        var b = 0.0;
        var c = 0.0;
        var d = 0.0;
        for (var row = 0; row < scores.Length; row++)
        {
            var (above, below) = fair switch
            {
                FairnessSpec.Calibration => (isPositive[row] ? scores[row] : 0, scores[row]),
                FairnessSpec.Opportunity when !isPositive[row] => (0, 0),
                _ => (scores[row], 1),
            };
            if (isInGroup[row])
            {
                (a, b) = (a + above, b + below);
            }

            if (!isInGroup[row])
            {
                (c, d) = (c + above, d + below);
            }
        }

        return new(a / scores.Length, b / scores.Length, c / scores.Length, d / scores.Length);
    }

    /// <summary>The derivative of the bias of all rows by one row's score, times the number of rows.</summary>
    public double SlopeOf(string fair, bool isPositive, bool isInGroup)
    {
        if (!(B > 0 && D > 0) || (fair == FairnessSpec.Opportunity && !isPositive))
        {
            return 0;
        }

        // For calibration, the score is in both the numerator and the denominator.
        var (quotient, rows, sign) = isInGroup ? (A / B, B, 1) : (C / D, D, -1);
        return sign * (fair == FairnessSpec.Calibration ? (isPositive ? 1 : 0) - quotient : 1) / rows;
    }

    /// <summary>The derivative of the penalty by the bias.</summary>
    public double PenaltySlope(FairnessSpec spec) =>
        (spec.Gamma ?? (2 * Math.Abs(Bias))) * (spec.Penalty == FairnessSpec.Absolute ? Math.Sign(Bias) : Bias);

    /// <summary>Writes the terms as the four values that are transmitted.</summary>
    public void CopyTo(Span<float> values) => (values[0], values[1], values[2], values[3]) = ((float)A, (float)B, (float)C, (float)D);
}
