using System.Text.RegularExpressions;
using FlameEdge.Data.Csv;

namespace FlameEdge.Planning.Profiling;

/// <summary>Groups the rows by a column of texts or whole numbers, to find machines that each have a label of their own.</summary>
/// <remarks>A class counts as a label of 0 or 1, so the same variance serves classes and measured values.</remarks>
internal sealed partial class RowGroups(ColumnValues column)
{
    /// <summary>A column with more values is not examined, which bounds the memory.</summary>
    public const int MaxValues = 5000;

    // Fewer rows of a value agree by chance, and fewer numbers do not show whether the label follows their order.
    private const int MinRows = 10;
    private const int MinNumbers = 6;
    private const double NearlyAll = 0.9;

    private readonly Dictionary<(double Number, string? Text), Sums> _groups = [];
    private readonly Sums _all = new();
    private double _squares;

    public ColumnValues Column => column;

    /// <summary>The number of values; above <see cref="MaxValues"/> if there are too many.</summary>
    public int Count => _groups.Count;

    /// <summary>True if the column's name is usual for machines.</summary>
    public bool HasMachineName => column.LooksLikeIdentifier || MachineName().IsMatch(column.Name);

    /// <summary>True if the column explains nearly all of the label's variance.</summary>
    public bool DecidesLabel =>
        _groups.Values.Sum(one => one.Rows * one.Distance(_all)) is > 0 and var between
        && between >= NearlyAll * (_squares - (_all.Labels.Values.Sum(static sum => sum * sum) / _all.Rows));

    /// <summary>True if a model can score well by recognizing the groups. A value in most rows is a state, such as "no fault".</summary>
    public bool AreMachines =>
        Count > Math.Max(2, _all.Labels.Count)
        && Count <= MaxValues
        && _groups.Values.Where(static one => one.Rows >= MinRows).Sum(static one => one.Rows) >= NearlyAll * _all.Rows
        && (HasMachineName || _groups.Values.All(one => one.Rows * 2 <= _all.Rows))
        && _groups.Values.Where(static one => one.Held < one.Rows).Sum(static one => one.Held) * 2 > _all.Held
        && DecidesLabel
        && (!column.IsNumeric || HasMachineName || IsUnordered());

    /// <summary>Adds the rows of a file.</summary>
    public void Add(CsvTable table, LabelledRows rows)
    {
        var texts = table.Texts(column.Name);
        var numbers = table.Numbers(column.Name);
        foreach (var row in rows)
        {
            if (Count > MaxValues)
            {
                return;
            }

            (double Number, string? Text) key = texts is null
                ? (numbers?.Values[row.Row] ?? double.NaN, null)
                : (0, texts.Distinct[texts.Code(row.Row)]);
            if (double.IsNaN(key.Number) || key.Text is "")
            {
                continue;
            }

            if (!_groups.TryGetValue(key, out var group))
            {
                group = new();
                _groups.Add(key, group);
            }

            group.Add(row);
            _all.Add(row);
            _squares += row.Value * row.Value;
        }
    }

    [GeneratedRegex(
        "^(machine|unit|device|asset|engine|motor|pump|press|turbine|station|site|line|node|batch|lot|run|user|subject)[ _.-]?(no|name)?$",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant | RegexOptions.IgnoreCase,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex MachineName();

    // Neighbouring values of a sensor have similar labels. Von Neumann's ratio is then near 0, and near 2 for numbers that only name.
    private bool IsUnordered()
    {
        Sums[] ordered = [.. _groups.OrderBy(static one => one.Key.Number).Select(static one => one.Value)];
        return Count >= MinNumbers
            && ordered.Zip(ordered.Skip(1), static (one, next) => one.Distance(next)).Sum() > ordered.Sum(one => one.Distance(_all));
    }

    private sealed class Sums
    {
        public Dictionary<string, double> Labels { get; } = new(StringComparer.OrdinalIgnoreCase);

        public long Rows { get; private set; }

        public long Held { get; private set; }

        public void Add(LabelledRow row)
        {
            Labels[row.Class] = Labels.GetValueOrDefault(row.Class) + row.Value;
            Rows++;
            Held += row.IsHeld ? 1 : 0;
        }

        // The squared distance between the mean labels.
        public double Distance(Sums other) =>
            Labels.Keys.Union(other.Labels.Keys, Labels.Comparer).Sum(name => Math.Pow(MeanOf(name) - other.MeanOf(name), 2));

        private double MeanOf(string name) => Labels.GetValueOrDefault(name) / Rows;
    }
}
