namespace FlameEdge.Data;

/// <summary>Splits a dataset's rows into training rows and held-out rows.</summary>
internal static class HoldOut
{
    // If a class has fewer rows than this in a file, no minimum of one held-out row applies.
    private const int FewestRows = 5;

    // 29 % of 100 rows are 29, although 0.29 * 100 is a little less.
    private const double Rounding = 1e-9;

    /// <summary>
    /// Holds out the last rows of each class in each file. Rows close in time are alike, so rows from the middle would give too good a
    /// score.
    /// </summary>
    /// <remarks>If rows are appended to a file later, every held-out row is either new or was held out before.</remarks>
    /// <param name="table">The rows' source.</param>
    /// <param name="rows">The dataset's rows, in any order. Both results keep that order.</param>
    /// <param name="share">
    /// The share of each class to hold out, rounded down. At least one row is held out of a class with five or more rows.
    /// </param>
    public static (int[] Learned, int[] Held) Cut(RowTable table, int[] rows, double share)
    {
        var left = rows.CountBy(KeyOf)
            .ToDictionary(
                group => group.Key,
                group => Math.Max((int)((share * group.Value) + Rounding), group.Value >= FewestRows ? 1 : 0)
            );
        var held = new bool[table.Count];
        foreach (var row in rows.OrderDescending())
        {
            held[row] = left[KeyOf(row)]-- > 0;
        }

        return ([.. rows.Where(row => !held[row])], [.. rows.Where(row => held[row])]);

        (int File, int Label) KeyOf(int row) => (table.FileOf(row), table.Labels[row]);
    }
}
