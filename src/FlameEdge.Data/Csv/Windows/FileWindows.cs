using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>
/// The windows of one file. As in telemetry, a window covers one unbroken stretch. A remainder shorter than a window is dropped.
/// </summary>
/// <remarks>Immutable. A place is an index into the rows that were given.</remarks>
internal sealed class FileWindows
{
    private readonly int[]? _rows;
    private readonly int _count;
    private readonly int _samples;

    // The places, with those of one series next to each other; null if there is one series.
    private readonly int[]? _order;

    // The start of each window, as an index into the order above.
    private readonly List<int> _starts = [];

    /// <summary>Cuts rows into windows.</summary>
    /// <param name="rows">The file's rows to use, in ascending order; null for all.</param>
    /// <param name="window">Length and step.</param>
    /// <param name="series">The column that distinguishes several signals, whose rows may be mixed; null for one signal.</param>
    /// <param name="follows">True if the row at the second place continues the one at the first.</param>
    public FileWindows(CsvTable table, int[]? rows, WindowSpec window, TextColumn? series, Func<int, int, bool> follows)
    {
        Table = table;
        _rows = rows;
        _count = rows?.Length ?? table.Count;
        _samples = window.Samples;
        _order = series is null ? null : [.. ChosenRows.All(_count).OrderBy(place => series.Code(rows?[place] ?? place))];
        var first = 0;
        for (var next = 1; next <= _count; next++)
        {
            if (next == _count || series?.Code(RowAt(next - 1)) != series?.Code(RowAt(next)) || !follows(Place(next - 1), Place(next)))
            {
                AddStretch(first, next, window.Step ?? _samples);
                first = next;
            }
        }
    }

    public CsvTable Table { get; }

    /// <summary>Number of windows.</summary>
    public int Count => _starts.Count;

    /// <summary>The most rows that follow each other without a break.</summary>
    public int LongestStretch { get; private set; }

    /// <summary>The approximate memory in bytes, without the file's table.</summary>
    public long Bytes => sizeof(int) * ((long)(_rows?.Length ?? 0) + (_order?.Length ?? 0) + _starts.Capacity);

    /// <summary>A line with the number of rows that are in no window; null if there are none.</summary>
    public DataText? Warning => WarningOf(Table.Name, LeftRows, _count, _samples);

    private int LeftRows { get; set; }

    /// <inheritdoc cref="Warning"/>
    public static DataText? WarningOf(string name, int left, int rows, int samples) =>
        left == 0 ? null : (DataText)$"{name:shown}: {left} of {rows} rows give no window; one needs {samples} rows without a break.";

    /// <summary>The error of files without a single window.</summary>
    public static DatasetException None(string name, int samples, int longest, string remedy) =>
        SourceFile.Fault(
            name,
            $"no window is left: one needs {samples} rows without a break, and the longest stretch has {longest}. "
                + $"A new class, file or part starts a new window. {remedy:shown}"
        );

    /// <summary>The start of a window. Two windows share rows if their starts are less than a window apart.</summary>
    public int StartOf(int window) => _starts[window];

    /// <summary>The place of a window's last row.</summary>
    public int LastPlaceOf(int window) => Place(_starts[window] + _samples - 1);

    /// <summary>The values that a column has in a window; all NaN for a column that the file lacks.</summary>
    public double[] SamplesOf(int window, NumberValues? column)
    {
        var samples = new double[_samples];
        Read(window, column, samples);
        return samples;
    }

    /// <summary>Writes a window's values: all features of the first column, then of the next.</summary>
    public void Write(int window, IReadOnlyList<NumberValues?> columns, WindowRecipe recipe, Span<float> values)
    {
        var samples = new double[_samples];
        for (var column = 0; column < columns.Count; column++)
        {
            Read(window, columns[column], samples);
            recipe.Write(samples, values.Slice(column * recipe.Count, recipe.Count));
        }
    }

    private void Read(int window, NumberValues? column, Span<double> samples)
    {
        if (column is null)
        {
            samples.Fill(double.NaN);
        }
        else
        {
            var rows = new int[_samples];
            for (var at = 0; at < rows.Length; at++)
            {
                rows[at] = RowAt(_starts[window] + at);
            }

            column.Read(rows, samples, stride: 1);
        }
    }

    private int Place(int ordered) => _order?[ordered] ?? ordered;

    private int RowAt(int ordered) => _rows?[Place(ordered)] ?? Place(ordered);

    private void AddStretch(int first, int end, int step)
    {
        var covered = first;
        for (var start = first; start + _samples <= end; start += step)
        {
            _starts.Add(start);
            covered = start + _samples;
        }

        LeftRows += end - covered;
        LongestStretch = Math.Max(LongestStretch, end - first);
    }
}
