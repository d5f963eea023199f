using System.Buffers;
using System.Globalization;
using System.IO.Compression;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Data.Samples;

/// <summary>The samples of an npz file: one array with a sample in each row, and another with their labels.</summary>
internal sealed class Arrays(string path, NpyArray samples) : SampleSet
{
    private const string Ending = ".npy";

    // Rows of fewer values have near neighbours by chance.
    private const int SmallestSketched = 64;

    /// <inheritdoc/>
    public override bool IsCompact => samples.Header is { Kind: not 'f', ItemBytes: <= 2 };

    /// <inheritdoc/>
    public override IReadOnlyList<string> CellNames => ["row"];

    /// <summary>Reads the arrays <c>x</c> and <c>y</c>, or those that the source names.</summary>
    /// <exception cref="DatasetException">The file is damaged or beyond a limit, or its arrays do not fit the source.</exception>
    public static Arrays Read(SourceSpec source, SampleUse use) => SourceFile.Guarded(source.Paths[0], () =>
        {
            using var file = source.Folder.Open(source.Paths[0]);
            return Read(source, file, use);
        });

    /// <inheritdoc cref="Read(SourceSpec, SampleUse)"/>
    public static Arrays Read(SourceSpec source, Stream file, SampleUse use)
    {
        var path = source.Paths[0];
        using var archive = Guarded(path, null, () => new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true));
        var entries = Guarded(path, null, () =>
            archive.Entries.Where(static entry => entry.FullName.EndsWith(Ending, StringComparison.Ordinal)).ToList()
        );
        var given = source.Features is [var named, ..] ? named.Column : null;
        var found = Find(entries, given, "x", "arr_0") ?? (use == SampleUse.Predicted ? Fitting(path, entries, source) : null);
        var guess = found is null && given is null ? ArrayNames.Guess(ShapesOf(path, entries), source.Label, use) : null;
        var x = Load(found ?? entries.Find(entry => NameOf(entry) == guess?.Samples) ?? throw Absent("features", given ?? "x"));
        if (x.IsText || x.Header.Shape is [] || x.Count == 0)
        {
            throw SourceFile.Fault(path, $"array '{x.Name:shown}' holds no samples; it needs numbers, with one sample in each row");
        }

        var rows = x.Header.Shape[0];
        var entry = use == SampleUse.Unlabelled ? null : Find(entries, guess?.Labels ?? source.Label, "y", "arr_1");
        var y = entry is null ? null : Load(entry);
        var hasLabels = use == SampleUse.Labelled || (y is { Header.Shape: [var count, ..] } && count == rows);
        return new(path, x)
        {
            Shape = ShapeOf(x.Header),
            Labels = hasLabels ? ArrayLabels.Of(source, y ?? throw Absent("label", source.Label ?? "y"), rows) : SampleLabels.None(rows),
            Bytes = (long)x.Header.Bytes + (sizeof(double) * (long)(y?.Count ?? 0)),
            Warnings =
                guess is null || entries.Count <= 2
                    ? []
                    : [$"{Path.GetFileName(path):shown}: only the arrays '{x.Name:shown}' and '{y?.Name:shown}' are used."],
        };

        NpyArray Load(ZipArchiveEntry found) => Guarded(path, NameOf(found), () => NpyArray.Read(path, NameOf(found), found, file.Length));

        DatasetException Absent(string key, string name) =>
            SourceFile.Fault(
                path,
                $"it has no array '{name:shown}', but [{string.Join(", ", entries.Take(8).Select(one => Excerpt.Of(NameOf(one)))):shown}]; "
                    + $"name one of them under '{key:shown}', or without a job file with --set datasets.files.{key:shown}=NAME"
            );
    }

    /// <inheritdoc/>
    public override void Read(int sample, double scale, Span<double> values) => samples.Read(sample * values.Length, scale, values);

    /// <inheritdoc/>
    public override float[]? SketchOf(int sample)
    {
        var count = Shape.Aggregate(1, static (product, size) => product * size);
        if (count < SmallestSketched)
        {
            return null;
        }

        var values = ArrayPool<double>.Shared.Rent(count);
        Read(sample, 1, values.AsSpan(0, count));
        var sketch = NearCopies.SketchOf<double>(values.AsSpan(0, count), height: 1, count);
        ArrayPool<double>.Shared.Return(values);
        return sketch;
    }

    /// <inheritdoc/>
    public override IReadOnlyList<string> CellsOf(int sample) => [sample.ToString(CultureInfo.InvariantCulture)];

    /// <inheritdoc/>
    public override string Place(int sample) => $"{path}, row {sample} of '{samples.Name}'";

    // Grey pictures get their channel, as those of IDX files do.
    private static int[] ShapeOf(NpyHeader header) =>
        header switch
        {
            { Shape: [_] } => [1],
            { Shape: [_, var height, var width], Kind: 'u', ItemBytes: 1 } => [1, height, width],
            _ => [.. header.Shape.Skip(1)],
        };

    private static string NameOf(ZipArchiveEntry entry) => entry.FullName[..^Ending.Length];

    // numpy.savez(file, x, y) gives its arrays numbers for names.
    private static ZipArchiveEntry? Find(List<ZipArchiveEntry> entries, string? given, string usual, string numbered) =>
        entries.Find(entry => NameOf(entry) == (given ?? usual))
        ?? entries.Find(entry =>
            given is null && (NameOf(entry) == numbered || NameOf(entry).Equals(usual, StringComparison.OrdinalIgnoreCase))
        );

    // A file to predict may name its arrays in any way, if only one has samples of the model's size.
    private static ZipArchiveEntry? Fitting(string path, List<ZipArchiveEntry> entries, SourceSpec source)
    {
        var size = source.ModelSample?.Aggregate(1.0, static (product, size) => product * size);
        var shapes = ShapesOf(path, entries);
        return
            entries.FindAll(entry => shapes[NameOf(entry)].Skip(1).Aggregate(1.0, static (product, size) => product * size) == size)
                is [var only]
            ? only
            : null;
    }

    private static Dictionary<string, IReadOnlyList<int>> ShapesOf(string path, List<ZipArchiveEntry> entries) =>
        entries
            .DistinctBy(NameOf, StringComparer.Ordinal)
            .ToDictionary(NameOf, entry => Guarded<IReadOnlyList<int>>(path, NameOf(entry), () =>
                    {
                        using var stream = entry.Open();
                        return NpyHeader.Read(stream).Shape;
                    }), StringComparer.Ordinal);

    private static T Guarded<T>(string path, string? array, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is InvalidDataException or EndOfStreamException or ArgumentOutOfRangeException)
        {
            var why = error is InvalidDataException ? error.Message.TrimEnd('.') : "it is cut off";
            throw array is null
                ? SourceFile.Fault(path, "it is no npz file, or it is damaged; save it again with numpy.savez", error)
                : SourceFile.Fault(path, $"array '{array:shown}' cannot be read: {why:shown}", error);
        }
    }
}
