namespace FlameEdge.Models;

/// <summary>The measured values of rows: those that a model learns to give, or those behind labels that are bands of a number.</summary>
/// <param name="Values">[rows, labels], as measured; one label where <paramref name="Limits"/> make bands of it.</param>
/// <param name="Limits">
/// Inclusive upper limits of all bands but the last, ascending: row i has label b where Limits[b − 1] &lt; Values[i] ≤ Limits[b]. Empty if
/// the values themselves are learned.
/// </param>
public sealed record MeasuredLabels(ReadOnlyMemory<double> Values, IReadOnlyList<double> Limits)
{
    /// <summary>The values that a model learns to give; empty if labels are classes.</summary>
    public IReadOnlyList<NumberLabel> Labels { get; init; } = [];

    /// <summary>
    /// [rows, labels], the newest value that was known when a row was measured, NaN if there was none; empty if labels are known only
    /// afterwards.
    /// </summary>
    public ReadOnlyMemory<double> Last { get; init; }

    /// <summary>
    /// [rows], how many of the first rows had their label when this row, and each one after it, was measured; empty if all before it had.
    /// </summary>
    internal ReadOnlyMemory<int> LabelledBefore { get; init; }

    /// <summary>Values of one row.</summary>
    internal int Width => Math.Max(1, Labels.Count);

    /// <summary>The values of some rows, in the order given.</summary>
    internal MeasuredLabels Of(IReadOnlyList<int> rows) =>
        this with
        {
            Values = Of(Values, rows),
            Last = Last.IsEmpty ? Last : Of(Last, rows),
            LabelledBefore = default,
        };

    private double[] Of(ReadOnlyMemory<double> all, IReadOnlyList<int> rows)
    {
        var values = new double[checked(rows.Count * Width)];
        for (var i = 0; i < rows.Count; i++)
        {
            all.Span.Slice(rows[i] * Width, Width).CopyTo(values.AsSpan(i * Width));
        }

        return values;
    }
}
