using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// Holds work back once the hottest zone reaches the limit, until it is five degrees below. Without a sensor, no work is held back.
/// </summary>
/// <param name="limitCelsius">Degrees Celsius.</param>
/// <param name="sources">The system folder that contains <c>class/thermal/thermal_zone*/temp</c>, in thousandths of a degree.</param>
internal sealed class TemperatureGate(int limitCelsius, GateSources sources) : IWorkGate
{
    private const double HysteresisCelsius = 5;

    // Sensors that are not connected report impossible values.
    private const double LowestCelsius = -60;
    private const double HighestCelsius = 200;
    private readonly Lock _gate = new();
    private bool _isCooling;

    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        if (Hottest() is not { } celsius)
        {
            return null;
        }

        bool mustWait;
        lock (_gate)
        {
            _isCooling = celsius >= limitCelsius || (_isCooling && celsius > limitCelsius - HysteresisCelsius);
            mustWait = _isCooling;
        }

        return mustWait
            ? new(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"temperature: {celsius:0.#} °C, limit {limitCelsius} °C; waits until {limitCelsius - HysteresisCelsius:0} °C"
                ),
                IsForGood: false
            )
            : null;
    }

    private double? Hottest()
    {
        var degrees = Figures
            .Folders(Path.Combine(sources.SysFolder, "class", "thermal"))
            .Where(folder => Path.GetFileName(folder).StartsWith("thermal_zone", StringComparison.Ordinal))
            .Select(folder => Figures.Read(Path.Combine(folder, "temp")) / 1000.0)
            .Where(celsius => celsius is > LowestCelsius and < HighestCelsius);
        return degrees.Max();
    }
}
