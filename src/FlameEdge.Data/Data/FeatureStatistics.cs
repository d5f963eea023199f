using System.Numerics.Tensors;

namespace FlameEdge.Data;

/// <summary>
/// The mean and population deviation of every feature. Missing values are skipped, and a deviation of 0 is replaced with 1.
/// </summary>
/// <param name="Mean">[features]</param>
/// <param name="Deviation">[features]</param>
internal sealed record FeatureStatistics(double[] Mean, double[] Deviation)
{
    /// <summary>
    /// Computes the statistics over the rows of several tables together. It makes two passes in double, so that a large mean causes no loss
    /// of precision.
    /// </summary>
    public static FeatureStatistics Of(IReadOnlyList<(RowTable Table, int[] Rows)> pool)
    {
        var features = pool[0].Table.FeatureCount;
        var sum = new double[features];
        var count = new long[features];
        var mean = new double[features];
        var squares = new double[features];
        Visit(pool, row => Sum(row, sum, count));
        for (var feature = 0; feature < features; feature++)
        {
            mean[feature] = count[feature] == 0 ? 0 : sum[feature] / count[feature];
        }

        Visit(pool, row => SumSquares(row, mean, squares));
        double[] deviation = [.. squares.Zip(count, (total, n) => Positive(n == 0 ? 0 : Math.Sqrt(total / n)))];
        if (!TensorPrimitives.IsFiniteAll<double>(deviation))
        {
            throw SourceFile.Fault(
                pool[0].Table.Name,
                $"{pool[0].Table.FeatureName(Array.FindIndex(deviation, value => !double.IsFinite(value))):shown} has values too large "
                    + $"to be averaged; scale it or correct the file"
            );
        }

        return new FeatureStatistics(mean, deviation).Except(pool[0].Table.IsMeasured);
    }

    /// <summary>Replaces a deviation of 0 with 1, so that values can be divided by it.</summary>
    public static double Positive(double deviation) => deviation == 0 ? 1 : deviation;

    /// <summary>True if the figures are equal except for rounding errors.</summary>
    public bool IsNear(FeatureStatistics other)
    {
        return AreNear(Deviation, other.Deviation) && AreNear(Mean, other.Mean);

        // The tolerance includes the deviation, because the rounding error of a mean near 0 depends on the size of the values.
        bool AreNear(double[] own, double[] others) =>
            own.Length == others.Length
            && own.Index().All(pair => Math.Abs(pair.Item - others[pair.Index]) <= 1e-9 * (Math.Abs(pair.Item) + Deviation[pair.Index]));
    }

    /// <summary>Computes (x − mean) / deviation in place. A missing value becomes 0, the standardized mean.</summary>
    public void Standardize(Span<double> features)
    {
        TensorPrimitives.Subtract(features, Mean, features);
        TensorPrimitives.Divide(features, Deviation, features);
        if (!TensorPrimitives.IsNaNAny<double>(features))
        {
            return;
        }

        foreach (ref var feature in features)
        {
            if (double.IsNaN(feature))
            {
                feature = 0;
            }
        }
    }

    // The zeros and ones of a category are not standardized.
    private FeatureStatistics Except(IReadOnlyList<bool> isMeasured)
    {
        for (var feature = 0; feature < isMeasured.Count; feature++)
        {
            if (!isMeasured[feature])
            {
                Mean[feature] = 0;
                Deviation[feature] = 1;
            }
        }

        return this;
    }

    private static void Sum(ReadOnlySpan<double> row, double[] sum, long[] count)
    {
        for (var feature = 0; feature < row.Length; feature++)
        {
            if (!double.IsNaN(row[feature]))
            {
                sum[feature] += row[feature];
                count[feature]++;
            }
        }
    }

    private static void SumSquares(ReadOnlySpan<double> row, double[] mean, double[] squares)
    {
        for (var feature = 0; feature < row.Length; feature++)
        {
            if (!double.IsNaN(row[feature]))
            {
                squares[feature] += (row[feature] - mean[feature]) * (row[feature] - mean[feature]);
            }
        }
    }

    private static void Visit(IReadOnlyList<(RowTable Table, int[] Rows)> pool, Action<ReadOnlySpan<double>> visit)
    {
        foreach (var (table, rows) in pool)
        {
            var features = table.FeatureCount;
            var atOnce = table.RowsAtOnce;
            var block = new double[atOnce * features];
            for (var start = 0; start < rows.Length; start += atOnce)
            {
                var some = rows.AsSpan(start, Math.Min(atOnce, rows.Length - start));
                table.Read(some, block);
                for (var i = 0; i < some.Length; i++)
                {
                    visit(block.AsSpan(i * features, features));
                }
            }
        }
    }
}
