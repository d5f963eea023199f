namespace FlameEdge.Data;

/// <summary>Splits a dataset's rows into training rows and held-out rows.</summary>
internal static class HoldOut
{
    // If a class has fewer rows than this in a file, no minimum of one held-out row applies.
    private const int FewestRows = 5;

    // 29 % of 100 rows are 29, although 0.29 * 100 is a little less.
    private const double Rounding = 1e-9;

    /// <summary>
    /// Holds out the rows that the source sets aside, or else the last recordings or rows of each class. Rows close in time are alike, so
    /// rows from the middle would give too good a score.
    /// </summary>
    /// <remarks>If rows are appended to a file later, every held-out row is either new or was held out before.</remarks>
    /// <param name="table">The rows' source.</param>
    /// <param name="rows">The dataset's rows, in any order. Both results keep that order.</param>
    /// <param name="share">
    /// The share of each class to hold out, rounded down. At least one row is held out of a class with five or more rows.
    /// </param>
    public static (int[] Learned, int[] Held) Cut(RowTable table, int[] rows, double share)
    {
        var held = new bool[table.Count];
        if (rows.Any(table.IsForScoring) && !rows.All(table.IsForScoring))
        {
            Array.ForEach(rows, row => held[row] = table.IsForScoring(row));
        }
        else
        {
            MarkLastRows(table, rows, share, held);
            MarkLastRecordings(table, rows, share, held);
        }

        return ([.. rows.Where(row => !held[row])], [.. rows.Where(row => held[row])]);
    }

    private static void MarkLastRows(RowTable table, int[] rows, double share, bool[] held)
    {
        var left = rows.CountBy(KeyOf)
            .ToDictionary(
                group => group.Key,
                group => Math.Max((int)((share * group.Value) + Rounding), group.Value >= FewestRows ? 1 : 0)
            );
        foreach (var row in rows.OrderDescending())
        {
            held[row] = left[KeyOf(row)]-- > 0;
        }

        (int File, int Label) KeyOf(int row) => (table.FileOf(row), table.Labels[row]);
    }

    // A model would recognize a recording that it has learned from. A class with only one recording keeps its last rows.
    private static void MarkLastRecordings(RowTable table, int[] rows, double share, bool[] held)
    {
        foreach (var ofClass in rows.TakeWhile(row => table.RecordingOf(row) is not null).GroupBy(row => table.Labels[row]))
        {
            var recordings = ofClass.Select(table.RecordingOf).Distinct().Order().ToList();
            if (recordings.Count < 2)
            {
                continue;
            }

            var first = recordings[^Math.Clamp((int)((share * recordings.Count) + Rounding), 1, recordings.Count - 1)];
            foreach (var row in ofClass)
            {
                held[row] = table.RecordingOf(row) >= first;
            }
        }
    }
}
