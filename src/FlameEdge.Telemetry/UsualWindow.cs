namespace FlameEdge.Telemetry;

/// <summary>A window of a device's usual behaviour: neither an alarm nor an answer marks it as unusual.</summary>
/// <param name="Values">Its features; NaN if a value is missing.</param>
/// <param name="IsOld">True if it is older than an hour. A younger one may be the beginning of a fault.</param>
internal readonly record struct UsualWindow(float[] Values, bool IsOld)
{
    /// <summary>The minimum number of usual windows for a device to have its own scale.</summary>
    public const int Fewest = 25;

    /// <summary>The maximum number of usual windows that a device needs.</summary>
    public const int MaxCount = 240;
}
