using System.Buffers;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Channels.Transfer;
using FlameEdge.Control.Content;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Mqtt.Presence;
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
    // The bytes that a topic of up to 256 bytes, the sender's name and the packet's properties may add to a payload.
    private const int PacketOverhead = 512;

    private readonly MqttSession _session;
    private readonly Exchange _exchange;
    private readonly PresenceTable _presence;
    private readonly AsyncLock _membership = new();
    private readonly string _recordTopic;
    private readonly byte[] _envelope;
    private readonly string[] _dataFilters;
    private readonly PlacementDictionary _placement;
    private readonly RetainedRecheck _recheck;
    private readonly BrokerSender _broker;
    private readonly DirectSender? _direct;
    private readonly PresenceFilters _filters;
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
            Unseen = KeepEarly,
            LagChanged = Renew,
        };
        _presence = new PresenceTable(endpoint, session.Options.Presence, session.Time, Arrived, _exchange.Departed) { Logger = logger };
        _broker = new(session, endpoint, _presence, () => _exchange.Listeners);
        _direct = isDirect ? new DirectSender(session, endpoint, _presence, () => _exchange.Listeners) : null;
        _recordTopic = session.Topics.Record(endpoint);
        _envelope = Envelope.Of(endpoint.Self);
        _lagging = new(FailureLog.Of(logger, $"Following the pace of {endpoint.Self} on {endpoint.Channel}"));

        // Content is never broadcast, and a controller has that channel for each job.
        _roleTopic = new(session.Bulk, endpoint.Channel == ContentEndpoint.Channel ? [] : session.Topics.RoleFilters(endpoint), _lagging);
        _dataFilters = [session.Topics.WorkerFilter(endpoint), .. _roleTopic.Filters];
        _filters = new PresenceFilters(session, endpoint);
        _questions = new PresenceQuestions(endpoint, _presence, session.Time);
        _notes = new PresenceSender(session, endpoint);
        _notes.Start();
        _protocol = new ProtocolCheck(endpoint, logger);
        _recheck = new RetainedRecheck(AskMissingAsync, () => !_placement.Keys.All(_presence.IsConfirmed), session.Time, session.Logger);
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
            IsDirect ? PeerFrame.LongestPacket - Envelope.MaxBytes : int.MaxValue
        );

    bool IPlacedChannel.IsJoined => _isJoined;

    int IPacketPort.RefusedPacketBytes =>
        Math.Min(_session.Control.RefusedPacketBytes, _session.Bulk.RefusedPacketBytes) - _envelope.Length;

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
        var isFirst = _note is null;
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
        if (isFirst)
        {
            await _session.RetainAsync(
                _recordTopic,
                JsonSerializer.SerializeToUtf8Bytes(_note, PresenceJson.Default.HereNote),
                cancellationToken
            );
        }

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
            await Task.WhenAll(_notes.LeaveAsync(cancellationToken), _session.ClearAsync(_recordTopic, cancellationToken));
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

        // The presence of these peers was ignored while they had no place.
        _notes.Ask(added.Select(static peer => peer.Value));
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
        await _notes.DisposeAsync();
        _presence.Dispose();
        await _exchange.DisposeAsync();
    }

    ValueTask IPacketPort.SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken) =>
        SendAsync(to, packet, isShared: false, isBulk, cancellationToken);

    ValueTask IPacketPort.ShareAsync(ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken) =>
        SendAsync(null, packet, isShared: true, isBulk, cancellationToken);

    /// <summary>True if packets or presence come through this filter.</summary>
    internal bool Needs(string filter) => _dataFilters.Concat(_presenceFilters).Contains(filter, StringComparer.Ordinal);

    /// <summary>True if the plan places a peer of this channel on the given agent.</summary>
    internal bool Places(AgentId agent) => _placement.Values.Contains(agent);

    /// <summary>The presence notes of an agent's workers on this channel.</summary>
    internal IReadOnlyList<HereNote> NotesOf(AgentId agent) => _presence.NotesOf(agent);

    /// <summary>Accepts a packet if it is addressed to this worker or its role.</summary>
    internal void Take(DataTopic topic, ReadOnlySequence<byte> message)
    {
        var isMine =
            topic.Channel == Endpoint.Channel
            && topic.Group == Endpoint.Group
            && topic.Job == Endpoint.Job
            && (topic.To == Endpoint.Self.Value || topic.To == Endpoint.Role.Value);
        if (!isMine)
        {
            return;
        }

        if (Envelope.Open(message) is not var (sender, packet))
        {
            _exchange.TakeNameless(topic.Agent);
        }
        else if (sender != Endpoint.Self || topic.Agent != Endpoint.Agent)
        {
            _direct?.Heard(topic.Agent);
            _exchange.Take(topic.Agent, sender, packet);
        }
    }

    /// <summary>Called when one of the connections is usable again.</summary>
    internal void Reconnected() => _exchange.Reconnected();

    private async ValueTask SendAsync(
        WorkerId? to,
        ReadOnlySequence<byte> packet,
        bool isShared,
        bool isBulk,
        CancellationToken cancellationToken
    )
    {
        var message = Envelope.Wrap(_envelope, packet);
        foreach (var addressee in _direct?.Send(to, message, isBulk) ?? [to])
        {
            await (
                addressee is { } worker
                    ? _broker.SendAsync(worker, message, isBulk, cancellationToken)
                    : _broker.BroadcastAsync(message, isShared, isBulk, cancellationToken)
            );
        }
    }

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
        _early.Clear();
        _exchange.Leave();
    }

    private Task ReleaseAsync(string[] ofPresence, CancellationToken cancellationToken) =>
        Task.WhenAll(
            _session.Control.UnsubscribeAsync(ofPresence, cancellationToken),
            _session.Bulk.UnsubscribeAsync([_session.Topics.WorkerFilter(Endpoint), .. _roleTopic.End()], cancellationToken)
        );
}
