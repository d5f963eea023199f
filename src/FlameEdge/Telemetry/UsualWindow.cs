namespace FlameEdge.Telemetry;

/// <summary>A window of a device's usual behaviour: neither an alarm nor an answer marks it as unusual.</summary>
/// <param name="Values">Its features; NaN if a value is missing.</param>
/// <param name="IsOld">True if it is older than an hour. A younger one may be the beginning of a fault.</param>
internal readonly record struct UsualWindow(float[] Values, bool IsOld)
{
    /// <summary>With fewer of them a device has no scale of its own.</summary>
    public const int Fewest = 25;

    /// <summary>A device needs no more of them.</summary>
    public const int MaxCount = 240;
}
