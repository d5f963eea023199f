namespace FlameEdge.Data.Csv;

/// <summary>A value that is far from all others in its column, such as -9999 used for a missing value.</summary>
/// <param name="Value">The value.</param>
/// <param name="Row">The first row that has it.</param>
/// <param name="Least">The least of the others.</param>
/// <param name="Most">The largest of the others.</param>
internal sealed record FarValue(double Value, int Row, double Least, double Most)
{
    // The minimum distance, as a multiple of the range of all other values.
    private const double Distance = 10;

    // With fewer values, an outlier means nothing.
    private const int LeastRows = 20;

    /// <summary>The far value of a column; null if there is none.</summary>
    public static FarValue? Of(NumberValues values)
    {
        if (values.Count < LeastRows)
        {
            return null;
        }

        // Tracks the two smallest and the two largest values. Few rows change them, and NaN never does.
        var least = double.PositiveInfinity;
        var nextLeast = double.PositiveInfinity;
        var nextMost = double.NegativeInfinity;
        var most = double.NegativeInfinity;
        for (var row = 0; row < values.Count; row++)
        {
            var value = values[row];
            if (value < nextLeast && value != least)
            {
                (least, nextLeast) = value < least ? (value, least) : (least, value);
            }

            if (value > nextMost && value != most)
            {
                (most, nextMost) = value > most ? (value, most) : (most, value);
            }
        }

        var found =
            IsFar(nextLeast - least, most - nextLeast) ? new FarValue(least, 0, nextLeast, most)
            : IsFar(most - nextMost, nextMost - least) ? new FarValue(most, 0, least, nextMost)
            : null;
        return found is null ? null : found with { Row = Enumerable.Range(0, values.Count).First(row => values[row] == found.Value) };
    }

    private static bool IsFar(double gap, double range) => range > 0 && gap > Distance * range && double.IsFinite(gap);
}
