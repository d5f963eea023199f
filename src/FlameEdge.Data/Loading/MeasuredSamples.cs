using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Data.Loading;

/// <summary>Arrays, pictures or recordings as input for a learned model. They are resized and cut as in the model's job.</summary>
internal sealed class MeasuredSamples : IMeasuredRows
{
    // A prediction reads each picture once. Only a small folder stays in memory, which saves a second decoding.
    private const long MaxPixelBytes = 16 << 20;

    private readonly SampleSet _samples;
    private readonly RowTable _table;

    private MeasuredSamples(SampleTable own, DataDescription description)
    {
        _samples = own.Samples;
        _table = own.By(description with { Scale = 1 });
        Measured =
            description.Measured is { } labels && _samples.Labels.Names.Length == labels.Count && _table.Measured is { } measured
                ? measured with
                {
                    Labels = description.ScoredLabels,
                }
                : null;
        HasClasses = _samples.Labels is { AreGiven: true, Values: null } && description is { Measured: null, PredictsInput: false };
    }

    /// <inheritdoc/>
    public string Name => _table.Name;

    /// <inheritdoc/>
    public int Count => _table.Count;

    /// <inheritdoc/>
    public MeasuredLabels? Measured { get; }

    /// <inheritdoc/>
    public IReadOnlyList<string> Columns => _samples.CellNames;

    /// <inheritdoc/>
    public char Separator => ',';

    /// <inheritdoc/>
    public char DecimalMark => '.';

    /// <inheritdoc/>
    public IReadOnlyList<string> Warnings => [.. _samples.Warnings.Select(static warning => warning.Whole)];

    private bool HasClasses { get; }

    /// <summary>True for a folder, and for a file whose ending is that of arrays, pictures or sound.</summary>
    public static bool AreIn(string path) =>
        Directory.Exists(path) || SampleFormats.OfFile(path) is not null || SampleFormats.OfUnread(path) is not null;

    /// <summary>Reads a table, an npz file, a picture, a recording, or a folder of pictures or recordings.</summary>
    /// <param name="given">A table's decimal mark and encoding; null for neither.</param>
    /// <exception cref="DatasetException">The path is missing or broken, or holds other data than the model takes.</exception>
    public static IMeasuredRows Read(string path, DataDescription description, CsvSpec? given = null) =>
        AreIn(path)
            ? new MeasuredSamples(
                SampleSources.Open(SourceOf(path, description), new SharedCache(0), UseFor(path, description)),
                description
            )
            : MeasuredFile.Read(path, description, given);

    /// <inheritdoc/>
    public MeasuredRows Rows(int first, int count)
    {
        var row = new double[_table.FeatureCount];
        var numbers = new float[checked(count * row.Length)];
        for (var at = 0; at < count; at++)
        {
            _table.Read(first + at, row);
            System.Numerics.Tensors.TensorPrimitives.ConvertTruncating<double, float>(row, numbers.AsSpan(at * row.Length, row.Length));
        }

        return new(count, numbers, []);
    }

    /// <inheritdoc/>
    public int LabelOf(int row) => HasClasses ? _table.Labels[row] : -1;

    /// <inheritdoc/>
    public double? NumberOf(int row, string column) =>
        column == "file" ? null : double.Parse(_samples.CellsOf(row)[^1], System.Globalization.CultureInfo.InvariantCulture);

    /// <inheritdoc/>
    public string Place(int row) => _table.Place(row);

    /// <inheritdoc/>
    public long? RecordingOf(int row) => _samples.RecordingOf(row);

    /// <inheritdoc/>
    public IEnumerable<IReadOnlyList<string>> Cells() => Enumerable.Range(0, Count).Select(_samples.CellsOf);

    /// <inheritdoc cref="SampleSet.FileOf"/>
    public ClassFile? FileOf(int row) => _samples.FileOf(row);

    private static SampleUse UseFor(string path, DataDescription description) =>
        description.PredictsInput && !Directory.Exists(path) ? SampleUse.Unlabelled : SampleUse.Predicted;

    private static SourceSpec SourceOf(string path, DataDescription description)
    {
        if (!Directory.Exists(path) && SampleFormats.OfUnread(path) is var (_, remedy))
        {
            throw SourceFile.Fault(path, $"{remedy:shown}");
        }

        var format = Directory.Exists(path)
            ? (description.Window is null ? SampleFormats.Pictures : SampleFormats.Sound)
            : SampleFormats.OfFile(path);
        var source = new SourceSpec
        {
            Format = format ?? string.Empty,
            Paths = [path],
            Folder = DataFolder.Everywhere,
            ModelSample = description.SampleShape,
            MaxPixelBytes = MaxPixelBytes,
            Bits = description.Bits,
            Rules = ReadingRules.Of(description),
        };
        return (format, description) switch
        {
            (SampleFormats.Arrays, _) => source with
            {
                Label =
                    description.Format != SampleFormats.Arrays ? null : description.Label ?? description.Measured?[0].Column.Split('[')[0],
                PredictsNumbers = description.Measured is not null,
            },
            (SampleFormats.Pictures, { Shape: [1 or 3, _, _] }) => source,
            (SampleFormats.Sound, { Window: { Columns: { } columns, Features: { } features } window }) => source with
            {
                Window = new()
                {
                    Samples = window.Samples,
                    Step = window.Step,
                    Features = features,
                },
                Features = [.. columns.Select(static column => new FeatureSpec { Column = column })],
            },
            _ => throw SourceFile.Fault(
                path,
                $"the model has not learned from {(format == SampleFormats.Sound ? "recordings" : "pictures"):shown}; "
                    + $"give it a file like those of its job"
            ),
        };
    }
}
