using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>The windows of a source as its rows. A window has the class, the file and the part of its last row.</summary>
internal sealed class WindowTable : RowTable
{
    private readonly SourceWindows _windows;
    private readonly WindowValues _values;

    private WindowTable(SourceWindows windows, WindowValues values)
    {
        _windows = windows;
        _values = values;
    }

    private CsvRows Samples => _windows.Rows;

    private WindowSpec Window => _windows.Window;

    /// <summary>The table with the source's own classes and features.</summary>
    /// <param name="windows">The source's windows.</param>
    /// <param name="scale">Multiplies the features and not the samples, because a predictor knows only the features.</param>
    public static WindowTable Of(SourceWindows windows, double scale) => Make(windows, windows.Rows, OwnValues(windows), scale);

    /// <inheritdoc/>
    public override void Read(int row, Span<double> features) => _values.Read(_windows.ValuesOf(row), Scale, features);

    /// <inheritdoc/>
    public override string FeatureName(int feature) => _values.NameOf(feature);

    /// <inheritdoc/>
    public override string Place(int row) => Samples.Place(_windows.LastRows[row]);

    /// <inheritdoc/>
    public override int FileOf(int row) => Samples.FileOf(_windows.LastRows[row]);

    /// <inheritdoc/>
    public override int[] RowsWith(string column, string value)
    {
        var rows = Samples.RowsWith(column, value);
        return rows.Length == 0 ? [] : WindowsOf(row => Array.BinarySearch(rows, row) >= 0, $"part '{PlainText.Short(value)}'");
    }

    /// <inheritdoc/>
    public override int[] BlockOf(int blocks, int index)
    {
        var (start, length) = Partition.Span(Samples.Count, blocks, index);
        return WindowsOf(row => row >= start && row < start + length, $"part {index}");
    }

    /// <inheritdoc/>
    public override int[] Apart(int[] learned, Func<IEnumerable<int>> held) => _values.Apart(learned, held, row => _windows.Starts[row]);

    /// <inheritdoc/>
    public override DataReport Report(int[] rows)
    {
        var report = Samples.Report(Array.ConvertAll(rows, row => _windows.LastRows[row]));
        return report with
        {
            Columns = _values.Features,
            Window = _values.Described(_windows.Columns) with { FileRates = _windows.Rates },
            Series = _windows.SeriesColumn is { } series ? [series] : null,
            Measured = report
                .Measured?.Select((label, at) => label.Moments is null ? label : label with { Moments = LabelMoments(rows, at) })
                .ToArray(),
            Warnings = [.. report.Warnings, .. _windows.Warnings.Select(static warning => warning.Whole)],
            WarningsForOthers = [.. report.WarningsForOthers, .. _windows.Warnings.Select(static warning => warning.ForOthers)],
        };
    }

    /// <inheritdoc/>
    public override RowTable By(DataDescription description)
    {
        var values = OwnValues(_windows).By(Name, description);
        return Make(_windows, Samples.By(description with { Features = [] }), values, description.Scale);
    }

    private static WindowValues OwnValues(SourceWindows windows) => WindowValues.Of(windows.Window, windows.Columns);

    private static WindowTable Make(SourceWindows windows, RowTable labelled, WindowValues values, double scale) =>
        new(windows, values)
        {
            Name = labelled.Name,
            SampleShape = values.Shape,
            ValuesPerScale = values.Width,
            ClassCount = labelled.ClassCount,
            ClassNames = labelled.ClassNames,
            Labels = [.. windows.LastRows.Select(row => labelled.Labels[row])],
            Measured = labelled.Measured is { } measured ? new MeasuredLabels(windows.Means.ToArray(), measured.Limits) : null,
            Scale = scale,
        };

    private int[] WindowsOf(Predicate<int> isOfPart, string part) =>
        Array.FindAll(ChosenRows.All(Count), row => isOfPart(_windows.LastRows[row])) is { Length: > 0 } rows
            ? rows
            : throw SourceFile.Fault(Name, $"{part:shown} has no window of {Window.Samples} rows; lower 'window.samples'");

    private ExactMoments LabelMoments(int[] rows, int label)
    {
        var counter = new MomentsCounter();
        var labels = _windows.Means.Count / Count;
        foreach (var row in rows)
        {
            counter.Add(_windows.Means[(row * labels) + label]);
        }

        return counter.ToMoments();
    }
}
