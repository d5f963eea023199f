using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Channels.Transfer;

/// <summary>Counts the packets that an <see cref="Exchange"/> drops. It logs each cause of a bad packet once.</summary>
/// <param name="gate">The lock of the exchange, which guards the counts too.</param>
internal sealed partial class DropCounter(ChannelEndpoint endpoint, Lock gate, ILogger logger)
{
    private readonly HashSet<string> _loggedReasons = [];
    private ChannelDrops _drops;

    /// <summary>The number of dropped packets, by reason. The caller holds the lock.</summary>
    public ChannelDrops Counts => _drops;

    /// <summary>Counts a packet from an older run, or meant for one. The caller holds the lock.</summary>
    public void CountStale()
    {
        _drops = _drops with { Stale = _drops.Stale + 1 };
        FlameEdgeMeter.Drop("stale");
    }

    /// <summary>Counts a packet from a worker whose arrival has not been seen. The caller holds the lock.</summary>
    public void CountEarly()
    {
        _drops = _drops with { Early = _drops.Early + 1 };
        FlameEdgeMeter.Drop("early");
    }

    /// <summary>Counts a packet from a worker that the plan does not put on this agent. It takes the lock, and logs outside it.</summary>
    public void CountStranger(WorkerId from, AgentId agent)
    {
        FlameEdgeMeter.Drop("unknown sender");
        CountDrop(drops => drops with { Strangers = drops.Strangers + 1 }, from, $"the plan does not put it on gateway {agent}");
    }

    /// <summary>Counts a packet that cannot be read. It takes the lock, and logs outside it.</summary>
    public void CountMalformed(WorkerId from, string why)
    {
        FlameEdgeMeter.Drop("malformed");
        CountDrop(drops => drops with { Malformed = drops.Malformed + 1 }, from, why);
    }

    private void CountDrop(Func<ChannelDrops, ChannelDrops> count, WorkerId from, string why)
    {
        bool isNews;
        lock (gate)
        {
            _drops = count(_drops);
            isNews = _loggedReasons.Count < 64 && _loggedReasons.Add(why);
        }

        if (isNews)
        {
            LogDisbelief(logger, from, endpoint.Channel, endpoint.Self, why);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Self} dropped a packet on {Channel} that names {From} as its sender: {Why}. Further packets of this kind are only counted."
    )]
    private static partial void LogDisbelief(ILogger logger, WorkerId from, ChannelName channel, WorkerId self, string why);
}
