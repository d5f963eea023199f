using System.Globalization;
using System.Text.Json.Serialization;

namespace FlameEdge.Rounds;

/// <summary>Counts the predicted classes for the rows of each actual class.</summary>
/// <remarks>
/// Immutable. Matrices are equal if their names and counts are. Above <see cref="LargestTable"/> classes, only the sums of each class are
/// kept, because the table grows quadratically.
/// </remarks>
[JsonConverter(typeof(ConfusionMatrixJson))]
public sealed class ConfusionMatrix : IEquatable<ConfusionMatrix>
{
    /// <summary>The maximum number of classes for which each pair has a count.</summary>
    public const int LargestTable = 256;

    // No dataset has a trillion rows. With this limit, the sums of millions of workers do not overflow a long.
    private const long LargestCount = 1L << 40;

    // [actual, predicted], row-major; empty if only the sums are known.
    private readonly long[] _counts;

    private ConfusionMatrix(IReadOnlyList<ClassScore> classes, long[] counts, (long Rows, long Right) pooled = default)
    {
        Pooled = pooled;
        Classes = classes;
        _counts = counts;
        Rows = classes.Sum(one => one.Rows);
        Right = classes.Sum(one => one.Right);
    }

    /// <summary>Rows, precision and recall of each class, in the model's order.</summary>
    public IReadOnlyList<ClassScore> Classes { get; }

    /// <summary>True if there is a count for each pair of classes.</summary>
    public bool HasCounts => _counts.Length > 0;

    /// <summary>Rows scored.</summary>
    public long Rows { get; }

    /// <summary>Rows whose class was right.</summary>
    public long Right { get; }

    /// <summary>The further scored rows, of classes that are too small on their gateway to be in the table.</summary>
    internal (long Rows, long Right) Pooled { get; }

    /// <summary>
    /// The number of rows of the class <paramref name="actual"/> for which the model predicted <paramref name="predicted"/>.
    /// </summary>
    /// <exception cref="InvalidOperationException">The matrix has only sums: <see cref="HasCounts"/> is false.</exception>
    public long this[int actual, int predicted] =>
        HasCounts
            ? _counts[(actual * Classes.Count) + predicted]
            : throw new InvalidOperationException($"a matrix of {Classes.Count} classes has sums only");

    /// <summary>A matrix of counts for each pair of classes.</summary>
    /// <param name="counts">[actual, predicted], row-major; its length is a square, no count is below 0.</param>
    /// <param name="names">The classes' names; null for their numbers.</param>
    /// <exception cref="ArgumentException">The counts do not form a valid square matrix.</exception>
    public static ConfusionMatrix Of(ReadOnlySpan<long> counts, IReadOnlyList<string>? names = null)
    {
        var size = (int)Math.Sqrt(counts.Length);
        if (size is < 1 or > LargestTable || size * size != counts.Length || counts.ContainsAnyExceptInRange(0, LargestCount))
        {
            throw new ArgumentException(
                $"{counts.Length} counts do not form a square matrix of 1 to {LargestTable} classes, or one is below 0 or above {LargestCount}",
                nameof(counts)
            );
        }

        var classes = new ClassScore[size];
        for (var i = 0; i < size; i++)
        {
            var rows = 0L;
            var predicted = 0L;
            for (var j = 0; j < size; j++)
            {
                rows += counts[(i * size) + j];
                predicted += counts[(j * size) + i];
            }

            classes[i] = new(NameOf(names, i), rows, predicted, counts[(i * size) + i]);
        }

        return new(classes, counts.ToArray());
    }

    /// <summary>A matrix of which only the sums of each class are known.</summary>
    /// <exception cref="ArgumentException">A count is out of range, or a class has more correct predictions than rows.</exception>
    public static ConfusionMatrix Of(IReadOnlyList<ClassScore> classes) =>
        classes.Count > 0
        && classes.All(one =>
            one is { Right: >= 0, Rows: <= LargestCount, Predicted: <= LargestCount } && one.Right <= Math.Min(one.Rows, one.Predicted)
        )
            ? new([.. classes], [])
            : throw new ArgumentException(
                $"a class has a count below 0 or above {LargestCount}, or more rows were right than there are",
                nameof(classes)
            );

    /// <summary>A copy with the given class names. Classes beyond the list are named by their number.</summary>
    public ConfusionMatrix Named(IReadOnlyList<string>? names) =>
        names is null ? this : new([.. Classes.Select((one, index) => one with { Name = NameOf(names, index) })], _counts, Pooled);

    /// <summary>A copy with only the sums of each class.</summary>
    public ConfusionMatrix WithoutCounts() => new(Classes, [], Pooled);

    /// <summary>Adds another matrix. The result has the class names of this matrix.</summary>
    /// <exception cref="ArgumentException">The numbers of classes differ.</exception>
    public ConfusionMatrix Plus(ConfusionMatrix other)
    {
        if (other.Classes.Count != Classes.Count)
        {
            throw new ArgumentException(
                $"a matrix of {other.Classes.Count} classes cannot be added to one of {Classes.Count}",
                nameof(other)
            );
        }

        return new(
            [
                .. Classes.Zip(other.Classes, static (a, b) =>
                    new ClassScore(a.Name, a.Rows + b.Rows, a.Predicted + b.Predicted, a.Right + b.Right)
                ),
            ],
            HasCounts && other.HasCounts ? [.. _counts.Zip(other._counts, static (a, b) => a + b)] : [],
            (Pooled.Rows + other.Pooled.Rows, Pooled.Right + other.Pooled.Right)
        );
    }

    /// <inheritdoc/>
    public bool Equals(ConfusionMatrix? other) =>
        other is not null
        && Pooled == other.Pooled
        && Classes.SequenceEqual(other.Classes)
        && _counts.AsSpan().SequenceEqual(other._counts);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ConfusionMatrix);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Classes.Count, Rows, Right);

    /// <summary>A copy that is part of a score with these totals. Totals that cannot hold the table are ignored.</summary>
    internal ConfusionMatrix Within(long rows, long right) =>
        rows <= LargestCount && right >= Right && right - Right <= rows - Rows ? new(Classes, _counts, (rows - Rows, right - Right)) : this;

    private static string NameOf(IReadOnlyList<string>? names, int index) =>
        index < names?.Count ? names[index] : index.ToString(CultureInfo.InvariantCulture);
}
