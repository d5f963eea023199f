namespace FlameEdge.Live;

/// <summary>What people have entered about a device's bearing. It comes before the values in the device's messages.</summary>
public sealed record LiveBearing
{
    /// <summary>Fixed speed of the shaft, in turns a minute.</summary>
    public double? Rpm { get; init; }

    /// <summary>Order of the outer race: its strikes in one turn of the shaft.</summary>
    public double? Outer { get; init; }

    /// <summary>Order of the inner race.</summary>
    public double? Inner { get; init; }

    /// <summary>A copy that takes what it lacks from another one.</summary>
    internal LiveBearing Or(LiveBearing other) =>
        new()
        {
            Rpm = Rpm ?? other.Rpm,
            Outer = Outer ?? other.Outer,
            Inner = Inner ?? other.Inner,
        };
}
