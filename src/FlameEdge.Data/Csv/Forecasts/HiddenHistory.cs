namespace FlameEdge.Data.Csv.Forecasts;

/// <summary>Chooses the rows that a model learns without their history. So it can also answer for rows that have none.</summary>
internal static class HiddenHistory
{
    // On real series, rows of both kinds then lose only a few per cent against a model of their own.
    private const double Share = 0.4;

    // Multiples of the golden ratio spread evenly, so each hour of the week has rows of both kinds.
    private const double Step = 0.6180339887498949;

    /// <summary>The chosen rows of each table, by their place in it.</summary>
    /// <param name="learned">The training rows, by their place among <paramref name="rows"/>.</param>
    public static HashSet<int>[] Of(int tables, SelectedRows rows, int[] learned)
    {
        HashSet<int>[] hidden = [.. Enumerable.Range(0, tables).Select(static _ => new HashSet<int>())];
        foreach (var (table, row) in learned.Select(row => rows[row]))
        {
            if (row * Step % 1 < Share)
            {
                hidden[table].Add(row);
            }
        }

        return hidden;
    }
}
