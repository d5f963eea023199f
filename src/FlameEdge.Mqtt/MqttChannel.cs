using System.Buffers;
using System.Collections.Concurrent;
using System.Text.Json;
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

/// <summary>A worker's end of a channel over MQTT: presence and transfer, tied to topics.</summary>
internal sealed class MqttChannel : IChannel, IPlacedChannel, IMeteredChannel, IChannelDiagnostics, IPacketPort
{
    // Subscriptions that are added at a time to read retained messages again.
    private const int AskedAtOnce = 16;

    // What a topic of up to 256 bytes and the packet's properties may add to a payload.
    private const int PacketOverhead = 512;

    private readonly MqttSession session;
    private readonly Exchange exchange;
    private readonly PresenceTable presence;
    private readonly AsyncLock membership = new();
    private readonly string hereTopic;
    private readonly string[] dataFilters;
    private readonly PlacementDictionary placement;
    private readonly RetainedRecheck look;
    private readonly DirectSender? direct;
    private readonly PresenceFilters filters;
    private readonly ConcurrentDictionary<WorkerId, long> unseen = new();
    private volatile string[] presenceFilters = [];
    private volatile bool isJoined;
    private int isDisposed;

    /// <param name="session">The agent's.</param>
    /// <param name="endpoint">Who stands here.</param>
    /// <param name="isDirect">True where packets go to the peers' agents themselves, and over the broker only to those who are not reached.</param>
    public MqttChannel(MqttSession session, ChannelEndpoint endpoint, bool isDirect = false)
    {
        this.session = session;
        endpoint = endpoint with { Placement = placement = new PlacementDictionary(endpoint.Placement) };
        var logger = session.Loggers.CreateLogger<Exchange>();
        exchange = new(endpoint, this, session.Options.Transfer, session.NextMessageId, session.Time, logger) { UnseenRun = NoteUnseen };
        presence = new PresenceTable(endpoint, session.Options.Presence, session.Time, exchange.Arrived, exchange.Departed);
        direct = isDirect ? new DirectSender(session, endpoint, presence, () => exchange.Peers) : null;
        hereTopic = session.Topics.Here(endpoint, endpoint.Agent, endpoint.Self);
        dataFilters = session.Topics.DataFilters(endpoint);
        filters = new PresenceFilters(session, endpoint);
        look = new RetainedRecheck(
            token => AskAsync(MissingFilters(), token),
            () => exchange.Peers.Count < placement.Count,
            session.Time,
            session.Logger);
        look.Start();
    }

    public ChannelEndpoint Endpoint => exchange.Endpoint;

    public IReadOnlyList<Peer> Peers => exchange.Peers;

    /// <summary>True where packets go to the peers' agents themselves.</summary>
    public bool IsDirect => direct is not null;

    public ChannelTraffic Traffic => exchange.Traffic;

    public ChannelDrops Drops => exchange.Drops;

    public long PeakAssemblyBytes => exchange.PeakAssemblyBytes;

    // The broker's bound holds for direct channels too: it may have to step in at any time.
    int IPacketPort.MaximumPacketBytes => Math.Min(Math.Min(session.Control.MaximumPacketBytes, session.Bulk.MaximumPacketBytes) - PacketOverhead, IsDirect ? PeerFrame.LongestPacket : int.MaxValue);

    int IPacketPort.RefusedPacketBytes => Math.Min(session.Control.RefusedPacketBytes, session.Bulk.RefusedPacketBytes);

    int IPacketPort.QuickPacketBytes => IsDirect ? int.MaxValue : session.Bulk.Speed.PacketBytes;

    TimeSpan IPacketPort.Pace => IsDirect ? TimeSpan.Zero : session.Control.Speed.RoundTrip + session.Bulk.PacketTime;

    bool IPacketPort.IsReceiving => !IsDirect && session.Bulk.IsReceiving;

    TimeSpan IPacketPort.Silence => IsDirect ? TimeSpan.MaxValue : session.Bulk.Silence;

    // Half of what the broker keeps for us, which all our channels share: what was granted before another sender came, and answers, are on their way too.
    (int Packets, long Bytes) IPacketPort.Room
    {
        get
        {
            var profile = session.Options.Profile;
var share = 2 * Math.Max(1, session.ListeningCount);
            var bytes = Math.Min(profile.QueuedBytes ?? long.MaxValue, IsDirect ? session.Options.Direct.QueueBytes : long.MaxValue);
            return (Math.Max(1, (profile.QueuedPackets ?? int.MaxValue) / share), Math.Max(1, bytes / share));
        }
    }

    public async Task JoinAsync(PeerCard card, CancellationToken cancellationToken)
    {
        using var held = await membership.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(isDisposed != 0, this);
        if (!isJoined)
        {
            // Subscribe before announcing, so that no packet is sent to a worker that cannot receive it.
            await ListenAsync(cancellationToken);
        }

        var note = new HereNote(session.SessionId, Endpoint.Incarnation, card.Samples)
        {
            Peer = IsDirect ? await session.Direct.ListenAsync(cancellationToken) : null,
            Replica = card.Replica,
            Data = card.Data,
        };
        await session.RetainAsync(hereTopic, JsonSerializer.SerializeToUtf8Bytes(note, PresenceJson.Default.HereNote), cancellationToken);
    }

    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        using var held = await membership.EnterAsync(cancellationToken);
        if (!isJoined)
        {
            return;
        }

        Unlisten();
        try
        {
            await session.ClearAsync(hereTopic, cancellationToken);
        }
        finally
        {
            await ReleaseAsync(presenceFilters, cancellationToken);
        }
    }

    public async Task PlaceAsync(IReadOnlyDictionary<WorkerId, AgentId> placement, CancellationToken cancellationToken)
    {
        using var held = await membership.EnterAsync(cancellationToken);
        var added = placement.Where(peer => !this.placement.TryGetValue(peer.Key, out var agent) || agent != peer.Value).ToList();
        presence.Moved(this.placement.Replace(placement));
        if (!isJoined)
        {
            return;
        }

        var former = presenceFilters;
        presenceFilters = filters.Choose();
        string[] fresh = [.. presenceFilters.Except(former, StringComparer.Ordinal)];
        try
        {
            await session.Control.SubscribeOrRetryAsync(fresh, cancellationToken);
        }
        finally
        {
            await session.Control.UnsubscribeAsync([.. former.Except(presenceFilters, StringComparer.Ordinal)], cancellationToken);
        }

        // A note that came through a wildcard was ignored while its worker had no place.
        await AskAsync(filters.Of(added, presenceFilters).Except(fresh, StringComparer.Ordinal), cancellationToken);
    }

    public Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken) => exchange.SendAsync(to, message, cancellationToken);

    public Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken) => exchange.BroadcastAsync(message, quorum, cancellationToken);

    public IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken) => exchange.ReceiveAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref isDisposed, 1) != 0)
        {
            return;
        }

        using var bound = new CancellationTokenSource(session.Options.ConnectTimeout, session.Time);
        try
        {
            await LeaveAsync(bound.Token);
        }
        catch (Exception exception) when (exception is ChannelException || ConnectionTrouble.Is(exception))
        {
            // Without a broker nobody can be told; the agent's life sign will show it.
        }

        await look.DisposeAsync();
        presence.Dispose();
        await exchange.DisposeAsync();
    }

    async ValueTask IPacketPort.SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken)
    {
        foreach (var addressee in direct?.Send(to, packet, isBulk) ?? [to])
        {
            await session.LinkFor(isBulk).PublishOnceAsync(session.Topics.Data(Endpoint, addressee), packet, cancellationToken);
        }
    }

    /// <summary>True if packets or presence come through this filter.</summary>
    internal bool Needs(string filter) => dataFilters.Concat(presenceFilters).Contains(filter, StringComparer.Ordinal);

    /// <summary>True where the plan puts a worker that may be met here on this agent.</summary>
    internal bool Places(AgentId agent) => placement.Values.Contains(agent);

    /// <summary>What the workers of an agent that are present here have posted.</summary>
    internal IReadOnlyList<HereNote> NotesOf(AgentId agent) => presence.NotesOf(agent);

    /// <summary>Takes a packet if it is meant for this worker or its role.</summary>
    internal void Take(DataTopic topic, ReadOnlySequence<byte> packet)
    {
        var isMine = topic.Channel == Endpoint.Channel && topic.Group == Endpoint.Group && topic.Job == Endpoint.Job
            && (topic.To == Endpoint.Self.Value || topic.To == Endpoint.Role.Value);
        var isOwn = topic.Worker == Endpoint.Self && topic.Agent == Endpoint.Agent;
        if (isMine && !isOwn)
        {
            exchange.Take(topic.Agent, topic.Worker, packet);
        }
    }

    /// <summary>Takes a worker's presence note; empty where it was cleared.</summary>
    internal void Here(HereTopic topic, byte[] note)
    {
        if (topic.Channel != Endpoint.Channel || topic.Group != Endpoint.Group || topic.Job != Endpoint.Job || topic.Worker == Endpoint.Self)
        {
            return;
        }

        var read = PresenceJson.ReadHere(note);
        if (read is not null || note.Length == 0)
        {
            presence.Here(topic.Agent, topic.Worker, read);
            ToldOfPresence();
        }
    }

    /// <summary>Takes an agent's life sign.</summary>
    internal void Alive(AgentId agent, AliveNote note)
    {
        presence.Alive(agent, note);
        ToldOfPresence();
    }

    /// <summary>The control connection is new: presence is about to be told again.</summary>
    internal void Connecting() => presence.Reconnected();

    /// <summary>One of the connections may be used again.</summary>
    internal void Reconnected() => exchange.Reconnected();

    // A link holds its filters from the call on, also if the broker refuses one. After a failure the channel can join again.
    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        session.Listen(this);
        presenceFilters = filters.Choose();
        isJoined = true;
        string[] held = [];
        try
        {
            await session.Bulk.SubscribeAsync(dataFilters, cancellationToken);
            held = presenceFilters;
            await session.Control.SubscribeAsync(held, cancellationToken);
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
        isJoined = false;
        filters.Release();
        session.Unlisten(this);
        presence.Clear();
        exchange.Leave();
    }

    private Task ReleaseAsync(string[] ofPresence, CancellationToken cancellationToken) => Task.WhenAll(
        session.Control.UnsubscribeAsync(ofPresence, cancellationToken), session.Bulk.UnsubscribeAsync(dataFilters, cancellationToken));

    private void ToldOfPresence()
    {
        if (IsDirect)
        {
            session.Direct.PresenceChanged();
        }
    }

    private void NoteUnseen(WorkerId worker, long incarnation)
    {
        unseen[worker] = incarnation;
        look.Hurry();
    }

    // A peer is missing too if a newer run of it has sent packets.
    private string[] MissingFilters()
    {
        var here = exchange.Peers
            .Where(peer => peer.Incarnation >= unseen.GetValueOrDefault(peer.Worker))
            .Select(peer => peer.Worker)
            .ToHashSet();
        unseen.Clear();
        return filters.Of([.. placement.Where(peer => !here.Contains(peer.Key))], presenceFilters);
    }

    // A subscription brings the retained messages again. One that the channel holds outlasts this.
    private async Task AskAsync(IEnumerable<string> wanted, CancellationToken cancellationToken)
    {
        foreach (var batch in wanted.Chunk(AskedAtOnce).TakeWhile(_ => isJoined))
        {
            try
            {
                await session.Control.SubscribeAsync(batch, cancellationToken);
            }
            catch (ChannelException)
            {
                // The link logs missing rights, and the next recheck asks again.
                return;
            }
            finally
            {
                await session.Control.UnsubscribeAsync(batch, cancellationToken);
            }
        }
    }
}
