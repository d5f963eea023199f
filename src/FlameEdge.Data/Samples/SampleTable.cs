using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Samples;

/// <summary>The selected samples of arrays, pictures or recordings, with the source's own classes or those of a job.</summary>
internal sealed class SampleTable : RowTable
{
    private readonly SourceSpec _source;
    private readonly int[] _rows;

    // The order of a recording's values; null for arrays and pictures.
    private readonly WindowValues? _window;

    private SampleTable(SourceSpec source, SampleSet samples, int[] rows, WindowValues? window)
    {
        _source = source;
        _rows = rows;
        _window = window;
        Samples = samples;
    }

    /// <summary>All samples of the source.</summary>
    public SampleSet Samples { get; }

    /// <inheritdoc/>
    public override bool IsCompact => Samples.IsCompact && _window?.Places.Contains(-1) != true;

    /// <summary>Selects the source's rows.</summary>
    /// <exception cref="DatasetException">No row is selected.</exception>
    public static SampleTable Of(SourceSpec source, SampleSet samples)
    {
        var rows = RowSelection.Indices(source.Paths[0], samples.Labels.Classes.Length, source.Rows);
        return Make(source, samples, rows, (samples as Recordings)?.Values, places: null, source.Scale * samples.Unit);
    }

    /// <inheritdoc/>
    public override void Read(int row, Span<double> features)
    {
        if (_window is not null && Samples is Recordings recordings)
        {
            _window.Read(recordings.ValuesOf(_rows[row]), Scale, features);
            return;
        }

        Samples.Read(_rows[row], Scale, features);
    }

    /// <inheritdoc/>
    public override ExactMoments[]? MomentsOf(ReadOnlySpan<int> rows) => Samples.MomentsOf(rows.ToArray().Select(row => _rows[row]), Scale);

    /// <inheritdoc/>
    public override string FeatureName(int feature) => _window?.NameOf(feature) ?? $"value {feature}";

    /// <inheritdoc/>
    public override string Place(int row) => Samples.Place(_rows[row]);

    /// <inheritdoc/>
    public override long? RecordingOf(int row) => _source.Rules.HoldsOutWholeFiles ? Samples.RecordingOf(_rows[row]) : null;

    /// <inheritdoc/>
    public override bool IsForScoring(int row) => _source.Rules.HoldsOutWholeFiles && Samples.FileOf(_rows[row])?.IsForScoring == true;

    /// <inheritdoc/>
    public override float[]? SketchOf(int row) => Samples.SketchOf(_rows[row]);

    /// <inheritdoc/>
    public override int[] Apart(int[] learned, Func<IEnumerable<int>> held) =>
        _window is not null && Samples is Recordings recordings
            ? _window.Apart(learned, held, row => recordings.StartOf(_rows[row]))
            : learned;

    /// <inheritdoc/>
    public override DataReport Report(int[] rows)
    {
        var labels = Samples.Labels;
        var counts = rows.CountBy(row => Labels[row]).ToDictionary();
        var present = labels.Classes.ToHashSet();
        var report = new DataReport
        {
            Source = Path.GetFileName(Path.TrimEndingDirectorySeparator(Name)),
            Format = _source.Format,
            Rows = rows.Length,
            Label = labels.Source,
            Labels = labels.Kind,
            Classes = labels.Values is not null
                ? []
                : [.. present.Order().Select(label => new ReportedClass(labels.Names[label], counts.GetValueOrDefault(label)))],
            NamedClasses =
                _source.ClassNames.Count > 0 ? [.. _source.ClassNames.Select(ComposedText.Of).Distinct(StringComparer.Ordinal)] : null,
            ClassCount = _source.Classes,
            Measured = labels.Values is null ? null : [.. labels.Names.Select((_, label) => Described(label, rows))],
            Scale = Scale,
            SampleRules = Samples.FileOf(0) is null ? SampleRules.Former : SampleRules.Current,
            IsTexture = Samples is Textures,
            Bits = _source.Bits,
            Concerns = Samples.Concerns,
            Warnings = [.. Samples.Warnings.Select(static warning => warning.Whole)],
            WarningsForOthers = [.. Samples.Warnings.Select(static warning => warning.ForOthers)],
        };
        return _window is not null && Samples is Recordings recordings
            ? report with
            {
                Columns = _window.Features,
                Window = _window.Described(recordings.Columns, recordings.RateHz),
            }
            : report with
            {
                Shape = (Samples as Textures)?.PictureShape ?? SampleShape,
            };
    }

    /// <inheritdoc/>
    public override RowTable By(DataDescription description)
    {
        var window = Samples is Recordings recordings ? recordings.By(Name, description) : null;
        if (window is null && !SampleShape.Where(IsAxis).SequenceEqual(description.SampleShape.Where(IsAxis)) && !IsFlatLike(description))
        {
            throw SourceFile.Fault(
                Name,
                $"its samples are {string.Join(" x ", SampleShape):shown}, "
                    + $"but the job's are {string.Join(" x ", description.SampleShape):shown}; "
                    + $"use files of the same shape"
            );
        }

        var labels = Samples.Labels;
        var hasClasses = labels is { AreGiven: true, Values: null } && !description.PredictsInput;
        return Make(
            _source,
            Samples,
            _rows,
            window,
            hasClasses ? ClassPlaces.Of(labels.Kind, labels.Names, description) : null,
            description.Scale
        );

        static bool IsAxis(int size) => size != 1;
    }

    private static SampleTable Make(SourceSpec source, SampleSet samples, int[] rows, WindowValues? window, int[]? places, double scale)
    {
        var labels = samples.Labels;
        var width = labels.Names.Length;
        return new(source, samples, rows, window)
        {
            Name = source.Paths[0],
            SampleShape = window?.Shape ?? samples.Shape,
            ValuesPerScale = window?.Width ?? samples.ValuesPerScale,
            Scale = scale,
            ClassCount = width,
            ClassNames = labels.Names,
            Labels = Array.ConvertAll(rows, row => places?[labels.Classes[row]] ?? labels.Classes[row]),
            Measured = labels.Values is { } values
                ? new MeasuredLabels(rows.SelectMany(row => values.Skip(row * width).Take(width)).ToArray(), [])
                : null,
        };
    }

    private bool IsFlatLike(DataDescription description) => SampleShape.Count == 1 && description.Width == FeatureCount;

    // The settings of the job's label apply to all values of its array.
    private DescribedLabel Described(int label, int[] rows)
    {
        var names = Samples.Labels.Names;
        var given =
            _source.Predicts == PredictionKind.Classes
                ? new()
                {
                    Column = "",
                    Mean = 0,
                    Deviation = 1,
                }
                : _source.Numbers.ElementAtOrDefault(0);
        var counter = new MomentsCounter();
        foreach (var row in given?.Mean is null ? rows : [])
        {
            counter.Add(Measured?.Values.Span[(row * names.Length) + label] ?? double.NaN);
        }

        return new()
        {
            Column = names[label],
            Unit = given?.Unit,
            Mean = given?.Mean,
            Deviation = given?.Deviation,
            IsClass = _source.Predicts == PredictionKind.Classes,
            Moments = given?.Mean is null ? counter.ToMoments() : null,
        };
    }
}
