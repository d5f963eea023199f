namespace FlameEdge.Benchmarks.Crowd;

/// <summary>Messages and bytes into and out of the broker, and processor seconds. Bytes are those of MQTT, without TCP.</summary>
internal readonly record struct CrowdUse(
    double MessagesIn,
    double MessagesOut,
    double BytesIn,
    double BytesOut,
    double Controller,
    double Broker,
    double Agents,
    double Beats
)
{
    /// <summary>This use without a multiple of another.</summary>
    public CrowdUse Less(CrowdUse other, double times = 1) =>
        new(
            MessagesIn - (times * other.MessagesIn),
            MessagesOut - (times * other.MessagesOut),
            BytesIn - (times * other.BytesIn),
            BytesOut - (times * other.BytesOut),
            Controller - (times * other.Controller),
            Broker - (times * other.Broker),
            Agents - (times * other.Agents),
            Beats - (times * other.Beats)
        );

    /// <summary>This use without what idle agents need for the same number of heartbeats.</summary>
    public CrowdUse Beyond(CrowdUse idle) => Less(idle, Beats / idle.Beats);

    /// <summary>An equal share of it.</summary>
    public CrowdUse Per(double count) => default(CrowdUse).Less(this, -1 / count);
}
