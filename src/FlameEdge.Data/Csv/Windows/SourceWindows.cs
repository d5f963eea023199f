using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>
/// The windows of all files of a source, with their values. They are computed only once, because that costs more than reading the files.
/// </summary>
/// <remarks>Immutable; safe for many readers.</remarks>
internal sealed class SourceWindows
{
    private readonly SourceSpec _source;
    private readonly WindowRecipe _recipe;
    private readonly List<int> _lastRows = [];
    private readonly List<int> _starts = [];
    private readonly List<double> _means = [];
    private readonly List<DataText> _warnings = [];
    private readonly float[] _values;

    /// <summary>Cuts the rows into windows.</summary>
    /// <param name="rows">The samples.</param>
    /// <param name="cuts">The parts that no window may cross.</param>
    /// <exception cref="DatasetException">No window is left, or they are too large.</exception>
    public SourceWindows(SourceSpec source, WindowSpec window, CsvRows rows, SignalCuts cuts)
    {
        Check(source, window, rows);
        (_source, Window, Rows, _recipe) = (source, window, rows, WindowRecipe.Of(window));
        SeriesColumn = cuts.Column is { } column && rows.Tables.All(table => table.Has(column)) ? column : null;
        FileWindows[] files = [.. rows.Tables.Select((_, file) => cuts.Of(source, window, rows, file))];
        _values = Allocate(files);
        var recorded = rows.Tables.Select((table, file) => RecordedRate.Of(table, rows.Selected.SomeOf(file), SeriesColumn)?.Rate);
        Rates = SampleRate.Merge(recorded.OfType<SampleRate>());
        foreach (var (file, windows) in files.Index())
        {
            Add(windows, rows.Selected.StartOf(file));
        }

        if (_lastRows.Count == 0)
        {
            throw Array.Exists(files, static file => file.Count > 0)
                ? SourceFile.Fault(rows.Name, "no window is left: each lacks its label or all values; check 'label' and 'features'")
                : FileWindows.None(rows.Name, window.Samples, files.Max(static file => file.LongestStretch), "Lower 'window.samples'");
        }
    }

    /// <summary>Length, step and features.</summary>
    public WindowSpec Window { get; }

    /// <summary>The samples.</summary>
    public CsvRows Rows { get; }

    /// <summary>The column that distinguishes several signals in a file; null for none.</summary>
    public string? SeriesColumn { get; }

    /// <summary>The sample rates that the files' times show; null for none.</summary>
    public IReadOnlyList<SampleRate>? Rates { get; }

    /// <summary>The columns that are cut.</summary>
    public IReadOnlyList<string> Columns => field ??= [.. Rows.Features.Select(static feature => feature.Column)];

    /// <summary>[windows]: the index in <see cref="Rows"/> of each window's last row.</summary>
    public IReadOnlyList<int> LastRows => _lastRows;

    /// <summary>[windows]: the start of each. Two windows share rows if their starts are less than a window apart.</summary>
    public IReadOnlyList<int> Starts => _starts;

    /// <summary>[windows, labels]: the mean of each measured label; empty for plain classes.</summary>
    public IReadOnlyList<double> Means => _means;

    /// <summary>Warnings about rows that gave no window, one line each.</summary>
    public IReadOnlyList<DataText> Warnings => _warnings;

    /// <summary>The approximate memory in bytes, without the files' tables.</summary>
    public long Bytes => (sizeof(float) * _values.LongLength) + (_lastRows.Count * WindowBytes);

    private int Width => Columns.Count * _recipe.Count;

    private long WindowBytes => (2 * sizeof(int)) + (sizeof(double) * Labels.Count);

    private IReadOnlyList<string> Labels =>
        field ??= Rows.Measured is null ? [] : [.. _source.Numbers.Select(static label => label.Column)];

    /// <summary>The values of a window: all features of the first column, then of the next.</summary>
    public ReadOnlySpan<float> ValuesOf(int window) => _values.AsSpan(window * Width, Width);

    // A program can build a source that no job file would allow.
    private static void Check(SourceSpec source, WindowSpec window, CsvRows rows)
    {
        if (window.Problem is var (key, wanted))
        {
            throw new DatasetException($"window: {key} must be {wanted}");
        }

        if (source.Ahead is not null || source.Lags.Count > 0 || rows.Features.Any(static feature => feature.Kind != "value"))
        {
            throw new DatasetException("a window takes plain columns of numbers; remove 'ahead', 'lags' and features of other kinds");
        }
    }

    private static NumberValues?[] ValuesOf(CsvTable table, IEnumerable<string> columns) =>
        [.. columns.Select(column => table.Numbers(column)?.Values)];

    private float[] Allocate(FileWindows[] files)
    {
        WindowValues.RequireFit(Rows.Name, Window, Columns.Count);
        var count = files.Sum(static file => (long)file.Count);
        if (count * Width > Array.MaxLength)
        {
            throw SourceFile.Fault(Rows.Name, $"{count} windows of {Width} features are too many for one dataset; raise 'window.step'");
        }

        var budget = ReadingBudget.Current;
        var bytes = count * ((sizeof(float) * Width) + WindowBytes);
        budget.Hold(Rows.Name, "windows", bytes + files.Sum(static file => file.Bytes));
        budget.CollectBefore(bytes);
        return new float[count * Width];
    }

    private void Add(FileWindows file, int firstRow)
    {
        var columns = ValuesOf(file.Table, Columns);
        var labels = ValuesOf(file.Table, Labels);
        var first = _lastRows.Count;
        var budget = ReadingBudget.Current;
        budget.Spread(file.Count, (long)Window.Samples * columns.Length, window =>
            file.Write(window, columns, _recipe, _values.AsSpan((first + window) * Width, Width))
        );
        var empty = 0;
        for (var window = 0; window < file.Count; window++)
        {
            budget.ThrowIfStopped();
            var values = ValuesOf(first + window);
            double[] means = [.. labels.Select(label => WindowRecipe.MeanOf(file.SamplesOf(window, label)))];
            if (!values.ContainsAnyExcept(float.NaN) || Array.Exists(means, double.IsNaN))
            {
                empty++;
                continue;
            }

            values.CopyTo(_values.AsSpan(_lastRows.Count * Width, Width));
            _lastRows.Add(firstRow + file.LastPlaceOf(window));
            _starts.Add(firstRow + file.StartOf(window));
            _means.AddRange(means);
        }

        _warnings.AddRange(file.Warning is { } rest ? [rest] : []);
        if (empty > 0)
        {
            _warnings.Add($"{file.Table.Name:shown}: {empty} of {file.Count} windows are left out: they lack the label or all values.");
        }
    }
}
