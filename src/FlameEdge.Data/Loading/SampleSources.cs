using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Loading;

/// <summary>Opens arrays, pictures and recordings. A source is decoded once while the cache or any dataset holds it. Thread-safe.</summary>
internal static class SampleSources
{
    /// <summary>A cache key for a path of a source, which changes with its files.</summary>
    public static string Stamp(SourceSpec source, string path) =>
        source.Format == SampleFormats.Arrays
            ? SourceFile.Stamp(source.Folder, path)
            : ClassFolder.Of(source.Folder, [path], source.Format).Stamp;

    /// <summary>Opens a source of one of the <see cref="SampleFormats"/>.</summary>
    /// <exception cref="DatasetException">The source is missing, broken or does not match its settings.</exception>
    public static SampleTable Open(SourceSpec source, SharedCache cache, SampleUse? given = null)
    {
        var readsAll = source.Format == SampleFormats.Arrays || (!source.Rules.SkipsUnusualFiles && !source.IsTexture);
        var unlabelled = readsAll ? SampleUse.Unlabelled : SampleUse.Usual;
        var use = given ?? (source.Predicts == PredictionKind.Input ? unlabelled : SampleUse.Labelled);
        Check(source);
        var (key, read) = source.Format == SampleFormats.Arrays ? OfArrays(source, use) : OfFolder(source, cache, use);
        var samples = cache.GetShared($"{source.Format} {use} {key}", read, static samples => samples.Bytes);
        ReadingBudget.Current.Hold(source.Paths[0], "samples", samples.Bytes);
        return SampleTable.Of(source, samples is Arrays ? ChannelsFirst.For(samples, source.ModelSample) : samples);
    }

    /// <summary>The source as a job reads it: with the size that all gateways have agreed on, and by the rules of its start.</summary>
    public static SourceSpec ReadBy(SourceSpec source, DataDescription? description)
    {
        if (description?.Format is null || !source.HasSamples)
        {
            return source;
        }

        var rules = ReadingRules.Of(description);
        return source with
        {
            ModelSample = description.Shape,
            Size = [],
            Rules = rules,
            HasFormerFolders = !rules.HoldsOutWholeFiles && description.Classes.Any(FolderLevels.IsFormerClass),
        };
    }

    private static (string Key, Func<SampleSet> Read) OfArrays(SourceSpec source, SampleUse use) =>
        (SourceKey.Of(source with { Rows = new(), Scale = 1 }), () => Arrays.Read(source, use));

    private static (string Key, Func<SampleSet> Read) OfFolder(SourceSpec source, SharedCache cache, SampleUse use)
    {
        var folder = ClassFolder.Of(source.Folder, source.Paths, source.Format, source.HasFormerFolders);
        if (source.Window is { } window)
        {
            var names = string.Join('\n', source.Features.Select(static feature => feature.Column));
            return ($"{folder.Stamp} {window.Key} {names}", () => Recordings.Read(source, window, folder, use));
        }

        var given = PictureShape.Given(source);
        var shape = cache.Get(
            $"shape {use} {folder.Stamp} {string.Join(' ', given)}",
            () => PictureShape.Completed(given, Pictures.ShapesIn(source.Folder, folder, use)),
            static shape => sizeof(int) * shape.Length
        );
        var form = new PictureForm(shape, source.Bits, source.Rules);
        var staysInFiles = folder.Files.Count * form.Bytes > source.MaxPixelBytes;
        return ($"{folder.Stamp} {form.Key} {source.IsTexture} {staysInFiles}", () => source.IsTexture
                ? Textures.Read(source.Folder, folder, form, use)
            : staysInFiles ? Pictures.InFiles(source.Folder, folder, form, use)
            : Pictures.Read(source.Folder, folder, form, use));
    }

    private static void Check(SourceSpec source)
    {
        var isArrays = source.Format == SampleFormats.Arrays;
        var isSound = source.Format == SampleFormats.Sound;
        RowSelection.RequireNoColumns(
            source with
            {
                Features = [],
                Label = isArrays ? null : source.Label,
                Window = isSound ? null : source.Window,
            }
        );
        var fault = source switch
        {
            { Paths: [] } or { LabelsPath: not null } => "needs a 'path', and no 'labelsPath'",
            _ when isArrays && (source.Paths.Count > 1 || source.Features.Count > 1 || source.Labels.Count > 1) =>
                "takes one file, with one array under 'features' and one under 'label'",
            { Format: SampleFormats.Pictures, Features.Count: > 0, IsTexture: false } =>
                "has no columns; remove 'features', or write features: texture",
            { PredictsNumbers: true } when !isArrays => "has one class for each file; remove 'predict', or write predict: input",
            { Ahead: not null } or { Lags.Count: > 0 } => "has no times; remove 'ahead' and 'lags'",
            { Window: null } when isSound => "needs a window, such as window: { samples: 1024 }",
            { Window.Problem: var (key, wanted) } => $"has a wrong window: {key} must be {wanted}",
            _ => null,
        };
        if (fault is not null)
        {
            throw new DatasetException($"a source of format {source.Format} {fault}");
        }
    }
}
