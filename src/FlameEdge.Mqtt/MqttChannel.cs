using System.Buffers;
using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Channels.Transfer;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt;

/// <summary>A worker's end of a channel over MQTT. It maps the worker's presence and packets to topics.</summary>
internal sealed partial class MqttChannel
    : IChannel,
        IPlacedChannel,
        IMeteredChannel,
        IPeerMeteredChannel,
        IDirectChannel,
        IChannelDiagnostics,
        IPacketPort
{
    // The bytes that a topic of up to 256 bytes and the packet's properties may add to a payload.
    private const int PacketOverhead = 512;

    private readonly MqttSession _session;
    private readonly Exchange _exchange;
    private readonly PresenceTable _presence;
    private readonly AsyncLock _membership = new();
    private readonly string _hereTopic;
    private readonly string[] _dataFilters;
    private readonly PlacementDictionary _placement;
    private readonly RetainedRecheck _recheck;
    private readonly DirectSender? _direct;
    private readonly PresenceFilters _filters;
    private readonly PresenceQuestions _questions;
    private readonly ConcurrentDictionary<WorkerId, long> _unseen = new();
    private volatile string[] _presenceFilters = [];
    private volatile bool _isJoined;
    private int _isDisposed;

    /// <param name="session">The agent's session.</param>
    /// <param name="endpoint">The worker at this end of the channel.</param>
    /// <param name="isDirect">True to send packets directly to the peers' agents, and through the broker only to unreachable peers.</param>
    public MqttChannel(MqttSession session, ChannelEndpoint endpoint, bool isDirect = false)
    {
        _session = session;
        endpoint = endpoint with { Placement = _placement = new PlacementDictionary(endpoint.Placement) };
        var logger = session.Loggers.CreateLogger<Exchange>();
        _exchange = new(endpoint, this, session.Options.Transfer, session.NextMessageId, session.Time, logger)
        {
            UnseenRun = NoteUnseen,
            LagChanged = FollowLag,
        };
        _presence = new PresenceTable(endpoint, session.Options.Presence, session.Time, Arrived, _exchange.Departed)
        {
            PeerReconnected = RepeatPresence,
            Logger = logger,
        };
        _direct = isDirect ? new DirectSender(session, endpoint, _presence, () => _exchange.Listeners) : null;
        _hereTopic = session.Topics.Here(endpoint, endpoint.Agent, endpoint.Self);
        _dataFilters = session.Topics.DataFilters(endpoint);
        _lagging = new(FailureLog.Of(logger, $"Following the pace of {endpoint.Self} on {endpoint.Channel}"));
        _roleTopic = new(session.Bulk, _dataFilters[0], _lagging);
        _filters = new PresenceFilters(session, endpoint);
        _questions = new PresenceQuestions(session, endpoint, _presence);
        _questions.Start();
        _recheck = new RetainedRecheck(FindMissingAsync, () => !_placement.Keys.All(_presence.IsConfirmed), session.Time, session.Logger);
        _recheck.Start();
    }

    public ChannelEndpoint Endpoint => _exchange.Endpoint;

    public IReadOnlyList<Peer> Peers => _exchange.Peers;

    /// <summary>True if packets go directly to the peers' agents.</summary>
    public bool IsDirect => _direct is not null;

    public bool IsDisposed => _isDisposed != 0;

    public ChannelTraffic Traffic => _exchange.Traffic;

    public ChannelDrops Drops => _exchange.Drops;

    public void CountInto(PeerMeter meter) => _exchange.CountInto(meter);

    public bool HasDetourTo(WorkerId peer) => _direct?.HasDetourTo(peer) == true;

    public long PeakAssemblyBytes => _exchange.PeakAssemblyBytes;

    // The broker's limit also applies to direct channels, because they may fall back to the broker at any time.
    int IPacketPort.MaximumPacketBytes =>
        Math.Min(
            Math.Min(_session.Control.MaximumPacketBytes, _session.Bulk.MaximumPacketBytes) - PacketOverhead,
            IsDirect ? PeerFrame.LongestPacket : int.MaxValue
        );

    int IPacketPort.RefusedPacketBytes => Math.Min(_session.Control.RefusedPacketBytes, _session.Bulk.RefusedPacketBytes);

    int IPacketPort.QuickPacketBytes => AvoidsBroker ? int.MaxValue : _session.Bulk.Speed.PacketBytes;

    TimeSpan IPacketPort.Pace => AvoidsBroker ? TimeSpan.Zero : _session.Control.Speed.RoundTrip + _session.Bulk.PacketTime;

    bool IPacketPort.IsReceiving => !AvoidsBroker && _session.Bulk.IsReceiving;

    // All channels share half of the broker's queue for this client. The other half is for answers, and for packets that were granted
    // before another sender joined.
    (int Packets, long Bytes) IPacketPort.Room
    {
        get
        {
            var profile = _session.Options.Profile;
            var share = 2 * Math.Max(1, _session.ListeningCount);
            var bytes = Math.Min(profile.QueuedBytes ?? long.MaxValue, IsDirect ? _session.Options.Direct.QueueBytes : long.MaxValue);
            return (Math.Max(1, (profile.QueuedPackets ?? int.MaxValue) / share), Math.Max(1, bytes / share));
        }
    }

    private bool AvoidsBroker => _direct is { HasDetour: false };

    public async Task JoinAsync(PeerCard card, CancellationToken cancellationToken)
    {
        using var held = await _membership.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_isDisposed != 0, this);
        if (!_isJoined)
        {
            // Subscribe before announcing, so that no packet is sent to a worker that cannot receive it.
            await ListenAsync(cancellationToken);
            _recheck.Restart();
        }

        _note = new HereNote(_session.SessionId, Endpoint.Incarnation, card.Samples)
        {
            Protocol = Protocol.Number,
            Peer = IsDirect ? await _session.Direct.ListenAsync(cancellationToken) : null,
            Replica = card.Replica,
            Data = card.Data,
        };
        await AnnounceAsync(_note, cancellationToken);
    }

    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        using var held = await _membership.EnterAsync(cancellationToken);
        if (!_isJoined)
        {
            return;
        }

        Unlisten();
        try
        {
            await _session.ClearAsync(_hereTopic, cancellationToken);
        }
        finally
        {
            await ReleaseAsync(_presenceFilters, cancellationToken);
        }
    }

    public async Task PlaceAsync(IReadOnlyDictionary<WorkerId, AgentId> placement, CancellationToken cancellationToken)
    {
        using var held = await _membership.EnterAsync(cancellationToken);
        var added = placement.Where(peer => !_placement.TryGetValue(peer.Key, out var agent) || agent != peer.Value).ToList();
        _presence.Moved(_placement.Replace(placement));
        if (!_isJoined)
        {
            return;
        }

        var former = _presenceFilters;
        _presenceFilters = _filters.Choose();
        string[] fresh = [.. _presenceFilters.Except(former, StringComparer.Ordinal)];
        try
        {
            await (
                Endpoint.ReportsRefusals
                    ? _session.Control.SubscribeAsync(fresh, cancellationToken)
                    : _session.Control.SubscribeOrRetryAsync(fresh, cancellationToken)
            );
        }
        finally
        {
            await _session.Control.UnsubscribeAsync([.. former.Except(_presenceFilters, StringComparer.Ordinal)], cancellationToken);
        }

        // Read the presence notes of the new peers again. Notes that came through a wildcard were ignored while these peers were not
        // placed.
        await AskAsync(_filters.Of(added, _presenceFilters).Except(fresh, StringComparer.Ordinal), cancellationToken);
    }

    public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken) =>
        _exchange.SendAsync(to, message, cancellationToken);

    public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) =>
        _exchange.BroadcastAsync(message, quorum, cancellationToken);

    public IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken) => _exchange.ReceiveAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) != 0)
        {
            return;
        }

        await _lagging.DisposeAsync();
        using var bound = new CancellationTokenSource(_session.Options.ConnectTimeout, _session.Time);
        try
        {
            await LeaveAsync(bound.Token);
        }
        catch (Exception exception) when (exception is ChannelException || ConnectionTrouble.Is(exception))
        {
            // Without a broker, the peers cannot be notified. The agent's heartbeat shows that the worker has left.
        }

        await _recheck.DisposeAsync();
        await _questions.DisposeAsync();
        _presence.Dispose();
        await _exchange.DisposeAsync();
    }

    async ValueTask IPacketPort.SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken)
    {
        foreach (var addressee in _direct?.Send(to, packet, isBulk) ?? [to])
        {
            await _session.LinkFor(isBulk).PublishOnceAsync(_session.Topics.Data(Endpoint, addressee), packet, cancellationToken);
        }
    }

    /// <summary>True if packets or presence come through this filter.</summary>
    internal bool Needs(string filter) => _dataFilters.Concat(_presenceFilters).Contains(filter, StringComparer.Ordinal);

    /// <summary>True if the plan places a peer of this channel on the given agent.</summary>
    internal bool Places(AgentId agent) => _placement.Values.Contains(agent);

    /// <summary>The presence notes of an agent's workers on this channel.</summary>
    internal IReadOnlyList<HereNote> NotesOf(AgentId agent) => _presence.NotesOf(agent);

    /// <summary>Accepts a packet if it is addressed to this worker or its role.</summary>
    internal void Take(DataTopic topic, ReadOnlySequence<byte> packet)
    {
        var isMine =
            topic.Channel == Endpoint.Channel
            && topic.Group == Endpoint.Group
            && topic.Job == Endpoint.Job
            && (topic.To == Endpoint.Self.Value || topic.To == Endpoint.Role.Value);
        var isOwn = topic.Worker == Endpoint.Self && topic.Agent == Endpoint.Agent;
        if (!isMine || isOwn)
        {
            return;
        }

        if (PresenceQuestions.IsQuestion(packet))
        {
            TakeQuestion(topic);
        }
        else
        {
            _direct?.Heard(topic.Agent);
            _exchange.Take(topic.Agent, topic.Worker, packet);
        }
    }

    /// <summary>Handles a worker's presence note. An empty note means that it was cleared.</summary>
    internal void Here(HereTopic topic, byte[] note)
    {
        if (
            topic.Channel != Endpoint.Channel
            || topic.Group != Endpoint.Group
            || topic.Job != Endpoint.Job
            || topic.Worker == Endpoint.Self
        )
        {
            return;
        }

        var read = PresenceJson.ReadHere(note);
        if (read is not null || note.Length == 0)
        {
            _presence.Here(topic.Agent, topic.Worker, read);
            TakeLag(topic.Worker);
            NotifyPresenceChanged();
        }
    }

    /// <summary>Handles an agent's heartbeat.</summary>
    internal void Alive(AgentId agent, AliveNote note)
    {
        _presence.Alive(agent, note);
        NotifyPresenceChanged();
    }

    /// <summary>Called when the control connection is new, before the retained presence notes arrive again.</summary>
    internal void Connecting()
    {
        _presence.Reconnected();
        _questions.Reset();
        _recheck.Restart();
    }

    /// <summary>Called when one of the connections is usable again.</summary>
    internal void Reconnected() => _exchange.Reconnected();

    // The link keeps the filters of a failed subscribe too, so they are released after a failure. The channel can then join again.
    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        _session.Listen(this);
        _presenceFilters = _filters.Choose();
        _isJoined = true;
        string[] held = [];
        try
        {
            await _session.Bulk.SubscribeAsync(_dataFilters, cancellationToken);
            held = _presenceFilters;
            await _session.Control.SubscribeAsync(held, cancellationToken);
            await AskAsync(_filters.Unread(held), cancellationToken);
        }
        catch
        {
            Unlisten();
            await ReleaseAsync(held, cancellationToken);
            throw;
        }
    }

    private void Unlisten()
    {
        _isJoined = false;
        _note = null;
        _filters.Release();
        _session.Unlisten(this);
        _presence.Clear();
        _questions.Reset();
        _exchange.Leave();
    }

    private Task ReleaseAsync(string[] ofPresence, CancellationToken cancellationToken) =>
        Task.WhenAll(
            _session.Control.UnsubscribeAsync(ofPresence, cancellationToken),
            _session.Bulk.UnsubscribeAsync(_roleTopic.End(_dataFilters), cancellationToken)
        );

    private void Arrived(Peer peer)
    {
        _exchange.Arrived(peer);
        TakeLag(peer.Worker);
        _questions.Found(peer.Worker);
        RepeatPresence();
    }

    // Asks the broker first, and then the peers that are still missing.
    private async Task FindMissingAsync(CancellationToken cancellationToken)
    {
        var unseen = _unseen.ToArray().ToDictionary();
        _unseen.Clear();
        RepeatPresence();
        await AskAsync(_filters.Of(Missing(unseen), _presenceFilters), cancellationToken);
        await _questions.AskAsync(_isJoined ? Missing(unseen) : [], cancellationToken);
    }

    // A channel that places its peers on demand does not know who may need this worker.
    private void TakeQuestion(DataTopic from)
    {
        var isPlaced = _placement.TryGetValue(from.Worker, out var agent) && agent == from.Agent;
        if (isPlaced || Endpoint.Wanted is not null)
        {
            _questions.Answer();
        }

        if (isPlaced && !_presence.IsConfirmed(from.Worker))
        {
            _questions.Heard(from.Worker);
            _recheck.Hurry();
        }
    }

    // The nodes of a cluster often lack a retained message, so peers get a repeat before they ask.
    private void RepeatPresence()
    {
        if (_isJoined && _session.Options.IsCluster)
        {
            _session.RepeatSoon(_session.Topics.Alive(_session.Agent));
            _session.RepeatSoon(_hereTopic);
        }
    }

    private void NotifyPresenceChanged()
    {
        if (IsDirect)
        {
            _session.Direct.PresenceChanged();
        }
    }

    private void NoteUnseen(WorkerId worker, long incarnation)
    {
        _unseen[worker] = incarnation;
        _questions.Heard(worker);
        _recheck.Hurry();
    }

    // A peer also counts as missing if packets have arrived from a newer incarnation than the one in its presence note.
    private KeyValuePair<WorkerId, AgentId>[] Missing(Dictionary<WorkerId, long> unseen)
    {
        var here = _exchange
            .Peers.Where(peer => peer.Incarnation >= unseen.GetValueOrDefault(peer.Worker) && _presence.IsConfirmed(peer.Worker))
            .Select(peer => peer.Worker)
            .ToHashSet();
        return [.. _placement.Where(peer => !here.Contains(peer.Key))];
    }

    // Subscribing makes the broker send the retained messages again. The channel's own subscriptions remain afterwards.
    private async Task AskAsync(IEnumerable<string> wanted, CancellationToken cancellationToken)
    {
        try
        {
            await _session.Control.Reads.ReadAsync(wanted.TakeWhile(_ => _isJoined), cancellationToken);
        }
        catch (ChannelException)
        {
            // The link logs missing rights, and the next recheck asks again.
        }
    }
}
