using System.IO.Hashing;
using System.Runtime.InteropServices;
using FlameEdge.Data;
using FlameEdge.Data.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Media;

/// <summary>The recording of a message.</summary>
internal sealed class Clip : MediaMessage
{
    private readonly ReadOnlyMemory<byte> _content;
    private readonly ClipRows _form;

    /// <exception cref="InvalidDataException">The file is damaged, too short, of another rate, or beyond a limit.</exception>
    public Clip(ReadOnlyMemory<byte> content, ClipRows form)
    {
        _content = content;
        _form = form;
        using (var sound = Open())
        {
            RateHz = sound.RateHz;
            Channels = sound.Channels;
        }

        if (form.RateHz is { } rate && rate != RateHz)
        {
            throw new InvalidDataException($"it has {RateHz} samples a second, and 'rateHz' is {rate}; record at that rate");
        }

        Rows = [.. Cut(form.Window, form.Channels.Count).Select(values => (float[])[.. values, RateHz])];
        Summary = [.. Enumerable.Range(0, Rows[0].Length).Select(value => (float)Rows.Average(row => (double)row[value]))];
        Recording = (long)XxHash3.HashToUInt64(content.Span);
    }

    /// <summary>Samples a second.</summary>
    public int RateHz { get; }

    /// <summary>The number of channels.</summary>
    public int Channels { get; }

    /// <inheritdoc/>
    public override IReadOnlyList<float[]> Rows { get; }

    /// <summary>The mean of the rows.</summary>
    public override float[] Summary { get; }

    /// <inheritdoc/>
    public override long? Recording { get; }

    /// <inheritdoc/>
    public override string? Warning =>
        Channels > _form.Channels.Count
            ? $"a clip has {Channels} channels, and its rows have only the first {_form.Channels.Count}; name all under 'columns'"
            : null;

    /// <summary>The values of each window, as a model takes them. Those of a channel that the clip lacks are NaN.</summary>
    /// <exception cref="InvalidDataException">The clip is too short or too long for such windows.</exception>
    public IEnumerable<float[]> WindowsAs(WindowSpec window, int channels) =>
        window.Key == _form.Window.Key && channels <= _form.Channels.Count
            ? Rows.Select(row => row[..(channels * WindowRecipe.Of(window).Count)])
            : Cut(window, channels);

    private IEnumerable<float[]> Cut(WindowSpec window, int channels)
    {
        using var sound = Open();
        var present = Math.Min(channels, sound.Channels);
        MediaLimits.RequireFit(sound, window, present);
        float[] absent = [.. Enumerable.Repeat(float.NaN, (channels - present) * WindowRecipe.Of(window).Count)];
        foreach (var values in SoundWindows.Of(sound, window, present))
        {
            yield return [.. values, .. absent];
        }
    }

    private WavFile Open()
    {
        var bytes = MemoryMarshal.TryGetArray(_content, out var own) ? own : _content.ToArray();
        return WavFile.Open("the clip", new MemoryStream(bytes.Array ?? [], bytes.Offset, bytes.Count, writable: false));
    }
}
