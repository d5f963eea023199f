namespace FlameEdge.Cli.CsvRunning.Scoring;

/// <summary>Counts how often each value of a column with few values occurs with each class.</summary>
internal sealed class ClassCounts
{
    // Fewer rows agree by chance.
    private const int MinRows = 10;

    // Columns that people fill in have some mistakes.
    private const double WrongShare = 0.1;
    private const double RareShare = 0.2;

    private readonly Dictionary<(double Value, string Class), long> _rows = [];

    public void Add(double value, string label) => _rows[(value, label)] = _rows.GetValueOrDefault((value, label)) + 1;

    /// <summary>
    /// The class that the column gives away; null for none. Either one value has nearly the same rows as the class, or the column is a
    /// flag that is set only in a rare class.
    /// </summary>
    public string? ToldClass()
    {
        var all = _rows.Values.Sum();
        var values = _rows.AggregateBy(static one => one.Key.Value, 0L, static (sum, one) => sum + one.Value).ToDictionary();
        var classes = _rows
            .AggregateBy(static one => one.Key.Class, 0L, static (sum, one) => sum + one.Value, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        foreach (var ((value, label), both) in _rows)
        {
            var smallerSide = Math.Min(classes[label], all - classes[label]);
            var isSame = values[value] + classes[label] - (2 * both) <= WrongShare * smallerSide;
            var isFlag = values.Count == 2 && both == values[value] && classes[label] <= RareShare * all;
            if (Math.Min(both, smallerSide) >= MinRows && (isSame || isFlag))
            {
                return label;
            }
        }

        return null;
    }
}
