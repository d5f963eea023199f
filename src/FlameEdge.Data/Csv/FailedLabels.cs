using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>The failed reads in the measured labels of a file to predict. A run learns none of them, so they count as missing.</summary>
internal sealed class FailedLabels
{
    // An outline reads a column again in parts of this length.
    private const int PartRows = 1 << 14;

    private readonly Dictionary<string, (double Least, double Most)> _sound = new(StringComparer.Ordinal);
    private readonly CsvTable _table;

    public FailedLabels(CsvTable table, DataDescription description)
    {
        _table = table;
        foreach (var label in description is { SkipsFailedReads: true, Window: null } ? description.Measured ?? [] : [])
        {
            if (
                table.Numbers(table.NameLike(label.Column)) is { IsNumeric: true } column
                && FailedCells.SoundRangeOf(CellsOf(column.Name).Select(static cell => cell.Value), table.Count) is { } range
            )
            {
                _sound[label.Column] = range;
                Report(label.Column, CellsOf(column.Name).Where(cell => IsFailed(label.Column, cell.Value, cell.Row)));
            }
        }
    }

    /// <summary>One line for each column with failed reads.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>True if a column may have failed reads.</summary>
    public bool AreIn(string column) => _sound.ContainsKey(column);

    /// <summary>The value of a cell; NaN if it is a failed read.</summary>
    public double ValueOf(string column, NumberValues values, int row) => IsFailed(column, values[row], row) ? double.NaN : values[row];

    private bool IsFailed(string column, double value, int row) =>
        _sound.TryGetValue(column, out var range) && FailedCells.IsOutside(value, range) && !_table.SumRows.Contains(row);

    private IEnumerable<(CsvTable Part, int Row, double Value)> CellsOf(string column)
    {
        foreach (var part in _table.Parts(PartRows, all => all with { Numbers = [column], Texts = [] }))
        {
            var values = part.Numbers(column)!.Values; // Each part has the column that was asked for.
            for (var row = 0; row < part.Count; row++)
            {
                yield return (part, row, values[row]);
            }
        }
    }

    private void Report(string column, IEnumerable<(CsvTable Part, int Row, double Value)> failed)
    {
        string? first = null;
        var count = 0;
        foreach (var (part, row, value) in failed)
        {
            first ??= FormattableString.Invariant($"{part.Place(row)}: column '{PlainText.Short(column)}' holds the failed read {value}");
            count++;
        }

        if (first is not null)
        {
            Warnings.Add($"{first}; such cells count as missing: {count}.");
        }
    }
}
