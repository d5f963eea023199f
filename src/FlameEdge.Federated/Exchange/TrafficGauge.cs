using FlameEdge.Channels;

namespace FlameEdge.Federated.Exchange;

/// <summary>Divides the bytes of a channel's end into periods without gaps. The first period begins with this object.</summary>
internal sealed class TrafficGauge(IChannel channel)
{
    private ChannelTraffic _before = (channel as IMeteredChannel)?.Traffic ?? default;

    /// <summary>Returns the bytes since the last call.</summary>
    public ChannelTraffic Take()
    {
        var now = (channel as IMeteredChannel)?.Traffic ?? default;
        var since = new ChannelTraffic(now.Sent - _before.Sent, now.Received - _before.Received);
        _before = now;
        return since;
    }
}
