using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>Collects the bytes of the workers at and below this one, until a round's record or a report takes them. Thread-safe.</summary>
internal sealed class TrafficLedger(RoleContext context)
{
    // No line carries a terabyte in a round. The limit keeps the sums of a wrong report from overflowing.
    private const long MaxBytes = 1L << 40;
    private readonly Lock _gate = new();
    private readonly Dictionary<(string Worker, string Channel), WorkerTraffic> _open = [];
    private readonly Dictionary<WorkerId, string> _lastReports = [];
    private (string Channel, TrafficGauge Own, PeerMeter Peers, IDirectChannel? Direct)? _below;

    /// <summary>Creates the ledger of an aggregator. It measures both ends of the channel, so late workers count too.</summary>
    public static TrafficLedger Above(RoleContext context, IChannel below)
    {
        var peers = new PeerMeter();
        (below as IPeerMeteredChannel)?.CountInto(peers);
        return new(context) { _below = (below.Endpoint.Channel.Value, new(below), peers, below as IDirectChannel) };
    }

    /// <summary>Adds bytes that other workers have measured. It ignores what the job has no worker or channel for.</summary>
    public void Add(IEnumerable<WorkerTraffic?> reported)
    {
        var plan = context.LatestPlan?.Invoke() ?? context.Plan;
        foreach (var entry in reported)
        {
            if (
                entry is { Worker: not null, Channel: not null, Sent: >= 0 and <= MaxBytes, Received: >= 0 and <= MaxBytes }
                && plan.Find(new(entry.Worker))?.Groups.ContainsKey(new(entry.Channel)) == true
            )
            {
                Enter(entry);
            }
        }
    }

    /// <summary>Adds and disposes the message if it is a traffic report, and returns whether it is one.</summary>
    public bool Accept(MessageArrived arrived)
    {
        if (arrived.Message.Kind != MessageKind.Traffic)
        {
            return false;
        }

        using var owned = arrived;
        try
        {
            var report = FederatedJson.Read(arrived.Message.Body.ToArray(), FederatedJson.Default.TrafficReport);
            Add(IsNew(arrived.Worker, report) ? report.Workers ?? [] : []);
        }
        catch (PayloadException error)
        {
            context.Observer.Say(context.Worker.Id, $"the bytes below {arrived.Worker} are not counted: {error.Message}");
        }

        return true;
    }

    /// <summary>Returns the bytes since the last call.</summary>
    public IReadOnlyList<WorkerTraffic> Take()
    {
        lock (_gate)
        {
            Measure();
            List<WorkerTraffic> taken = [.. _open.Values];
            _open.Clear();
            return taken;
        }
    }

    private bool IsNew(WorkerId sender, TrafficReport report)
    {
        lock (_gate)
        {
            var isNew = _lastReports.GetValueOrDefault(sender) != report.Id;
            _lastReports[sender] = report.Id;
            return isNew;
        }
    }

    private void Measure()
    {
        if (_below is not var (channel, gauge, peers, direct))
        {
            return;
        }

        var own = gauge.Take();
        Enter(new(context.Worker.Id.Value, channel, own.Sent, own.Received) { IsAggregator = true });
        foreach (var (peer, bytes) in peers.Take())
        {
            Enter(new(peer.Value, channel, Sent: bytes.Received, Received: bytes.Sent) { HasDetour = direct?.HasDetourTo(peer) == true });
        }
    }

    private void Enter(WorkerTraffic entry)
    {
        lock (_gate)
        {
            var key = (entry.Worker, entry.Channel);
            _open[key] = _open.TryGetValue(key, out var known) ? known.Plus(entry) : entry;
        }
    }
}
