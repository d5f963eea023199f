using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Presence;

/// <summary>Keeps the last packets that have overtaken their sender's presence, which takes another connection. Thread-safe.</summary>
internal sealed class EarlyPackets
{
    // The presence follows within milliseconds. A packet that is dropped here is repeated by its sender, a second later.
    private const int MaxPackets = 16;
    private const int MaxBytes = 1024 * 1024;

    private readonly Lock _gate = new();
    private readonly List<(WorkerId Sender, AgentId Agent, byte[] Packet)> _kept = [];

    /// <summary>Keeps a copy of a packet. It may drop the oldest ones.</summary>
    public void Add(WorkerId sender, AgentId agent, ReadOnlySequence<byte> packet)
    {
        lock (_gate)
        {
            _kept.Add((sender, agent, packet.ToArray()));
            while (_kept.Count > MaxPackets || _kept.Sum(static one => one.Packet.Length) > MaxBytes)
            {
                _kept.RemoveAt(0);
            }
        }
    }

    /// <summary>Removes and returns a sender's packets, the oldest first.</summary>
    public List<(WorkerId Sender, AgentId Agent, byte[] Packet)> Take(WorkerId sender)
    {
        lock (_gate)
        {
            var taken = _kept.FindAll(one => one.Sender == sender);
            _kept.RemoveAll(one => one.Sender == sender);
            return taken;
        }
    }

    /// <summary>Drops all packets.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            _kept.Clear();
        }
    }
}
