using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>The windows of a file that a model is applied to, in the order of their last rows. They are cut while it is read.</summary>
internal sealed class MeasuredWindows
{
    private const int PartRows = 1 << 11;

    private readonly CsvTable _table;
    private readonly ModelWindow _model;
    private readonly DataDescription _description;
    private readonly string? _series;
    private readonly string[] _numbers;

    /// <summary>Counts the windows of a file, which are those that a job cuts.</summary>
    /// <param name="model">The windows that the model takes.</param>
    /// <param name="description">The data that the model was learned from.</param>
    /// <exception cref="DatasetException">The file has rows, but no window.</exception>
    public MeasuredWindows(CsvTable table, ModelWindow model, DataDescription description)
    {
        _table = table;
        _model = model;
        _description = description;
        _series = description.Series is [var column, ..] && table.Texts(column) is not null ? column : null;
        _numbers = [.. table.NumericColumns.Select(static one => one.Name)];
        var covered = 0;
        var longest = 0;
        foreach (var (_, _, _, signal) in Cut([], signal => longest = Math.Max(longest, signal.Stretch)))
        {
            Count++;
            covered += signal.Stretch == model.Window.Samples ? model.Window.Samples : Step;
        }

        Warning = FileWindows.WarningOf(table.Name, table.Count - covered, table.Count, model.Window.Samples);
        if (Count == 0 && table.Count > 0)
        {
            throw FileWindows.None(table.Path, model.Window.Samples, longest, "Give a longer recording");
        }
    }

    /// <summary>Number of windows.</summary>
    public int Count { get; }

    /// <inheritdoc cref="FileWindows.Warning"/>
    public DataText? Warning { get; }

    /// <summary>The measured labels, without their values; null if the file lacks one of them.</summary>
    public MeasuredLabels? Measured =>
        _description.Measured is { } labels && labels.All(label => PlaceOf(label.Column) >= 0)
            ? new(default, []) { Labels = [.. labels.Select(static label => label.Scaled)] }
            : null;

    private int Step => _model.Window.Step ?? _model.Window.Samples;

    /// <summary>The windows in parts of this length.</summary>
    /// <exception cref="DatasetException">The file cannot be read any more.</exception>
    public IEnumerable<IMeasuredRows> Parts(IMeasuredRows file, int windows) =>
        Windows().Chunk(windows).Select(some => new WindowsPart(file, some, PlaceOf));

    private int PlaceOf(string column) => Array.IndexOf(_numbers, _table.Numbers(column)?.Name);

    private IEnumerable<CutWindow> Windows()
    {
        int[] columns = [.. _model.Columns.Select(PlaceOf)];
        int[] labels = [.. Measured?.Labels.Select(label => PlaceOf(label.Column)) ?? []];
        double[] missing = [.. Enumerable.Repeat(double.NaN, _model.Window.Samples)];
        var values = new float[columns.Length * _model.Recipe.Count];
        var next = 0;
        using var reader = _table.OpenCells();
        foreach (var (row, line, label, signal) in Cut(_numbers, onRow: null))
        {
            foreach (var (at, column) in columns.Index())
            {
                _model.Recipe.Write(
                    column < 0 ? missing : signal.SamplesOf(column),
                    values.AsSpan(at * _model.Recipe.Count, _model.Recipe.Count)
                );
            }

            if (reader.Read(skipped: row - next) is not { } cells)
            {
                yield break;
            }

            next = row + 1;
            yield return new(
                Array.ConvertAll(_model.Places, input => values[input]),
                Array.ConvertAll(labels, column => WindowRecipe.MeanOf(signal.SamplesOf(column))),
                label,
                [.. _numbers.Select((_, column) => signal.SamplesOf(column)[^1])],
                cells,
                $"{_table.Path}:{line}"
            );
        }
    }

    // The last row of each window, with its line and its class. The signal has the window's samples of these columns until the next.
    private IEnumerable<(int Row, int Line, int Label, SignalCut Signal)> Cut(string[] numbers, Action<SignalCut>? onRow)
    {
        var samples = _model.Window.Samples;
        var rowsLeft = _series is null ? [_table.Count] : _table.Texts(_series)!.Counts(); // The constructor has found the column.
        var signals = new SignalCut?[rowsLeft.Length];
        var values = new double[numbers.Length];
        var start = 0;
        string[] bands = _description is { Bands: not null, Label: { } banded } ? [banded] : [];
        foreach (var part in _table.Parts(PartRows, all => all with { Numbers = [.. numbers, .. bands] }))
        {
            var columns = Array.ConvertAll(numbers, name => part.Numbers(name)!.Values); // Each part has the columns that were asked for.
            var series = _series is null ? null : part.Texts(_series);
            var texts = _description.Label is null ? null : part.Texts(_description.Label);
            var classes = FileLabels.Of(part, _description)?.Classes;
            for (var row = 0; row < part.Count; row++)
            {
                for (var column = 0; column < columns.Length; column++)
                {
                    values[column] = columns[column][row];
                }

                // A file may have thousands of signals, so one holds samples only until its end, and none if it is too short.
                var own = series?.Code(row) ?? 0;
                var signal = signals[own] ??= new(samples, Step, rowsLeft[own] < samples ? 0 : numbers.Length);
                signals[own] = --rowsLeft[own] > 0 ? signal : null;

                // Each unknown class has a number of its own.
                var label = classes?[row] ?? -1;
                var ends = signal.Add(label >= 0 ? label : -1 - (texts?.Code(row) ?? 0), values);
                onRow?.Invoke(signal);
                if (ends)
                {
                    yield return (start + row, part.LineOf(row), label, signal);
                }
            }

            start += part.Count;
        }
    }
}
