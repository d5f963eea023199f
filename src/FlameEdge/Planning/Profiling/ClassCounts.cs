using System.Runtime.InteropServices;
using FlameEdge.Data.Csv;

namespace FlameEdge.Planning.Profiling;

/// <summary>Counts how often each value of a column occurs with each class. Of many values it counts only the blanks.</summary>
/// <param name="holdsCodes">True for a column of few whole numbers.</param>
internal sealed class ClassCounts(bool holdsCodes)
{
    // Fewer rows agree by chance.
    private const int MinRows = 10;
    private const int MaxValues = 100;

    // Columns that people fill in have some mistakes.
    private const double WrongShare = 0.1;
    private const double RareShare = 0.2;

    // Classes that are meant to have the same size differ by chance.
    private const double UsualShare = 0.8;

    // Real sensors show 0 in these states.
    private static readonly string[] s_standstill = ["off", "idle", "stop", "stopped", "standby", "standstill"];

    private readonly Dictionary<(double Value, string Class), long> _rows = [];
    private readonly HashSet<double> _values = [];

    // A blank is 0 or an empty cell.
    private readonly Dictionary<string, (long Blank, long Filled)> _classes = new(StringComparer.Ordinal);

    /// <summary>Adds a file's rows of one class.</summary>
    public void Add(string label, ReadOnlySpan<int> rows, NumberValues column)
    {
        Dictionary<double, long> values = [];
        var zeros = 0;
        var filled = 0;
        foreach (var row in rows)
        {
            var value = column[row];
            zeros += value == 0 ? 1 : 0;
            filled += value is 0 or double.NaN ? 0 : 1;
            if (value != 0 && values.Count <= MaxValues)
            {
                CollectionsMarshal.GetValueRefOrAddDefault(values, value, out _)++;
            }
        }

        var before = _classes.GetValueOrDefault(label);
        _classes[label] = (before.Blank + rows.Length - filled, before.Filled + filled);
        foreach (var (value, count) in values.Append(new(0, zeros)).Where(one => one.Value > 0 && _values.Count <= MaxValues))
        {
            _values.Add(value);
            _rows[(value, label)] = _rows.GetValueOrDefault((value, label)) + count;
        }
    }

    /// <summary>The class that the column gives away; null for none.</summary>
    /// <remarks>A sensor may well separate the classes. But it scatters, so it has more values than there are classes.</remarks>
    public string? ToldClass() =>
        (holdsCodes || _values.Count(double.IsFinite) <= Math.Min(_classes.Count, MaxValues - 1) ? ByValue() : null) ?? ByBlanks();

    // Either one value has nearly the same rows as the class, or the column is a flag that is set only in a rare class.
    private string? ByValue()
    {
        var all = _rows.Values.Sum();
        var values = _rows.AggregateBy(static one => one.Key.Value, 0L, static (sum, one) => sum + one.Value).ToDictionary();
        foreach (var ((value, label), both) in _rows)
        {
            var size = _classes[label].Blank + _classes[label].Filled;
            var smallerSide = Math.Min(size, all - size);
            var isSame = values[value] + size - (2 * both) <= WrongShare * smallerSide;
            var isFlag = values.Count == 2 && both == values[value] && size <= RareShare * all;
            if (Math.Min(both, smallerSide) >= MinRows && (isSame || isFlag))
            {
                return label;
            }
        }

        return null;
    }

    // The cost of a repair is blank in the usual rows, and filled in nearly all rows of the other classes.
    private string? ByBlanks()
    {
        var sides = _classes.ToLookup(static one => one.Value.Filled > one.Value.Blank);
        var blank = sides[false].Sum(static one => one.Value.Blank);
        var filled = sides[true].Sum(static one => one.Value.Filled);
        var wrong = _classes.Values.Sum(static rows => Math.Min(rows.Blank, rows.Filled));
        if (Math.Min(blank, filled) < MinRows || wrong > WrongShare * Math.Min(blank, filled))
        {
            return null;
        }

        var (told, rowsOfTold) = sides[true].MaxBy(static one => one.Value.Filled);
        var standsStill = sides[false].Any(static one => s_standstill.Contains(one.Key, StringComparer.OrdinalIgnoreCase));
        return blank >= UsualShare * rowsOfTold.Filled && !standsStill ? told : null;
    }
}
