using System.Globalization;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>Executes <c>bearing orders OUTER INNER</c> and <c>bearing speed RPM</c>. <c>off</c> takes either back.</summary>
internal static class BearingCommand
{
    /// <summary>The highest speed, which is that of a dentist's drill.</summary>
    public const double HighestRpm = 500_000;

    /// <summary>The reason why a dataset has no spectrum to show and no bearings.</summary>
    public const string NoSignal =
        "this dataset has no vibration; it needs 'rateHz', the feature spectrum, and windows of 256 samples or more";

    /// <summary>Changes all given devices. Returns null, or the reason why the command is rejected.</summary>
    /// <param name="words">The words after <c>bearing</c>.</param>
    /// <param name="devices">Null for a device without a signal.</param>
    public static string? Do(string[] words, List<BearingWatch?> devices)
    {
        Func<LiveBearing, LiveBearing>? change = words switch
        {
            ["speed", "off"] => static given => given with { Rpm = null },
            ["orders", "off"] => static given => given with { Outer = null, Inner = null },
            ["speed", var text] when NumberOf(text) is >= 1 and <= HighestRpm and var rpm => given => given with { Rpm = rpm },
            ["orders", var first, var second] when (NumberOf(first), NumberOf(second)) is var (outer, inner) && AreOrders(outer, inner) =>
                given => given with { Outer = outer, Inner = inner },
            _ => null,
        };
        if (devices.Contains(null))
        {
            return NoSignal;
        }

        if (change is null)
        {
            return "write bearing speed 1480 in rpm, or bearing orders 3.58 5.42, or off in place of the numbers. "
                + $"Orders are from {BearingOrder.Lowest} to {BearingOrder.Highest}; the first is the lower one, of the outer race";
        }

        foreach (var device in devices.OfType<BearingWatch>())
        {
            device.Give(change(device.Given));
        }

        return null;
    }

    private static bool AreOrders(double outer, double inner) => BearingOrder.IsOne(outer) && BearingOrder.IsOne(inner) && outer < inner;

    private static double NumberOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : double.NaN;
}
