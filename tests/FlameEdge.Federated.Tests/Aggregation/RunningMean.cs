using System.Numerics.Tensors;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// The weighted mean of updates, which are added as they arrive (eager aggregation): m ← m + (n / N) (d − m). N includes n.
/// </summary>
/// <remarks>
/// After each update, m is the mean of all updates so far. The order of arrival affects only the float32 rounding. Adding the means of
/// groups with their total counts gives the mean of all. To get the same bits in every order, use <see cref="Parameters.ExactSum"/>.
/// </remarks>
internal sealed class RunningMean(int length)
{
    private readonly float[] _mean = new float[length];

    /// <summary>The sum of the sample counts that were added so far.</summary>
    public long Count { get; private set; }

    /// <summary>The mean so far; zeros before the first fold.</summary>
    public ReadOnlySpan<float> Mean => _mean;

    /// <summary>Folds in a change, or the mean of a group of <paramref name="count"/> samples.</summary>
    /// <exception cref="ArgumentException">
    /// The length differs, the count is not positive, or a value is not finite; nothing was changed.
    /// </exception>
    public void Fold(ReadOnlySpan<float> change, long count)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(change.Length, _mean.Length, nameof(change));
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        if (!TensorPrimitives.IsFiniteAll(change))
        {
            throw new ArgumentException("an update holds a value that is not finite", nameof(change));
        }

        Count = checked(Count + count);

        // m + s (d − m), as a weighted sum of both so that d − m cannot leave float's range.
        var share = (float)((double)count / Count);
        TensorPrimitives.Multiply(_mean, 1 - share, _mean);
        TensorPrimitives.MultiplyAdd(change, share, _mean, _mean);
    }
}
