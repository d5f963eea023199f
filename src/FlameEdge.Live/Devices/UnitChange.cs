namespace FlameEdge.Live.Devices;

/// <summary>Recognises a value whose sender has changed its unit, as from W to kW.</summary>
internal static class UnitChange
{
    // The value itself may have changed by up to this factor at the same time.
    private const double Near = 1.25;
    private static readonly int[] s_factors = [10, 100, 1000];

    /// <summary>Words that name the factor between two numbers, if it is near 10, 100 or 1000; otherwise an empty text.</summary>
    public static string WordsOf(double? before, double? now) =>
        now / before is > 0 and var ratio
        && Array.Find(s_factors, factor => Math.Max(ratio, 1 / ratio) / factor is > 1 / Near and < Near) is > 0 and var found
            ? $" ({found} times {(ratio > 1 ? "larger" : "smaller")}: perhaps a change of unit)"
            : string.Empty;
}
