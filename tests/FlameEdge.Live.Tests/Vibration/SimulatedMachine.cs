namespace FlameEdge.Tests.Live.Vibration;

/// <summary>The state of a simulated bearing.</summary>
internal enum Damage
{
    None,
    OuterRace,
    InnerRace,
}

/// <summary>A machine with a rolling bearing, whose properties are drawn from a seed. Its acceleration is in g.</summary>
/// <remarks>
/// Noise, the shaft's lines and the line of its blades grow with the speed. A resonance of the frame raises the lines that pass it. A
/// damaged race strikes a resonance of the housing, with slip between the strikes. Those of the inner race vary with each turn.
/// </remarks>
internal sealed class SimulatedMachine
{
    public const double RateHz = 12_800;

    private readonly Random _draw;
    private readonly double _gain;
    private readonly double _noisePower;
    private readonly double _ringHz;
    private readonly double _decay;
    private readonly double _frameHz;
    private readonly double _strike;
    private readonly (double Order, double Size)[] _lines;

    public SimulatedMachine(int seed)
    {
        _draw = new(seed);
        _gain = Math.Exp(Between(-1, 1));
        _noisePower = Between(0.8, 1.8);
        _ringHz = Between(2000, 5000);
        _decay = Between(500, 1200);
        _frameHz = Between(150, 900);
        _strike = Between(0.3, 1);
        _lines =
        [
            (1, Between(0.01, 0.04)),
            (2, Between(0.003, 0.02)),
            (3, Between(0.002, 0.01)),
            (_draw.Next(6, 30), Between(0.005, 0.03)),
        ];
        var balls = _draw.Next(8, 13);
        Outer = balls / 2.0 * (1 - Between(0.16, 0.26));
        Inner = balls - Outer;
    }

    /// <summary>The strikes of a damaged outer race in one turn of the shaft.</summary>
    public double Outer { get; }

    /// <summary>The same for the inner race.</summary>
    public double Inner { get; }

    /// <summary>The samples of one burst.</summary>
    /// <param name="severity">1 is a plain fault, and 0.1 hardly adds to the RMS.</param>
    public double[] Burst(double rpm, Damage damage = Damage.None, double severity = 1, int samples = 4096)
    {
        var pace = rpm / 1500;
        var noise = 0.002 + (0.03 * Math.Pow(pace, _noisePower) * Between(0.95, 1.05));
        var burst = new double[samples];
        for (var at = 0; at < samples; at++)
        {
            burst[at] = noise * 2 * (_draw.NextDouble() + _draw.NextDouble() + _draw.NextDouble() - 1.5);
        }

        foreach (var (order, size) in _lines)
        {
            var hertz = order * rpm / 60;
            var raised = 1 + (1 / (1 + Math.Pow((hertz - _frameHz) / (0.1 * _frameHz), 2)));
            Ring(burst, 0, hertz, 0, size * pace * pace * raised * Between(0.95, 1.05), Between(0, Math.Tau));
        }

        var period = 60 / rpm / (damage == Damage.InnerRace ? Inner : Outer) * Between(1, 1.015);
        for (var time = period * Between(0, 1); damage != Damage.None && time < samples / RateHz; time += period * Between(0.98, 1.02))
        {
            var loaded = damage == Damage.InnerRace ? 0.7 + (0.3 * Math.Cos(Math.Tau * time * rpm / 60)) : 1;
            Ring(burst, (int)(time * RateHz), _ringHz, _decay, severity * _strike * pace * loaded * Between(0.8, 1.2));
        }

        return Array.ConvertAll(burst, sample => _gain * sample);
    }

    /// <summary>Adds one strike of a tool to a burst.</summary>
    /// <param name="size">Its peak, where a plain fault has about 0.6.</param>
    public double[] Knocked(double[] burst, double size)
    {
        Ring(burst, burst.Length / 3, _ringHz, _decay / 4, _gain * size);
        return burst;
    }

    private static void Ring(double[] burst, int start, double hertz, double decay, double size, double phase = 0)
    {
        var wave = System.Numerics.Complex.FromPolarCoordinates(size, phase);
        var step = System.Numerics.Complex.FromPolarCoordinates(Math.Exp(-decay / RateHz), Math.Tau * hertz / RateHz);
        var end = decay > 0 ? Math.Min(burst.Length, start + (int)(8 * RateHz / decay)) : burst.Length;
        for (var at = start; at < end; at++, wave *= step)
        {
            burst[at] += wave.Imaginary;
        }
    }

    private double Between(double low, double high) => low + ((high - low) * _draw.NextDouble());
}
