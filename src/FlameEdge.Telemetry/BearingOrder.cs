namespace FlameEdge.Telemetry;

/// <summary>The order of a race: how often balls pass one of its points in a turn of the shaft.</summary>
internal static class BearingOrder
{
    /// <summary>The lowest order.</summary>
    public const double Lowest = 1;

    /// <summary>The highest order. A larger number is more likely a frequency in hertz.</summary>
    public const double Highest = 40;

    /// <summary>True if a number can be an order.</summary>
    public static bool IsOne(double value) => value is >= Lowest and <= Highest;
}
