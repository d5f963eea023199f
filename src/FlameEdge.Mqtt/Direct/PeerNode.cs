using System.Buffers;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Channels.Presence;
using FlameEdge.Mqtt.Metering;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Manages an agent's direct connections. It listens, authenticates peers, and keeps one link to each.</summary>
internal sealed partial class PeerNode : IAsyncDisposable
{
    // The maximum number of different refusals that are logged.
    private const int MaxLoggedRefusals = 64;
    private const string UnknownAddress = "an unknown address";
    private static readonly TimeSpan s_restartPause = TimeSpan.FromSeconds(1);

    private readonly MqttSession _session;
    private readonly DirectOptions _options;
    private readonly PeerTrust _trust;
    private readonly PeerHandshake _handshake;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();
    private readonly AsyncLock _listening = new();
    private readonly SemaphoreSlim _handshakes;
    private readonly TaskGroup _tasks;
    private readonly Dictionary<AgentId, PeerLink> _links = [];
    private readonly HashSet<string> _loggedRefusals = [];
    private readonly Signal _presence = new();
    private PeerListener? _listener;
    private long _queuedBytes;
    private long _sent;
    private long _received;

    public PeerNode(MqttSession session)
    {
        _session = session;
        _options = session.Options.Direct;
        _logger = session.Loggers.CreateLogger<PeerNode>();
        _trust = new PeerTrust(session.Options, session.Agent, session.Time);
        _handshake = new PeerHandshake(session.Agent, session.SessionId, session.Topics, _trust, _options, session.Time);
        _handshakes = new SemaphoreSlim(_options.MaximumHandshakes);
        _tasks = new TaskGroup(FailureLog.Of(_logger, "Keeping the direct connections"));
        _tasks.StartAndRestart(s_restartPause, session.Time, BeatAsync);
    }

    /// <summary>The bytes of packets that were sent and received directly, without those that went through the broker.</summary>
    public MqttTraffic Traffic => new(Interlocked.Read(ref _sent), Interlocked.Read(ref _received));

    /// <summary>
    /// Starts the listener if it is not running. Returns the address to announce; null if the agent cannot listen. Such an agent can still
    /// connect to others.
    /// </summary>
    public async Task<PeerAddress?> ListenAsync(CancellationToken cancellationToken)
    {
        using var held = await _listening.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(_tasks.Stopping.IsCancellationRequested, this);
        try
        {
            if (_listener is null)
            {
                _listener = await PeerListener.StartAsync(_options, _session.Options.Host, _trust.Fingerprint, cancellationToken);
                _tasks.StartAndRestart(s_restartPause, _session.Time, stopping => AcceptAsync(_listener, stopping));
            }
        }
        catch (SocketException exception)
        {
            LogDeaf(exception.Message);
        }

        return _listener?.Address;
    }

    /// <summary>
    /// Copies a packet for <see cref="TrySend"/>. The caller must release the copy. Returns null if the queues are full and the packet is
    /// dropped.
    /// </summary>
    public SharedPacket? Copy(ReadOnlySequence<byte> packet, bool isBulk)
    {
        if (Interlocked.Add(ref _queuedBytes, packet.Length) > _options.TotalQueueBytes && isBulk)
        {
            Interlocked.Add(ref _queuedBytes, -packet.Length);
            Queues.CountDrop("direct packets");
            return null;
        }

        return new SharedPacket(packet, length => Interlocked.Add(ref _queuedBytes, -length));
    }

    /// <summary>Queues a packet for an agent. Returns false if it must go through the broker.</summary>
    public bool TrySend(AgentId agent, HereNote note, QueuedPacket packet) => LinkTo(agent) is { } link && link.TrySend(note, packet);

    /// <summary>Returns why an agent cannot be reached; null if there is a connection, or no attempt has failed.</summary>
    public Obstacle? ObstacleTo(AgentId agent)
    {
        lock (_gate)
        {
            return _links.GetValueOrDefault(agent)?.Obstacle;
        }
    }

    /// <summary>Wakes the handshakes that wait for a peer's presence note.</summary>
    public void PresenceChanged() => _presence.Send();

    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        _listener?.Dispose();
        PeerLink[] all;
        lock (_gate)
        {
            all = [.. _links.Values];
            _links.Clear();
        }

        await Task.WhenAll(all.Select(link => link.DisposeAsync().AsTask()));
        _trust.Dispose();
        _handshakes.Dispose();
    }

    private PeerLink? LinkTo(AgentId agent)
    {
        lock (_gate)
        {
            if (_tasks.Stopping.IsCancellationRequested)
            {
                return null;
            }

            if (!_links.TryGetValue(agent, out var link))
            {
                _links[agent] = link = new PeerLink(
                    _session.Agent,
                    agent,
                    _handshake,
                    Take,
                    RelayAsync,
                    Sent,
                    _options,
                    _session.Time,
                    _logger
                );
            }

            return link;
        }
    }

    private async Task AcceptAsync(PeerListener at, CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                Admit(await at.AcceptAsync(stopping));
            }
        }
        catch (SocketException exception)
        {
            // The peer has disconnected, or the process has no free file handles. The task group restarts this loop.
            LogRefusalOnce(UnknownAddress, exception.Message);
        }
    }

    private void Admit(Socket socket)
    {
        if (!_handshakes.Wait(0))
        {
            Queues.CountDrop("handshakes");
            socket.Dispose();
            return;
        }

        _tasks.Add(stopping => WelcomeAsync(socket, stopping));
    }

    private async Task WelcomeAsync(Socket socket, CancellationToken stopping)
    {
        await Task.Yield(); // The handshake must not delay the next connection.
        string? from = null;
        try
        {
            from = socket.RemoteEndPoint?.ToString();
            var connection = await _handshake.AcceptAsync(socket, JudgeAsync, stopping);
            if (LinkTo(connection.Agent) is { } link)
            {
                link.Add(connection);
            }
            else
            {
                connection.Dispose();
            }
        }
        catch (Exception exception) when (PeerTrouble.Is(exception))
        {
            socket.Dispose();
            LogRefusalOnce(from ?? UnknownAddress, PeerTrouble.Of(exception));
        }
        finally
        {
            _handshakes.Release();
        }
    }

    /// <summary>
    /// Accepts a peer that is in a channel's plan, has a presence note with this session id, and presents its own certificate. If the note
    /// has not arrived yet, it waits until the handshake times out.
    /// </summary>
    private async Task<string?> JudgeAsync(AgentId agent, string run, X509Certificate2 shown, CancellationToken cancellationToken)
    {
        while (true)
        {
            var change = _presence.Next;
            var channels = _session.DirectChannels.Where(channel => channel.Places(agent)).ToList();
            if (channels.Count == 0)
            {
                return "it shares no channel with this agent";
            }

            if (channels.SelectMany(channel => channel.NotesOf(agent)).FirstOrDefault(note => note.Session == run) is { } note)
            {
                return _trust.Fault(shown, agent, note.Peer?.Fingerprint) is { } fault ? $"it uses the name {agent}: {fault}" : null;
            }

            await change.WaitAsync(cancellationToken);
        }
    }

    private void Sent(int bytes)
    {
        Interlocked.Add(ref _sent, bytes);
        NetworkMetrics.Sent(bytes, isDirect: true);
    }

    private void Take(PeerLink link, string topic, ReadOnlyMemory<byte> packet)
    {
        switch (_session.Topics.Read(topic))
        {
            case DataTopic data when data.Agent == link.Agent:
                Interlocked.Add(ref _received, packet.Length);
                NetworkMetrics.Received(packet.Length, isDirect: true);
                _session.TakeDirect(data, new ReadOnlySequence<byte>(packet));
                break;
            case AliveTopic alive when alive.Agent == link.Agent:
                break;
            default:
                throw new Diagnostics.PayloadException($"{link.Agent} sent a message under another name");
        }
    }

    private async ValueTask RelayAsync(string topic, QueuedPacket packet, CancellationToken cancellationToken) =>
        await _session.LinkFor(packet.IsBulk).PublishOnceAsync(topic, new ReadOnlySequence<byte>(packet.Packet.Bytes), cancellationToken);

    private async Task BeatAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(_options.HeartbeatEvery, _session.Time);
        while (await timer.WaitForNextTickAsync(stopping))
        {
            PeerLink[] left,
                kept;
            lock (_gate)
            {
                left = [.. _links.Values.Where(link => !_session.DirectChannels.Any(channel => channel.NotesOf(link.Agent).Count > 0))];
                kept = [.. _links.Values.Except(left)];
                foreach (var link in left)
                {
                    _links.Remove(link.Agent);
                }
            }

            foreach (var link in kept)
            {
                link.Beat();
            }

            foreach (var link in left)
            {
                await link.DisposeAsync();
            }
        }
    }

    private void LogRefusalOnce(string from, string why)
    {
        bool isNews;
        lock (_gate)
        {
            isNews = _loggedRefusals.Count < MaxLoggedRefusals && _loggedRefusals.Add(why);
        }

        if (isNews)
        {
            LogTurnedAway(from, why);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "No other agent can connect to this one directly ({Cause}). "
            + "Messages to peers that it cannot reach go through the broker. "
            + "Set peer.listen and peer.ports (run: --peer-listen and --peer-ports)."
    )]
    private partial void LogDeaf(string cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A connection from {From} was refused: {Why}. Further ones of this kind are not logged."
    )]
    private partial void LogTurnedAway(string from, string why);
}
