using FlameEdge.Data;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>The collected rows of pictures or clips, as a job would find them in folders.</summary>
/// <param name="rows">Each has the values of the dataset's <see cref="MediaForm"/>, and then the number of its recording.</param>
/// <param name="form">The part of the report that describes the values.</param>
/// <param name="window">The order of a clip's features; null for pictures.</param>
internal sealed class MediaTable(Dataset rows, DataReport form, WindowValues? window) : RowTable
{
    /// <summary>Joins rows to the dataset that <see cref="Of"/> reads. Of clips, it has only those of the commonest rate.</summary>
    /// <param name="warn">Receives a text if rows are left out.</param>
    public static Dataset Join(TelemetrySettings settings, IReadOnlyList<TelemetryRow> all, int classes, Action<string> warn)
    {
        var rates = all.ToLookup(row => settings.Media is ClipRows ? row.Features[^1] : 0);
        List<TelemetryRow> used = [.. rates.MaxBy(static rate => rate.Count()) ?? Enumerable.Empty<TelemetryRow>()];
        if (rates.Count > 1)
        {
            warn(
                $"{all.Count - used.Count} of {all.Count} rows are of clips with another rate than {used[0].Features[^1]} Hz, "
                    + "and jobs leave them out; record all at one rate"
            );
        }

        var numbers = used.Select(static row => row.Recording ?? 0).Distinct().Index().ToDictionary(one => one.Item, one => one.Index);
        float[] values = [.. used.SelectMany(row => row.Features.Append(numbers[row.Recording ?? 0]))];
        return new(settings.Name, [WindowFeatures.CountOf(settings) + 1], classes, values, used.Select(static row => row.Label).ToArray());
    }

    /// <summary>The table of at least one row.</summary>
    public static MediaTable Of(TelemetrySettings settings, Dataset rows)
    {
        var report = new DataReport
        {
            Source = $"telemetry '{settings.Name}'",
            Format = settings.Format,
            Labels = LabelKind.Names,
            NamedClasses = [.. settings.Classes.Select(ComposedText.Of)],
            SampleRules = SampleRules.Current,
            Concerns = new(),
        };
        var (form, window) = settings.Media is ClipRows clips ? OfClips(report, clips, rows) : (OfPictures(report, settings, rows), null);
        return Make(rows, form, window, rows.Labels.ToArray());
    }

    /// <inheritdoc/>
    public override void Read(int row, Span<double> features)
    {
        var values = ValuesOf(rows, row);
        if (window is null)
        {
            System.Numerics.Tensors.TensorPrimitives.ConvertChecked(values[..Texture.Count], features);
            return;
        }

        window.Read(values, scale: 1, features);
    }

    /// <inheritdoc/>
    public override long? RecordingOf(int row) => window is null ? null : (long)ValuesOf(rows, row)[^1];

    /// <inheritdoc/>
    /// <remarks>No pixel is kept, so the texture stands for the picture. Its features differ in size by powers of ten.</remarks>
    public override float[]? SketchOf(int row) =>
        window is null ? Array.ConvertAll(ValuesOf(rows, row)[..Texture.Count].ToArray(), MathF.Asinh) : null;

    /// <inheritdoc/>
    public override DataReport Report(int[] chosen)
    {
        var counts = chosen.CountBy(row => Labels[row]).ToDictionary();
        return form with
        {
            Rows = chosen.Length,
            Classes = [.. Labels.Distinct().Order().Select(label => new ReportedClass(ClassNames[label], counts.GetValueOrDefault(label)))],
        };
    }

    /// <inheritdoc/>
    public override RowTable By(DataDescription description)
    {
        if (description.Format != form.Format || description.IsTexture != form.IsTexture || description.Scale != 1)
        {
            throw SourceFile.Fault(Name, $"the job learns from other rows; write 'format: {form.Format:shown}' in all its datasets");
        }

        if (description.Window?.RateHz is { } rate && rate != form.Window?.RateHz)
        {
            throw SourceFile.Fault(Name, $"the job learns from {rate:shown} samples a second; record at that rate");
        }

        var places = ClassPlaces.Of(LabelKind.Names, ClassNames, description);
        var labels = description.PredictsInput ? Labels : Array.ConvertAll(Labels, label => places[label]);
        return Make(rows, form, window?.By(Name, description), labels);
    }

    private static MediaTable Make(Dataset rows, DataReport form, WindowValues? window, int[] labels) =>
        new(rows, form, window)
        {
            Name = form.Source,
            SampleShape = window?.Shape ?? [Texture.Count],
            ClassCount = rows.ClassCount,
            ClassNames = form.NamedClasses ?? [],
            Labels = labels,
        };

    private static DataReport OfPictures(DataReport report, TelemetrySettings settings, Dataset rows)
    {
        var shapes = Enumerable.Range(0, rows.Count).Select(row => PictureRows.ShapeOf(ValuesOf(rows, row))).ToList();
        var (height, width) = shapes.CountBy(static shape => (shape.Height, shape.Width)).MaxBy(static size => size.Value).Key;
        return report with
        {
            IsTexture = true,
            Shape = [shapes.Max(static shape => shape.Channels), height, width],
            KeepsProportions = settings.Size is null,
            Bits = settings.Bits,
        };
    }

    // The channels that a clip lacks are the last ones.
    private static (DataReport Form, WindowValues? Window) OfClips(DataReport report, ClipRows clips, Dataset rows)
    {
        var each = WindowRecipe.Of(clips.Window).Count;
        string[] channels =
        [
            .. clips.Channels.TakeWhile(
                (_, channel) => Enumerable.Range(0, rows.Count).Any(row => !float.IsNaN(ValuesOf(rows, row)[channel * each]))
            ),
        ];
        var window = WindowValues.Of(clips.Window, channels);
        return (report with { Columns = window.Features, Window = window.Described(channels, ValuesOf(rows, 0)[^2]) }, window);
    }

    private static ReadOnlySpan<float> ValuesOf(Dataset rows, int row) =>
        rows.Features.Span.Slice(row * rows.FeatureCount, rows.FeatureCount);
}
