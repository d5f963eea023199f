namespace FlameEdge.Data;

/// <summary>Parts a dataset's rows into those that are learned from and those that models are scored on.</summary>
internal static class HoldOut
{
    // A class with fewer rows in a file has none to spare.
    private const int FewestRows = 5;

    // 29 % of 100 rows are 29, although 0.29 * 100 is a little less.
    private const double Rounding = 1e-9;

    /// <summary>Of each class in each file the last rows are held out: neighbours in time are alike, so rows from the midst of the learned ones would make a score too good.</summary>
    /// <remarks>Rows that are appended to a file later leave this true: whatever is held out then was held out before, or is new.</remarks>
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
