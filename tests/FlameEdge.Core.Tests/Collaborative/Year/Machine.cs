using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>A machine with sensors of its own: a window every ten minutes. The same climate and number give the same windows.</summary>
internal sealed class Machine(Climate climate, ulong seed, int number, int firstWindow)
{
    /// <summary>Windows of a day.</summary>
    public const int Day = 144;

    private const int Year = 365 * Day;
    private const int LifeOfSensor = 100 * Day;
    private readonly PortableRandom _random = new(seed, 100, (ulong)number);
    private readonly double[] _offsets = new double[Climate.Values];
    private readonly double[] _gains = [.. Enumerable.Repeat(1.0, Climate.Values)];
    private int _window = firstWindow;
    private int _left;

    /// <summary>What it does at present: the class.</summary>
    public int Doing { get; private set; }

    /// <summary>True where it has just begun something else.</summary>
    public bool HasChanged { get; private set; }

    /// <summary>The next window, as its sensors measure it.</summary>
    public float[] Next()
    {
        // Some places are weeks ahead of others.
        var season = 2 * Math.PI * (_window + (number % 7 * 10 * Day)) / Year;
        HasChanged = --_left <= 0;
        if (HasChanged)
        {
            (Doing, _left) = (Climate.Next(_random, season), 12 + _random.Below(36));
        }

        if (_random.Below(LifeOfSensor) == 0)
        {
            var sensor = _random.Below(Climate.Values);
            (_offsets[sensor], _gains[sensor]) = (0.3 * _random.Normal(), 1 + (0.05 * _random.Normal()));
        }

        _window++;
        var values = new float[Climate.Values];
        for (var value = 0; value < values.Length; value++)
        {
            values[value] = (float)(
                20 + (5 * (_offsets[value] + (_gains[value] * (climate.Mean(Doing, value, season) + (1.3 * _random.Normal())))))
            );
        }

        return values;
    }
}
