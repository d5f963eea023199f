namespace FlameEdge.Collaborative.Bench;

/// <summary>Measures how long a site takes to recover its accuracy, and its accuracy meanwhile.</summary>
internal static class Measures
{
    /// <summary>
    /// Returns the first batch, counted from 1, from which <paramref name="inRow"/> consecutive accuracies reach
    /// <paramref name="threshold"/>. Returns the number of batches plus 1 if there is none.
    /// </summary>
    public static int BatchesTo(double threshold, IReadOnlyList<double> accuracies, int inRow = 3)
    {
        for (var start = 0; start + inRow <= accuracies.Count; start++)
        {
            if (Enumerable.Range(start, inRow).All(batch => accuracies[batch] >= threshold))
            {
                return start + 1;
            }
        }

        return accuracies.Count + 1;
    }

    /// <summary>
    /// Returns the first batch, counted from 1, from which the mean of five accuracies reaches <paramref name="threshold"/>. Returns the
    /// number of batches plus 1 if there is none.
    /// </summary>
    public static int SmoothBatchesTo(double threshold, IReadOnlyList<double> accuracies)
    {
        for (var start = 0; start + 5 <= accuracies.Count; start++)
        {
            if (accuracies.Skip(start).Take(5).Average() >= threshold)
            {
                return start + 1;
            }
        }

        return accuracies.Count + 1;
    }

    /// <summary>Mean of the last thirty accuracies.</summary>
    public static double Final(IReadOnlyList<double> accuracies) => accuracies.TakeLast(30).Average();

    /// <summary>Mean of the first <paramref name="batches"/> accuracies.</summary>
    public static double Area(IReadOnlyList<double> accuracies, int batches = 30) => accuracies.Take(batches).Average();

    /// <summary>Mean difference to <paramref name="isolated"/> in the first <paramref name="batches"/> batches.</summary>
    public static double Against(IReadOnlyList<double> isolated, IReadOnlyList<double> accuracies, int batches = 60) =>
        accuracies.Zip(isolated, (mine, other) => mine - other).Take(batches).Average();

    /// <summary>The median. For an even count, the mean of the two middle values.</summary>
    public static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }
}
