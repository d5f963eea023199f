namespace FlameEdge.Data;

/// <summary>Splits a dataset's rows into training rows and held-out rows.</summary>
internal static class HoldOut
{
    // A class with fewer rows in a file has none to spare.
    private const int FewestRows = 5;

    // 29 % of 100 rows are 29, although 0.29 * 100 is a little less.
    private const double Rounding = 1e-9;

    /// <summary>
    /// Holds out the last rows of each class in each file. Rows close in time are alike, so rows from the middle would give too good a
    /// score.
    /// </summary>
    /// <remarks>If rows are appended to a file later, every held-out row is either new or was held out before.</remarks>
    /// <param name="table">The rows' source.</param>
    /// <param name="rows">The dataset's rows, in any order, which both parts keep.</param>
    /// <param name="share">Of each class, rounded down; at least one row of five.</param>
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
