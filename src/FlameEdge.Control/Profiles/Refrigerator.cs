using FlameEdge.Models;

namespace FlameEdge.Control.Profiles;

/// <summary>
/// A refrigerator in a kitchen, with a plug that measures its power and a sensor inside. A warm afternoon and an open door make its
/// compressor run longer.
/// </summary>
internal sealed class Refrigerator(PortableRandom random)
{
    private const double StepSeconds = 10;
    private const double DaySeconds = 86_400;

    // With a closed door, the refrigerator takes hours to warm up. It cools down within a quarter of an hour.
    private const double LeakSeconds = 11_000;
    private const double OpenDoorLeaks = 6;
    private const double CoolingPerSecond = 0.0048;
    private const double CompressorOnAbove = 6.5;
    private const double CompressorOffBelow = 3.5;
    private readonly double _watts = random.Uniform(70, 90);
    private double _seconds;
    private bool _isRunning = true;
    private double _humidity = 50;
    private double _celsius = random.Uniform(CompressorOffBelow, CompressorOnAbove);

    public double Watts { get; private set; }

    public double PowerFactor => Watts > 0 ? 0.62 : 0;

    public double VoltAmperes => Watts > 0 ? Watts / PowerFactor : 0;

    public double Volts { get; private set; }

    public double Hertz { get; private set; }

    public double WattHours { get; private set; } = random.Uniform(20_000, 60_000);

    public double WattHoursToday { get; private set; }

    public double PlugCelsius { get; private set; }

    public double Celsius { get; private set; }

    public double Humidity { get; private set; }

    public double Hectopascals { get; private set; }

    public double LinkQuality { get; private set; }

    // Warmest at three in the afternoon.
    private double RoomCelsius => 21 + (2 * PortableMath.SinTurns((_seconds / DaySeconds) - 0.375));

    /// <summary>Advances the simulated time, and takes new measurements.</summary>
    public void Advance(double seconds, bool isOpen)
    {
        for (var rest = seconds; rest > 0; rest -= StepSeconds)
        {
            Step(Math.Min(rest, StepSeconds), isOpen);
        }

        Watts = _isRunning ? _watts + random.Normal() : 0;
        Volts = 231 + PortableMath.SinTurns(_seconds / DaySeconds) + (0.6 * random.Normal());
        Hertz = 50 + (0.01 * random.Normal());
        PlugCelsius = RoomCelsius + (_isRunning ? 9 : 6) + (0.1 * random.Normal());
        Celsius = _celsius + (0.05 * random.Normal());
        Humidity = _humidity + (0.3 * random.Normal());
        Hectopascals = 1013 + (6 * PortableMath.SinTurns(_seconds / (4 * DaySeconds))) + (0.1 * random.Normal());
        LinkQuality = Math.Clamp(110 + (12 * random.Normal()), 20, 255);
    }

    private void Step(double seconds, bool isOpen)
    {
        var day = Math.Floor(_seconds / DaySeconds);
        _seconds += seconds;
        _celsius +=
            seconds * (((RoomCelsius - _celsius) * (isOpen ? OpenDoorLeaks : 1) / LeakSeconds) - (_isRunning ? CoolingPerSecond : 0));
        _isRunning = _celsius > CompressorOnAbove || (_isRunning && _celsius > CompressorOffBelow);

        // The cold compressor's plate dries the air, the kitchen's air is moist.
        var humidity =
            isOpen ? 85
            : _isRunning ? 42
            : 62;
        _humidity += seconds / 1800 * (humidity - _humidity);
        var wattHours = _isRunning ? _watts * seconds / 3600 : 0;
        WattHours += wattHours;
        WattHoursToday = Math.Floor(_seconds / DaySeconds) > day ? 0 : WattHoursToday + wattHours;
    }
}
