namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>The rival without help: linear discriminants with equal priors. It shares no code with the product.</summary>
internal static class Discriminants
{
    // As many distinct rows of a class as a site stores.
    private const int StoredRows = 240;

    // Classes with at least so many rows count equally for the covariance.
    private const int FullClass = 20;

    // The share of the mean variance that is added to the diagonal.
    private const double Ridge = 0.01;

    /// <summary>Learns the rows, and returns the class of each test row.</summary>
    public static int[] Predict(LabelledRow[] rows, LabelledRow[] test, Scale scale, int seed)
    {
        LabelledRow[] distinct = [.. rows.Distinct()];
        new Random(seed).Shuffle(distinct);
        var classes = distinct
            .GroupBy(static row => row.Label, row => scale.Apply(row.Values))
            .Select(static one => (Label: one.Key, Rows: one.Take(StoredRows).ToArray()))
            .ToArray();
        double[][] means = [.. classes.Select(static one => one.Rows[0].Select((_, at) => one.Rows.Average(row => row[at])).ToArray())];
        var weights = Solve(Covariance([.. classes.Select(static one => one.Rows)], means), means);
        double Logit(double[] row, int at) => row.Select((x, column) => (x - (means[at][column] / 2)) * weights[at][column]).Sum();
        var order = Enumerable.Range(0, classes.Length);
        return [.. test.Select(row => scale.Apply(row.Values)).Select(row => classes[order.MaxBy(at => Logit(row, at))].Label)];
    }

    private static double[][] Covariance(double[][][] classes, double[][] means)
    {
        var width = means[0].Length;
        double[][] covariance = [.. means[0].Select(_ => new double[width])];
        var total = classes.Sum(static rows => (double)rows.Length / Math.Max(FullClass, rows.Length));
        foreach (var (rows, mean) in classes.Zip(means))
        {
            var weight = 1 / total / Math.Max(FullClass, rows.Length);
            foreach (var row in rows)
            {
                for (var cell = 0; cell < width * width; cell++)
                {
                    var (down, across) = Math.DivRem(cell, width);
                    covariance[down][across] += weight * (row[down] - mean[down]) * (row[across] - mean[across]);
                }
            }
        }

        var ridge = Ridge * covariance.Select(static (line, at) => line[at]).Average();
        for (var at = 0; at < width; at++)
        {
            covariance[at][at] += ridge;
        }

        return covariance;
    }

    // Gauss and Jordan's elimination. A positive definite matrix needs no pivoting.
    private static double[][] Solve(double[][] matrix, double[][] sides)
    {
        double[][] lines = [.. matrix.Select((line, at) => line.Concat(sides.Select(side => side[at])).ToArray())];
        for (var pivot = 0; pivot < lines.Length; pivot++)
        {
            var divisor = lines[pivot][pivot];
            double[] unit = [.. lines[pivot].Select(x => x / divisor)];
            lines = [.. lines.Select((line, at) => at == pivot ? unit : [.. line.Zip(unit, (x, u) => x - (line[pivot] * u))])];
        }

        return [.. sides.Select((_, side) => lines.Select(line => line[matrix.Length + side]).ToArray())];
    }
}
