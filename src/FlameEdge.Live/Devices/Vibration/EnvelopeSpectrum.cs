using System.Buffers;
using System.Numerics;
using System.Numerics.Tensors;
using FlameEdge.Data.Vibration;
using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>The spectrum of a burst's envelope. Strikes that repeat show as lines at their frequency and its multiples.</summary>
internal sealed class EnvelopeSpectrum
{
    private readonly double[] _power;

    public EnvelopeSpectrum(ReadOnlySpan<double> samples, double rateHz)
    {
        // Zeros double the length, so that a line between two bins keeps its height. The lines are so low that they need no taper.
        var length = 2 * (int)BitOperations.RoundUpToPowerOf2((uint)samples.Length);
        var room = ArrayPool<double>.Shared.Rent(length);
        var envelope = room.AsSpan(0, samples.Length - 2);
        Array.Clear(room);
        StrikeEnvelope.Write(samples, envelope);
        TensorPrimitives.Subtract(envelope, PortableSums.Sum<double>(envelope) / envelope.Length, envelope);
        _power = Fourier.Power(room.AsSpan(0, length));
        ArrayPool<double>.Shared.Return(room);
        BinHz = rateHz / length;
        Seconds = samples.Length / rateHz;
    }

    /// <summary>The distance of two bins.</summary>
    public double BinHz { get; }

    /// <summary>The length of the burst.</summary>
    public double Seconds { get; }

    /// <summary>The highest frequency that has an amplitude.</summary>
    public double TopHz => (_power.Length - 2) * BinHz;

    /// <summary>The amplitude at a frequency up to <see cref="TopHz"/>.</summary>
    public double At(double hertz)
    {
        var bin = (int)(hertz / BinHz);
        return double.Lerp(Math.Sqrt(_power[bin]), Math.Sqrt(_power[bin + 1]), (hertz / BinHz) - bin);
    }

    /// <summary>The median amplitude up to a frequency.</summary>
    public double FloorUpTo(double hertz)
    {
        var bins = _power[1..Math.Clamp((int)(hertz / BinHz), 2, _power.Length)];
        Array.Sort(bins);
        return Math.Sqrt(bins[bins.Length / 2]);
    }
}
