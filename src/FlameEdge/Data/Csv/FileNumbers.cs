using FlameEdge.Data.Csv.Times;
using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>The measured values that a file has for its own rows, so that a model can be judged by them.</summary>
internal static class FileNumbers
{
    /// <summary>The values; null if the file lacks a label, or the times that a later one needs.</summary>
    /// <param name="table">The file.</param>
    /// <param name="description">What the model gives; it has measured labels.</param>
    /// <param name="times">The file's time line; null if it has no times.</param>
    /// <param name="others">Its rows that are not scored.</param>
    public static MeasuredLabels? Of(CsvTable table, DataDescription description, TimeLine? times, OtherSeries others)
    {
        NumberLabel[] labels = [.. description.Measured!.Select(static label => label.Scaled)]; // The caller has checked it.
        NumberValues[] columns =
        [
            .. labels
                .Select(label => table.Numbers(label.Column))
                .OfType<NumberColumn>()
                .Where(static column => column.IsNumeric)
                .Select(static column => column.Values),
        ];
        TimeSpan? ahead = description.Ahead is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
        if (columns.Length < labels.Length || (ahead is { } wanted && times?.CanShift(wanted) != true))
        {
            return null;
        }

        var later = ahead is { } offset ? times!.Shifted(offset) : null; // Checked above.
        var values = new double[table.Count * labels.Length];
        var last = new double[later is null ? 0 : table.Count * labels.Length];
        for (var at = 0; at < values.Length; at++)
        {
            var row = at / labels.Length;
            var column = columns[at % labels.Length];
            var place =
                times?.Twins.ContainsKey(row) == true ? -1
                : later is null ? row
                : later[row]; // A repeated row is scored once.
            values[at] = place < 0 || others.Contains(row) ? double.NaN : column[place];
            if (last.Length > 0)
            {
                last[at] = column[row];
            }
        }

        return new(values, []) { Labels = labels, Last = last };
    }
}
