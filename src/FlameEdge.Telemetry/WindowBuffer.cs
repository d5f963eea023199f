using System.Runtime.InteropServices;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Media;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Collects one device's samples into windows. A gap, a step back in time or a new label discards the open window.</summary>
internal sealed class WindowBuffer(TelemetrySettings settings, int fieldCount)
{
    private readonly (int Samples, int Step) _lengths = LengthsOf(settings);
    private readonly List<double>[] _fields = [.. Enumerable.Range(0, fieldCount).Select(_ => new List<double>())];
    private double? _expectedSeconds;

    /// <summary>The number of incomplete windows that were discarded at a gap.</summary>
    public long GapCount { get; private set; }

    /// <summary>The number of samples that follow the window returned last.</summary>
    public int Later => Math.Max(0, Count - _lengths.Samples);

    /// <summary>Samples of the open window.</summary>
    public int Count => _fields[0].Count;

    /// <summary>True for a dataset whose windows have a fixed time and any number of samples. This buffer is not for those.</summary>
    public static bool IsByTime(TelemetrySettings settings) => settings is { Window: { Samples: null, Seconds: not null }, RateHz: null };

    /// <summary>The length of a window, as stored rows name it: its samples, or its seconds with an <c>s</c>.</summary>
    public static string LengthText(TelemetrySettings settings) =>
        IsByTime(settings)
            ? FormattableString.Invariant($"{settings.Window.Seconds}s")
            : FormattableString.Invariant($"{LengthsOf(settings).Samples}");

    /// <summary>The window for a data description; null for windows by time, for pictures, and for the bins of a spectrum.</summary>
    public static DescribedWindow? Described(TelemetrySettings settings) =>
        IsByTime(settings) || settings.Media is PictureRows || settings.Bins is not null
            ? null
            : new(LengthsOf(settings).Samples, settings.RateHz) { Features = settings.IsRaw ? [WindowSpec.Raw] : null };

    /// <summary>The length of a window and the step between two windows, both in samples.</summary>
    public static (int Samples, int Step) LengthsOf(TelemetrySettings settings)
    {
        if (settings.Media is { } media)
        {
            return media is ClipRows { Window: var window } ? (window.Samples, window.Step ?? window.Samples) : (1, 1);
        }

        // Lengths are capped before the conversion to int, so that the checks reject a huge value as too long.
        var scale = settings.Window.Samples is null ? settings.RateHz ?? 1 : 1;
        var samples = Rounded((settings.Window.Samples ?? settings.Window.Seconds ?? 0) * scale);
        return (samples, settings.Window.Step is { } step ? Rounded(step * scale) : samples);
    }

    /// <summary>Adds a message and returns the windows it completes: [fields][samples] each.</summary>
    public IEnumerable<double[][]> Add(TelemetrySamples message)
    {
        if (IsGap(message.TimeSeconds))
        {
            GapCount++;
            Clear();
        }

        _expectedSeconds = message.TimeSeconds is { } time && settings.RateHz is { } rate ? time + (message.Count / rate) : null;

        // A burst is its own window. A copy would keep its size in memory for each device.
        if (Count == 0 && message.Count == _lengths.Samples && _lengths.Step == _lengths.Samples)
        {
            return [message.Fields];
        }

        for (var field = 0; field < _fields.Length; field++)
        {
            _fields[field].AddRange(message.Fields[field]);
        }

        return Complete();
    }

    /// <summary>
    /// Inserts a late message before the given number of newer samples, or at the start. Returns the windows that it completes.
    /// </summary>
    public IEnumerable<double[][]> Insert(TelemetrySamples message, int newer)
    {
        var at = Math.Max(0, Count - newer);
        for (var field = 0; field < _fields.Length; field++)
        {
            _fields[field].InsertRange(at, message.Fields[field]);
        }

        return Complete();
    }

    /// <summary>Discards the incomplete window.</summary>
    public void Clear()
    {
        foreach (var samples in _fields)
        {
            samples.Clear();
        }

        _expectedSeconds = null;
    }

    /// <summary>True if a message of this time does not continue the open window.</summary>
    /// <remarks>The tolerance is two samples, because sensors round their time stamps.</remarks>
    public bool IsGap(double? time) =>
        _fields[0].Count > 0
        && time is { } found
        && _expectedSeconds is { } expected
        && settings.RateHz is { } rate
        && Math.Abs(found - expected) > 2 / rate;

    /// <summary>Writes the open window.</summary>
    public void Write(BinaryWriter writer)
    {
        writer.Write(_expectedSeconds ?? double.NaN);
        Array.ForEach(_fields, samples => writer.WriteNumbers(CollectionsMarshal.AsSpan(samples)));
    }

    /// <summary>Continues the window that was written with the same settings.</summary>
    public void Restore(BinaryReader reader)
    {
        _expectedSeconds = reader.ReadDouble() is not double.NaN and var expected ? expected : null;
        Array.ForEach(_fields, samples => samples.AddRange(reader.ReadNumbers()));
    }

    private IEnumerable<double[][]> Complete() => Count < _lengths.Samples ? [] : Windows();

    private IEnumerable<double[][]> Windows()
    {
        while (Count >= _lengths.Samples)
        {
            yield return Array.ConvertAll(_fields, samples => CollectionsMarshal.AsSpan(samples)[.._lengths.Samples].ToArray());
            foreach (var samples in _fields)
            {
                samples.RemoveRange(0, _lengths.Step);
            }
        }
    }

    private static int Rounded(double samples) => samples is >= 0 and < 1 << 20 ? (int)Math.Round(samples) : 1 << 20;
}
