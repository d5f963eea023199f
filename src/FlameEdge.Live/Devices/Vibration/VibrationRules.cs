using FlameEdge.Data;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>The rate of a dataset's signal, and where a window has the facts of its bearing.</summary>
/// <param name="Speed">The place of the speed among a window's fields; -1 for none.</param>
/// <param name="Outer">The same for the order of the outer race.</param>
/// <param name="Inner">The same for the order of the inner race.</param>
internal sealed record VibrationRules(double RateHz, int Speed, int Outer, int Inner)
{
    /// <summary>The rules of a dataset; null if it has no signal.</summary>
    public static VibrationRules? Of(TelemetrySettings dataset)
    {
        if (dataset.RateHz is not { } rate || !VibrationChecks.HasSignal(dataset))
        {
            return null;
        }

        List<string> fields = [.. dataset.NumberFields];
        return new(
            rate,
            PlaceOf(dataset.OperatingPoint?.Find(OperatingFields.IsSpeed)),
            PlaceOf(dataset.BearingOrders?[0]),
            PlaceOf(dataset.BearingOrders?[1])
        );

        int PlaceOf(string? name) => name is null ? -1 : fields.IndexOf(name);
    }

    /// <summary>The speed and the orders that came with a window.</summary>
    /// <param name="window">[fields][samples]</param>
    public LiveBearing SentWith(double[][] window) =>
        new()
        {
            Rpm =
                Speed >= 0 && Math.Abs(WindowRecipe.MeanOf(window[Speed])) is > 0 and <= BearingCommand.HighestRpm and var rpm ? rpm : null,
            Outer = OrderIn(window, Outer),
            Inner = OrderIn(window, Inner),
        };

    private static double? OrderIn(double[][] window, int field) =>
        field >= 0 && Array.Find(window[field], BearingOrder.IsOne) is > 0 and var order ? order : null;
}
