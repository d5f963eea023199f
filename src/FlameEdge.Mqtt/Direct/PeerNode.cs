using System.Buffers;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Channels.Presence;
using FlameEdge.Mqtt.Metering;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Direct;

/// <summary>An agent among its peers: it listens, knows who may come in, and keeps one way to each.</summary>
internal sealed partial class PeerNode : IAsyncDisposable
{
    // What is told of those who are turned away; more is only noise.
    private const int Complaints = 64;
    private const string UnknownAddress = "an unknown address";
    private static readonly TimeSpan RestartPause = TimeSpan.FromSeconds(1);

    private readonly MqttSession session;
    private readonly DirectOptions options;
    private readonly PeerTrust trust;
    private readonly PeerHandshake handshake;
    private readonly ILogger logger;
    private readonly Lock gate = new();
    private readonly AsyncLock listening = new();
    private readonly SemaphoreSlim handshakes;
    private readonly TaskGroup tasks;
    private readonly Dictionary<AgentId, PeerLink> links = [];
    private readonly HashSet<string> complaints = [];
    private readonly Signal presence = new();
    private PeerListener? listener;
    private long queuedBytes;
    private long sent;
    private long received;

    public PeerNode(MqttSession session)
    {
        this.session = session;
        options = session.Options.Direct;
        logger = session.Loggers.CreateLogger<PeerNode>();
        trust = new PeerTrust(session.Options, session.Agent, session.Time);
        handshake = new PeerHandshake(session.Agent, session.SessionId, session.Topics, trust, options, session.Time);
        handshakes = new SemaphoreSlim(options.MaximumHandshakes);
        tasks = new TaskGroup(FailureLog.Of(logger, "Keeping the direct connections"));
        tasks.StartAndRestart(RestartPause, session.Time, BeatAsync);
    }

    /// <summary>Bytes of packets so far; those that went over the broker not included.</summary>
    public MqttTraffic Traffic => new(Interlocked.Read(ref sent), Interlocked.Read(ref received));

    /// <summary>Begins to listen, where it does not yet; what to announce, or null where it cannot: then it may still reach others.</summary>
    public async Task<PeerAddress?> ListenAsync(CancellationToken cancellationToken)
    {
        using var held = await listening.EnterAsync(cancellationToken);
        ObjectDisposedException.ThrowIf(tasks.Stopping.IsCancellationRequested, this);
        try
        {
            if (listener is null)
            {
                listener = await PeerListener.StartAsync(options, session.Options.Host, trust.Fingerprint, cancellationToken);
                tasks.StartAndRestart(RestartPause, session.Time, stopping => AcceptAsync(listener, stopping));
            }
        }
        catch (SocketException exception)
        {
            LogDeaf(exception.Message);
        }

        return listener?.Address;
    }

    /// <summary>A copy of a packet for <see cref="TrySend"/>, the caller's to release; null where so much is under way already that this one is dropped.</summary>
    public SharedPacket? Copy(ReadOnlySequence<byte> packet, bool isBulk)
    {
        if (Interlocked.Add(ref queuedBytes, packet.Length) > options.TotalQueueBytes && isBulk)
        {
            Interlocked.Add(ref queuedBytes, -packet.Length);
            Queues.CountDrop("direct packets");
            return null;
        }

        return new SharedPacket(packet, length => Interlocked.Add(ref queuedBytes, -length));
    }

    /// <summary>Takes a packet for an agent; false where it must go over the broker.</summary>
    public bool TrySend(AgentId agent, HereNote note, QueuedPacket packet) => LinkTo(agent) is { } link && link.TrySend(note, packet);

    /// <summary>Somebody's presence has changed: who waited to be known may be.</summary>
    public void PresenceChanged() => presence.Send();

    public async ValueTask DisposeAsync()
    {
        await tasks.DisposeAsync();
        listener?.Dispose();
        PeerLink[] all;
        lock (gate)
        {
            all = [.. links.Values];
            links.Clear();
        }

        await Task.WhenAll(all.Select(link => link.DisposeAsync().AsTask()));
        trust.Dispose();
        handshakes.Dispose();
    }

    private PeerLink? LinkTo(AgentId agent)
    {
        lock (gate)
        {
            if (tasks.Stopping.IsCancellationRequested)
            {
                return null;
            }

            if (!links.TryGetValue(agent, out var link))
            {
                links[agent] = link = new PeerLink(session.Agent, agent, handshake, Take, RelayAsync, Sent, options, session.Time, logger);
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
            // The peer has gone, or the process is out of files. The group starts this loop again.
            Complain(UnknownAddress, exception.Message);
        }
    }

    private void Admit(Socket socket)
    {
        if (!handshakes.Wait(0))
        {
            Queues.CountDrop("handshakes");
            socket.Dispose();
            return;
        }

        tasks.Add(stopping => WelcomeAsync(socket, stopping));
    }

    private async Task WelcomeAsync(Socket socket, CancellationToken stopping)
    {
        await Task.Yield(); // The handshake must not delay the next connection.
        string? from = null;
        try
        {
            from = socket.RemoteEndPoint?.ToString();
            var connection = await handshake.AcceptAsync(socket, JudgeAsync, stopping);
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
            Complain(from ?? UnknownAddress, PeerTrouble.Of(exception));
        }
        finally
        {
            handshakes.Release();
        }
    }

    /// <summary>Believed is who stands in the plan of a channel here, is present on it as the broker tells, with this very run, and shows the certificate that belongs to it.
    /// Whoever is quicker than the news of his presence is waited for, as long as a handshake may take.</summary>
    private async Task<string?> JudgeAsync(AgentId agent, string run, X509Certificate2 shown, CancellationToken cancellationToken)
    {
        while (true)
        {
            var change = presence.Next;
            var channels = session.DirectChannels.Where(channel => channel.Places(agent)).ToList();
            if (channels.Count == 0)
            {
                return "it is not on a channel of this agent";
            }

            if (channels.SelectMany(channel => channel.NotesOf(agent)).FirstOrDefault(note => note.Session == run) is { } note)
            {
                return trust.Fault(shown, agent, note.Peer?.Fingerprint) is { } fault ? $"it uses the name {agent}: {fault}" : null;
            }

            await change.WaitAsync(cancellationToken);
        }
    }

    private void Sent(int bytes)
    {
        Interlocked.Add(ref sent, bytes);
        NetworkMetrics.Sent(bytes, isDirect: true);
    }

    private void Take(PeerLink link, string topic, ReadOnlyMemory<byte> packet)
    {
        switch (session.Topics.Read(topic))
        {
            case DataTopic data when data.Agent == link.Agent:
                Interlocked.Add(ref received, packet.Length);
                NetworkMetrics.Received(packet.Length, isDirect: true);
                session.TakeDirect(data, new ReadOnlySequence<byte>(packet));
                break;
            case AliveTopic alive when alive.Agent == link.Agent:
                break;
            default:
                throw new Diagnostics.PayloadException($"{link.Agent} sent a message under another name");
        }
    }

    private async ValueTask RelayAsync(string topic, QueuedPacket packet, CancellationToken cancellationToken) =>
        await session.LinkFor(packet.IsBulk).PublishOnceAsync(topic, new ReadOnlySequence<byte>(packet.Packet.Bytes), cancellationToken);

    private async Task BeatAsync(CancellationToken stopping)
    {
        using var timer = new PeriodicTimer(options.HeartbeatEvery, session.Time);
        while (await timer.WaitForNextTickAsync(stopping))
        {
            PeerLink[] left, kept;
            lock (gate)
            {
                left = [.. links.Values.Where(link => !session.DirectChannels.Any(channel => channel.NotesOf(link.Agent).Count > 0))];
                kept = [.. links.Values.Except(left)];
                foreach (var link in left)
                {
                    links.Remove(link.Agent);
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

    private void Complain(string from, string why)
    {
        bool isNews;
        lock (gate)
        {
            isNews = complaints.Count < Complaints && complaints.Add(why);
        }

        if (isNews)
        {
            LogTurnedAway(from, why);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "No other agent can connect to this one directly ({Cause}). Messages go through the broker where it cannot connect itself. Set peer.listen, peer.announce and peer.ports.")]
    private partial void LogDeaf(string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "A connection from {From} was refused: {Why}. Further ones of this kind are not logged.")]
    private partial void LogTurnedAway(string from, string why);
}
