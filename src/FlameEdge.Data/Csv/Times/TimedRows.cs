namespace FlameEdge.Data.Csv.Times;

/// <summary>The rows of one file with their times and their measured values.</summary>
/// <param name="Table">The file.</param>
/// <param name="Times">Seconds of each row; NaN if it has none.</param>
/// <param name="Labels">The values that 'ahead' and 'lags' look for.</param>
/// <param name="Used">The columns of times, labels and known series.</param>
internal sealed record TimedRows(CsvTable Table, double[] Times, NumberValues[] Labels, IReadOnlyList<string> Used)
{
    /// <summary>True if a row has a value of each label.</summary>
    public bool HasValues(int row) => Array.TrueForAll(Labels, values => !double.IsNaN(values[row]));

    /// <summary>True if two rows have the same value of each label.</summary>
    public bool AreAlike(int row, int other) => Array.TrueForAll(Labels, values => values[row].Equals(values[other]));

    /// <summary>True if each of the given rows is later than the one before it.</summary>
    public bool AreRising(int[] rows)
    {
        for (var at = 1; at < rows.Length; at++)
        {
            if (Times[rows[at]] <= Times[rows[at - 1]])
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Sorts rows by time. Rows with the same time keep their order.</summary>
    public int[] Sorted(IEnumerable<int> rows) => [.. rows.OrderBy(row => Times[row])];

    /// <summary>Finds the groups of two or more sorted rows that have the same time.</summary>
    public IEnumerable<int[]> EqualTimes(int[] sorted)
    {
        for (var (start, end) = (0, 1); end <= sorted.Length; end++)
        {
            if (end < sorted.Length && Times[sorted[end]] == Times[sorted[start]])
            {
                continue;
            }

            if (end - start > 1)
            {
                yield return sorted[start..end];
            }

            start = end;
        }
    }

    /// <summary>Groups the rows that have a time by their texts in the given columns. Each group keeps the file's order.</summary>
    public List<int[]> SeriesBy(IEnumerable<TextColumn> columns)
    {
        List<int[]> series = [ChosenRows.Where(ChosenRows.All(Times.Length), row => !double.IsNaN(Times[row]))];
        foreach (var column in columns)
        {
            series = [.. series.SelectMany(rows => rows.GroupBy(column.Code)).Select(static rows => rows.ToArray())];
        }

        return series;
    }

    /// <summary>The position of a row for warnings: the file's name and the line.</summary>
    public string Place(int row) => $"{Table.Name}:{Table.LineOf(row)}";
}
