namespace FlameEdge.Data.Csv.Times;

/// <summary>Detects series whose rows alternate in one file, although their times differ.</summary>
internal static class SeriesTurns
{
    private const int FewestTurns = 10;

    // Values indicate separate series if they are four times nearer to the previous value of their own series than to the previous row.
    private const int Nearer = 4;

    // A logger writes its sensors within a tenth of its period.
    private const int Sooner = 10;

    private static readonly string[] s_ids = ["id", "sensor", "device", "meter", "channel", "node", "station", "machine", "address"];
    private static readonly string[] s_sensors = ["sensor", "device", "meter", "node", "station", "machine"];
    private static readonly string[] s_idEnds = ["_id", " id", ".id", "-id"];

    /// <summary>True for a column such as <c>sensor</c> or <c>deviceId</c>, whose numbers are names.</summary>
    public static bool IsId(string column) =>
        s_ids.Contains(column, StringComparer.OrdinalIgnoreCase)
        || column is [.., >= 'a' and <= 'z', 'I', 'd' or 'D']
        || Array.Exists(s_idEnds, end => column.EndsWith(end, StringComparison.OrdinalIgnoreCase));

    /// <summary>True for a column such as <c>sensor</c> or <c>machine_id</c>. One series may well take turns in <c>recipe_id</c>.</summary>
    public static bool NamesSensors(string column)
    {
        var letters = string.Concat(column.Where(char.IsLetter));
        var noun = letters.EndsWith("id", StringComparison.OrdinalIgnoreCase) ? letters[..^2] : letters;
        return s_sensors.Contains(noun, StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>True if a cell may name a series. Measured values and times of day recur too, but name none.</summary>
    public static bool MayName(string column, string cell) => IsId(column) || !(CsvLayout.IsNumber(cell) || TimeStamps.IsTime(cell));

    /// <summary>True if the values or the times of some rows show several series.</summary>
    /// <param name="rows">The file.</param>
    /// <param name="order">Some of its rows in the order of their times, each with the number of its supposed series.</param>
    /// <param name="counts">Returns true for the series to examine.</param>
    public static bool AreIn(TimedRows rows, (int Row, int Series)[] order, Func<int, bool> counts) =>
        HaveOwnLevels(rows, order, counts) || AreWrittenTogether(rows.Times, order, counts);

    /// <summary>True if each series has a steady rate, their rows follow each other closely, and a pause ends most periods.</summary>
    public static bool AreWrittenTogether(double[] times, (int Row, int Series)[] order, Func<int, bool> counts)
    {
        var own = order
            .Where(at => counts(at.Series))
            .GroupBy(static at => at.Series, static at => at.Row, static (_, rows) => rows.ToArray())
            .ToList();
        var steps = Stretches.SortedSteps(times, own);
        if (steps.Count < FewestTurns || !Stretches.AreSteady(steps))
        {
            return false;
        }

        var period = steps[steps.Count / 2];
        var close = 0;
        var pauses = 0;
        foreach (var (before, after) in order.Zip(order.Skip(1)))
        {
            var step = times[after.Row] - times[before.Row];
            var isTurn = before.Series != after.Series && (counts(before.Series) || counts(after.Series));
            close += isTurn && step * Sooner < period ? 1 : 0;
            pauses += step * 2 > period ? 1 : 0;
        }

        return close >= FewestTurns && pauses * 2L >= own.Max(static rows => rows.Length);
    }

    private static bool HaveOwnLevels(TimedRows rows, (int Row, int Series)[] order, Func<int, bool> counts)
    {
        var latest = new Dictionary<int, double>();
        var count = 0;
        var turns = 0;
        var toOwn = 0.0;
        var toOther = 0.0;
        (int Series, double Value) previous = (-1, double.NaN);
        foreach (var (row, series) in order)
        {
            if (rows.Labels is not [var label, ..] || double.IsNaN(label[row]))
            {
                continue;
            }

            count += counts(series) ? 1 : 0;
            if (series != previous.Series && counts(series) && latest.TryGetValue(series, out var own))
            {
                turns++;
                toOwn += Math.Abs(label[row] - own);
                toOther += Math.Abs(label[row] - previous.Value);
            }

            previous = (series, latest[series] = label[row]);
        }

        return turns >= FewestTurns && turns * 4L > count && toOwn * Nearer < toOther;
    }
}
