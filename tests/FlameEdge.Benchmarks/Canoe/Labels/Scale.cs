namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>The mean and the deviation of each column.</summary>
internal sealed record Scale(double[] Means, double[] Deviations)
{
    public static Scale Of(IReadOnlyList<float[]> rows)
    {
        double[] means = [.. rows[0].Select((_, column) => rows.Average(row => (double)row[column]))];
        return new(means, [.. means.Select((mean, column) => Math.Sqrt(rows.Average(row => Math.Pow(row[column] - mean, 2))))]);
    }

    /// <summary>A constant column becomes 0.</summary>
    public double[] Apply(float[] row) =>
        [.. row.Select((x, column) => Deviations[column] > 0 ? (x - Means[column]) / Deviations[column] : 0)];
}
