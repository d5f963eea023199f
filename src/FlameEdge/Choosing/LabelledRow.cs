using System.Globalization;
using FlameEdge.Data.Csv;

namespace FlameEdge.Choosing;

/// <summary>A row of a file that has a label.</summary>
/// <param name="Row">Its place in the file.</param>
/// <param name="Class">Empty for a measured label.</param>
/// <param name="Value">The measured label; 1 for a class.</param>
/// <param name="IsHeld">True in the last fifth of its class, which a made job holds out.</param>
internal readonly record struct LabelledRow(int Row, string Class, double Value, bool IsHeld = false)
{
    private const int RowsPerHeld = 5;

    /// <summary>The rows with a label. It holds classes if the table has kept its texts.</summary>
    public static LabelledRow[] Of(CsvTable table, string label) =>
        table.Texts(label) is { } texts ? Of(texts, table.Count)
        : table.Numbers(label) is { } numbers ? Of(numbers)
        : [];

    /// <summary>The class of a cell: 1 and 1.0 are one class.</summary>
    public static string ClassOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number.ToString(CultureInfo.InvariantCulture)
            : text;

    private static LabelledRow[] Of(TextColumn label, int count)
    {
        var spellings = label.Distinct.ToLookup(static text => text, StringComparer.OrdinalIgnoreCase);
        string[] names = [.. label.Distinct.Select(text => ClassOf(spellings[text].First()))];
        var rows = Enumerable.Range(0, count).Select(row => new LabelledRow(row, names[label.Code(row)], 1));
        return Marked([.. rows.Where(static row => row.Class.Length > 0)]);
    }

    private static LabelledRow[] Of(NumberColumn label)
    {
        var rows = Enumerable.Range(0, label.Values.Count).Select(row => new LabelledRow(row, string.Empty, label.Values[row]));
        return Marked([.. rows.Where(static row => double.IsFinite(row.Value))]);
    }

    private static LabelledRow[] Marked(LabelledRow[] rows)
    {
        var left = rows.CountBy(static row => row.Class, StringComparer.Ordinal)
            .ToDictionary(static one => one.Key, static one => one.Value / RowsPerHeld, StringComparer.Ordinal);
        for (var at = rows.Length - 1; at >= 0; at--)
        {
            rows[at] = rows[at] with { IsHeld = left[rows[at].Class]-- > 0 };
        }

        return rows;
    }
}
