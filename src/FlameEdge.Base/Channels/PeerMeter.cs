using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>Counts the bytes that one end of a channel exchanges with each peer. Thread-safe.</summary>
internal sealed class PeerMeter
{
    private readonly Lock _gate = new();
    private Dictionary<WorkerId, ChannelTraffic> _bytes = [];

    /// <summary>Counts bytes that were sent to a peer, or received from it. Call it for each receiver of a broadcast.</summary>
    public void Add(WorkerId peer, long sent, long received)
    {
        lock (_gate)
        {
            var known = _bytes.GetValueOrDefault(peer);
            _bytes[peer] = new(known.Sent + sent, known.Received + received);
        }
    }

    /// <summary>Returns the bytes since the last call.</summary>
    public IReadOnlyDictionary<WorkerId, ChannelTraffic> Take()
    {
        lock (_gate)
        {
            var taken = _bytes;
            _bytes = [];
            return taken;
        }
    }
}
