using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv.Times;

/// <summary>Puts the series of a file in the order of their times, and finds the rows that 'ahead' and 'lags' cannot use.</summary>
/// <param name="holds">True if a value applies until the next one. If two values have the same time, the second then applies.</param>
/// <param name="isPredicted">True for a file to predict, false for one to learn from.</param>
internal sealed class TimeOrder(TimedRows rows, bool holds, bool isPredicted)
{
    // The number of rows on each side of a step back that are compared to find the column that changes there.
    private const int RowsAtStep = 8;

    private readonly List<(int First, int Second)> _pairs = [];
    private (int[] First, int[] Second)? _repetition;

    /// <summary>The rows of each stretch, in the order of their times.</summary>
    public List<int[]> All { get; } = [];

    /// <summary>Maps each row that repeats an earlier row in all columns to that earlier row. Repeated rows are in no stretch.</summary>
    public Dictionary<int, int> Twins { get; } = [];

    /// <summary>Rows of a time that occurs again with other values.</summary>
    public HashSet<int> Doubled { get; } = [];

    /// <summary>Rows that have no value, and for which another row is used.</summary>
    public HashSet<int> Passed { get; } = [];

    /// <summary>Maps each position whose row changes to its new row. A series keeps the same set of positions in the file.</summary>
    public Dictionary<int, int> Moved { get; } = [];

    /// <summary>The column that names sensors whose rows take turns; null for none.</summary>
    public string? MixedBy { get; private set; }

    /// <summary>Warnings, one line each.</summary>
    public List<DataText> Notes { get; } = [];

    /// <summary>Orders all series of the file.</summary>
    /// <exception cref="DatasetException">Most rows of a series have the same time as a row with other values.</exception>
    public void Add(List<int[]> series)
    {
        var rising = series.ToLookup(rows.AreRising);
        All.AddRange(rising[true]);
        var repeated = RepeatedRows.Of(rows, rising[false]);
        foreach (var one in rising[false])
        {
            Add(one, repeated);
        }

        AddNotes(series);
    }

    private void Add(int[] series, Dictionary<int, int> repeated)
    {
        var kept = Array.FindAll(series, row => !repeated.ContainsKey(row));
        var stretches = Stretches.Of(rows, kept);
        if (stretches.All.Count > 1 && kept.Length < series.Length)
        {
            // Two series may have an equal row by chance. So a row counts as repeated only if it directly follows an equal row.
            kept = [.. series.Where((row, at) => at == 0 || FirstOf(row) != FirstOf(series[at - 1]))];
            stretches = Stretches.Of(rows, kept);
        }

        foreach (var row in series.Except(kept))
        {
            Twins.Add(row, repeated[row]);
        }

        var ordered = stretches.All.SelectMany(static stretch => stretch);
        foreach (var (place, row) in kept.Zip(ordered).Where(static to => to.First != to.Second))
        {
            Moved.Add(place, row);
        }

        All.AddRange(stretches.All);
        Doubled.UnionWith(stretches.Doubled);
        _repetition ??= stretches.All is [var first, var second, ..] ? (first, second) : null;
        var shared = stretches.All.SelectMany(rows.EqualTimes).Sum(MarkEqualTimes);
        if (shared > 2 && shared * 2L > kept.Length)
        {
            throw SeveralSeries(shared, kept.Length);
        }

        int FirstOf(int row) => repeated.GetValueOrDefault(row, row);
    }

    // Gives the number of rows whose values contradict each other.
    private int MarkEqualTimes(int[] group)
    {
        var filled = Array.FindAll(group, rows.HasValues);
        if (filled.Length == 0 || Doubled.Contains(group[0]))
        {
            return 0;
        }

        Passed.UnionWith(group.Except(filled));
        var other = Array.FindIndex(filled, row => !rows.AreAlike(row, filled[0]));
        if (other < 0)
        {
            return 0;
        }

        if (_pairs.Count < SeriesColumn.PairsLookedAt)
        {
            _pairs.AddRange(filled.Zip(filled.Skip(1)).Take(SeriesColumn.PairsLookedAt));
        }

        Doubled.UnionWith(holds ? [] : group);
        return group.Length;
    }

    private DatasetException SeveralSeries(int shared, int count)
    {
        var advice = SeriesColumn.Between(rows, _pairs)?.Advice(isPredicted)
            ?? DataText.Of("No column tells such rows apart. Give each series a file of its own, or write more exact times");
        DataText what = $"{shared} of {count} rows have the same time as another row, and other values";
        return SourceFile.Fault(rows.Table.Place(_pairs[0].Second), $"{what}; 'ahead' and 'lags' need one series. {advice}");
    }

    private void AddNotes(List<int[]> series)
    {
        if (Twins.Count > 0)
        {
            var place = rows.Place(Twins.Keys.Min());
            Notes.Add($"{place:shown}: this row repeats an earlier one in all columns. Such rows count once; the file has {Twins.Count}.");
        }

        if (Doubled.Count > 0)
        {
            DataText lost = $"{Doubled.Count} rows of such times are not used for 'ahead' and 'lags'";
            var advice = AdviceOf(_pairs.Count < RowsAtStep ? null : SeriesColumn.Between(rows, _pairs));
            Notes.Add($"{rows.Place(Doubled.Min()):shown}: this time occurs again with other values; {lost}.{advice}");
        }

        if (_repetition is var (first, second))
        {
            var pairs = first
                .Take(RowsAtStep)
                .Concat(first.TakeLast(RowsAtStep))
                .Zip(second.Take(RowsAtStep).Concat(second.Take(RowsAtStep)));
            var advice = AdviceOf(SeriesColumn.Between(rows, [.. pairs]));
            var place = rows.Place(Math.Max(first.Min(), second.Min()));
            Notes.Add($"{place:shown}: time steps back, and earlier times come again; 'ahead' and 'lags' do not cross this line.{advice}");
        }
        else if (series is [var one, ..] && SeriesColumn.TakingTurns(rows, one) is { } column)
        {
            MixedBy = SeriesTurns.NamesSensors(column.Name) ? column.Name : null;
            Notes.Add(
                $"{rows.Table.Name:shown}: the rows seem to belong to several series, and 'ahead' and 'lags' would mix them.{AdviceOf(column)}"
            );
        }
    }

    private DataText AdviceOf(SeriesColumn? column) => column is null ? DataText.Of("") : $" {column.Advice(isPredicted)}.";
}
