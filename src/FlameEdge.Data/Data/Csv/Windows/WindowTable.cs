using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Windows;

/// <summary>The windows of a source as its rows. A window has the class, the file and the part of its last row.</summary>
internal sealed class WindowTable : RowTable
{
    private readonly SourceWindows _windows;
    private readonly IReadOnlyList<DescribedFeature> _features;

    // The index of each feature among the values of a window; -1 for a feature that the files lack.
    private readonly int[] _places;

    private WindowTable(SourceWindows windows, IReadOnlyList<DescribedFeature> features, int[] places)
    {
        _windows = windows;
        _features = features;
        _places = places;
    }

    private CsvRows Samples => _windows.Rows;

    private WindowSpec Window => _windows.Window;

    /// <summary>The table with the source's own classes and features.</summary>
    /// <param name="windows">The source's windows.</param>
    /// <param name="scale">Multiplies the features and not the samples, because a predictor knows only the features.</param>
    public static WindowTable Of(SourceWindows windows, double scale)
    {
        var features = OwnFeatures(windows);
        return Make(windows, windows.Rows, features, ChosenRows.All(features.Length), scale);
    }

    /// <inheritdoc/>
    public override void Read(int row, Span<double> features)
    {
        var values = _windows.ValuesOf(row);
        for (var feature = 0; feature < _places.Length; feature++)
        {
            features[feature] = _places[feature] < 0 ? double.NaN : values[_places[feature]] * Scale;
        }
    }

    /// <inheritdoc/>
    public override string FeatureName(int feature) => $"the window's '{_features[feature].Column}'";

    /// <inheritdoc/>
    public override string Place(int row) => Samples.Place(_windows.LastRows[row]);

    /// <inheritdoc/>
    public override int FileOf(int row) => Samples.FileOf(_windows.LastRows[row]);

    /// <inheritdoc/>
    public override int[] RowsWith(string column, string value)
    {
        var rows = Samples.RowsWith(column, value);
        return rows.Length == 0 ? [] : WindowsOf(row => Array.BinarySearch(rows, row) >= 0, $"part '{FaultText.Short(value)}'");
    }

    /// <inheritdoc/>
    public override int[] BlockOf(int blocks, int index)
    {
        var (start, length) = Partition.Span(Samples.Count, blocks, index);
        return WindowsOf(row => row >= start && row < start + length, $"part {index}");
    }

    /// <inheritdoc/>
    public override int[] Apart(int[] learned, Func<IEnumerable<int>> held)
    {
        if ((Window.Step ?? Window.Samples) == Window.Samples)
        {
            return learned;
        }

        int[] starts = [.. held().Select(row => _windows.Starts[row]).Order()];
        return Array.FindAll(learned, row =>
        {
            var found = Array.BinarySearch(starts, _windows.Starts[row] - Window.Samples + 1);
            var next = found >= 0 ? found : ~found;
            return next == starts.Length || starts[next] - _windows.Starts[row] >= Window.Samples;
        });
    }

    /// <inheritdoc/>
    public override DataReport Report(int[] rows)
    {
        var report = Samples.Report(Array.ConvertAll(rows, row => _windows.LastRows[row]));
        var step = Window.Step ?? Window.Samples;
        return report with
        {
            Columns = _features,
            Window = new(Window.Samples)
            {
                Step = step,
                Columns = _windows.Columns,
                Features = Window.UsedFeatures,
            },
            Series = _windows.SeriesColumn is { } series ? [series] : null,
            Measured = report
                .Measured?.Select((label, at) => label.Moments is null ? label : label with { Moments = MomentsOf(rows, at) })
                .ToArray(),
            Warnings = [.. report.Warnings, .. _windows.Warnings.Select(static warning => warning.Whole)],
            WarningsForOthers = [.. report.WarningsForOthers, .. _windows.Warnings.Select(static warning => warning.ForOthers)],
        };
    }

    /// <inheritdoc/>
    public override RowTable By(DataDescription description)
    {
        if (description.Window?.Samples != Window.Samples)
        {
            var others = description.Window is { } window ? $"windows of {window.Samples}" : "no windows";
            throw SourceFile.Fault(
                Name,
                $"it has windows of {Window.Samples} samples, the job has {others:shown}; write the same 'window' for all datasets"
            );
        }

        var places = ColumnPlaces.Of(NamesOf(description.Features), NamesOf(OwnFeatures(_windows)));
        return Make(_windows, Samples.By(description with { Features = [] }), description.Features, places, description.Scale);
    }

    private static DescribedFeature[] OwnFeatures(SourceWindows windows) =>
        WindowMerge.FeaturesOf(windows.Columns, windows.Window.UsedFeatures);

    private static string[] NamesOf(IEnumerable<DescribedFeature> features) => [.. features.Select(static feature => feature.Column)];

    private static WindowTable Make(
        SourceWindows windows,
        RowTable labelled,
        IReadOnlyList<DescribedFeature> features,
        int[] places,
        double scale
    ) =>
        new(windows, features, places)
        {
            Name = labelled.Name,
            SampleShape = [features.Count],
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

    private ExactMoments MomentsOf(int[] rows, int label)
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
