using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>The failed reads in the measured labels of a file to predict. A run learns none of them, so they count as missing.</summary>
internal sealed class FailedLabels
{
    private readonly Dictionary<string, HashSet<int>> _rows = new(StringComparer.Ordinal);

    public FailedLabels(CsvTable table, DataDescription description)
    {
        foreach (var label in description is { SkipsFailedReads: true, Window: null } ? description.Measured ?? [] : [])
        {
            var values = table.Numbers(table.NameLike(label.Column)) is { IsNumeric: true } column ? column.Values.ToArray() : [];
            int[] failed = [.. FailedCells.Among(values).Where(row => !table.SumRows.Contains(row))];
            if (failed is [var first, ..])
            {
                _rows[label.Column] = [.. failed];
                Warnings.Add(
                    FormattableString.Invariant(
                        $"{table.Place(first)}: column '{PlainText.Short(label.Column)}' holds the failed read {values[first]}; "
                    ) + $"such cells count as missing: {failed.Length}."
                );
            }
        }
    }

    /// <summary>One line for each column with failed reads.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>The value of a cell; NaN if it is a failed read.</summary>
    public double ValueOf(string column, NumberValues values, int row) =>
        _rows.GetValueOrDefault(column)?.Contains(row) == true ? double.NaN : values[row];
}
