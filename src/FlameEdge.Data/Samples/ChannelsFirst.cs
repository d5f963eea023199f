using System.Buffers;

namespace FlameEdge.Data.Samples;

/// <summary>Arrays of pictures [height, width, channels], read as [channels, height, width].</summary>
internal sealed class ChannelsFirst(SampleSet arrays) : SampleSet
{
    // A first axis of up to this size is more likely the channels.
    private const int MaxChannels = 4;

    /// <summary>The model's sample that asks for the channels first, in any size.</summary>
    public static IReadOnlyList<int> AnySize { get; } = [0, 0, 0];

    /// <inheritdoc/>
    public override bool IsCompact => arrays.IsCompact;

    /// <inheritdoc/>
    public override IReadOnlyList<string> CellNames => arrays.CellNames;

    /// <summary>Turns arrays with their channels last if the model takes them first. Others stay as they are.</summary>
    public static SampleSet For(SampleSet arrays, IReadOnlyList<int>? wanted) =>
        arrays.Shape is [> MaxChannels and var height, var width, (1 or 3) and var channels]
        && wanted is not null
        && (wanted.SequenceEqual(AnySize) || wanted.SequenceEqual([channels, height, width]))
            ? new ChannelsFirst(arrays)
            {
                Shape = [channels, height, width],
                Labels = arrays.Labels,
                Bytes = arrays.Bytes,
                Warnings = arrays.Warnings,
            }
            : arrays;

    /// <inheritdoc/>
    public override void Read(int sample, double scale, Span<double> values)
    {
        var stored = ArrayPool<double>.Shared.Rent(values.Length);
        arrays.Read(sample, scale, stored.AsSpan(0, values.Length));
        var (channels, pixels) = (Shape[0], Shape[1] * Shape[2]);
        for (var channel = 0; channel < channels; channel++)
        {
            for (var pixel = 0; pixel < pixels; pixel++)
            {
                values[(channel * pixels) + pixel] = stored[(pixel * channels) + channel];
            }
        }

        ArrayPool<double>.Shared.Return(stored);
    }

    /// <inheritdoc/>
    public override float[]? SketchOf(int sample) => arrays.SketchOf(sample);

    /// <inheritdoc/>
    public override IReadOnlyList<string> CellsOf(int sample) => arrays.CellsOf(sample);

    /// <inheritdoc/>
    public override string Place(int sample) => arrays.Place(sample);
}
