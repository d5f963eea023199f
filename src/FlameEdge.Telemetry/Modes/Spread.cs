namespace FlameEdge.Telemetry.Modes;

/// <summary>The mean and the standard deviation of some numbers; NaN for none.</summary>
internal readonly record struct Spread(double Mean, double Deviation)
{
    /// <summary>The resolution of sensors, as a fraction of a value. Two adjacent readings are not two modes.</summary>
    public const double Resolution = 1e-3;

    /// <summary>The spread of numbers with this sum, and this sum of squares.</summary>
    public static Spread Of(double count, double sum, double squares)
    {
        var mean = sum / count;
        return new(mean, Math.Sqrt(Math.Max(0, (squares / count) - (mean * mean))));
    }
}
