using FlameEdge.Channels.Presence;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Polly;
using Polly.Retry;

namespace FlameEdge.Mqtt.Direct;

/// <summary>The way to one agent: its connections, of which one is written to, what waits for it, and the attempts to reach it.</summary>
/// <remarks>A packet that was on a connection when that broke is lost; the transfer protocol asks for it again. Nobody waits here for a peer: one that is stuck fills its own queue.</remarks>
internal sealed partial class PeerLink : IAsyncDisposable
{
    // Two that open at the same time, one that comes back before the old is noticed: more is nonsense.
    private const int MaximumConnections = 4;

    // Then it is left alone until there is something to send.
    private const int MaximumAttempts = 10;

    private readonly AgentId self;
    private readonly AgentId agent;
    private readonly PeerHandshake handshake;
    private readonly Action<PeerLink, string, ReadOnlyMemory<byte>> received;
    private readonly Func<string, QueuedPacket, CancellationToken, ValueTask> relay;
    private readonly Action<int> sent;
    private readonly DirectOptions options;
    private readonly ILogger logger;
    private readonly ResiliencePipeline redial;
    private readonly Lock gate = new();
    private readonly PacketQueue queue;
    private readonly Wakeup work = new();
    private readonly TaskGroup tasks;
    private readonly List<PeerConnection> open = [];
    private PeerConnection? best;
    private HereNote? note;
    private Task dialing = Task.CompletedTask;
    private TaskCompletionSource reached = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool isUnreachable;
    private bool isBeatDue;
    private bool isClosed;

    /// <param name="self">This agent.</param>
    /// <param name="agent">The other.</param>
    /// <param name="handshake">Opens connections.</param>
    /// <param name="received">Told every frame; must be quick, and copy what it keeps.</param>
    /// <param name="relay">Publishes at the broker.</param>
    /// <param name="sent">Told the bytes of every packet that went straight to the agent.</param>
    /// <param name="options">Bounds.</param>
    /// <param name="time">The clock of retries.</param>
    /// <param name="logger">Hears of losses and returns.</param>
    public PeerLink(
        AgentId self,
        AgentId agent,
        PeerHandshake handshake,
        Action<PeerLink, string, ReadOnlyMemory<byte>> received,
        Func<string, QueuedPacket, CancellationToken, ValueTask> relay,
        Action<int> sent,
        DirectOptions options,
        TimeProvider time,
        ILogger logger)
    {
        this.self = self;
this.agent = agent;
this.handshake = handshake;
this.received = received;
this.relay = relay;
this.sent = sent;
this.options = options;
this.logger = logger;
        queue = new PacketQueue(options.QueueBytes);
        redial = new ResiliencePipelineBuilder { TimeProvider = time, Name = $"dial {agent}" }
            .AddRetry(new RetryStrategyOptions
            {
                ShouldHandle = static attempt => ValueTask.FromResult(attempt.Outcome.Exception is { } exception && PeerTrouble.Is(exception)),
                MaxRetryAttempts = MaximumAttempts,
                BackoffType = DelayBackoffType.Exponential,
                UseJitter = true,
                Delay = options.RetryAfter,
                MaxDelay = options.RetryAtMost,
            })
            .Build();
        tasks = new TaskGroup(FailureLog.Of(logger, $"The direct connection with {agent}"));
        tasks.StartAndRestart(options.RetryAfter, time, WriteAllAsync);
    }

    /// <summary>The agent at the other end.</summary>
    public AgentId Agent => agent;

    /// <summary>Takes a packet for the agent; false where it must go over the broker, because the agent is not reached at present.</summary>
    /// <param name="present">What the agent has posted last.</param>
    /// <param name="packet">The packet; its bytes are held for as long as they are needed.</param>
    public bool TrySend(HereNote present, QueuedPacket packet)
    {
        lock (gate)
        {
            note = present;
            if (best is null && isUnreachable)
            {
                Dial();
                return false;
            }

            if (isClosed || !queue.TryAdd(packet))
            {
                return !isClosed;
            }
        }

        work.Send();
        return true;
    }

    /// <summary>Takes over a connection that has been established; who waited for one goes on.</summary>
    public void Add(PeerConnection connection)
    {
        PeerConnection? surplus;
        bool isNews;
        lock (gate)
        {
            if (isClosed)
            {
                connection.Dispose();
                return;
            }

            open.Add(connection);
            tasks.Add(stopping => ReadAsync(connection, stopping));
            Choose();
            surplus = open.Count > MaximumConnections ? open.First(other => other != best) : null;
            isNews = isUnreachable;
isUnreachable = false;
            reached.TrySetResult();
        }

        surplus?.Dispose();
        if (isNews)
        {
            LogReached(agent);
        }
    }

    /// <summary>Time has passed: says that this side lives, and gives up what is stuck.</summary>
    public void Beat()
    {
        lock (gate)
        {
            foreach (var connection in open.Where(one => one.IsStuck(options.SilentAfter)).ToList())
            {
                connection.Dispose();
            }

            if (best is null || isBeatDue)
            {
                return;
            }

            isBeatDue = true;
        }

        work.Send();
    }

    public async ValueTask DisposeAsync()
    {
        lock (gate)
        {
            isClosed = true;
            foreach (var connection in open)
            {
                connection.Dispose();
            }
        }

        await tasks.DisposeAsync();
        while (queue.Take() is { } packet)
        {
            packet.Packet.Release();
        }
    }

    private async Task WriteAllAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            bool mustBeat;
            QueuedPacket? packet;
            lock (gate)
            {
                mustBeat = isBeatDue;
                isBeatDue = false;
                packet = mustBeat ? null : queue.Take();
            }

            if (packet is null)
            {
                await (mustBeat ? WriteAsync(best, handshake.GreetingTopic, handshake.Greeting) : work.WaitAsync(stopping));
                continue;
            }

            try
            {
                await CarryAsync(packet);
            }
            finally
            {
                packet.Packet.Release();
            }
        }
    }

    private async Task CarryAsync(QueuedPacket packet)
    {
        // The second try is for a connection that was lost without anybody having noticed.
        for (var attempt = 0; attempt < 2; attempt++)
        {
            if (await ReachAsync() is not { } connection)
            {
                foreach (var topic in packet.Relays)
                {
                    await relay(topic, packet, tasks.Stopping);
                }

                return;
            }

            if (await WriteAsync(connection, packet.Topic, packet.Packet.Bytes))
            {
                sent(packet.Packet.Bytes.Length);
                return;
            }
        }
    }

    private async Task<bool> WriteAsync(PeerConnection? connection, string topic, ReadOnlyMemory<byte> packet)
    {
        if (connection is null)
        {
            return false;
        }

        try
        {
            await connection.WriteAsync(topic, packet, tasks.Stopping);
            return true;
        }
        catch (Exception exception) when (PeerTrouble.Is(exception))
        {
            tasks.Stopping.ThrowIfCancellationRequested();
            Remove(connection, PeerTrouble.Of(exception));
            return false;
        }
    }

    /// <summary>The connection to write to, after one attempt to open it where there is none; null where that fails.</summary>
    private async Task<PeerConnection?> ReachAsync()
    {
        Task attempt;
        lock (gate)
        {
            if (best is not null || isUnreachable)
            {
                return best;
            }

            Dial();
            attempt = reached.Task;
        }

        await attempt.WaitAsync(tasks.Stopping);
        return best;
    }

    private void Dial()
    {
        if (dialing.IsCompleted && !isClosed)
        {
            reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            dialing = tasks.Start(DialAsync);
        }
    }

    private async Task DialAsync(CancellationToken stopping)
    {
        await Task.Yield(); // Begun under the lock.
        try
        {
            await redial.ExecuteAsync(async token => await AttemptAsync(token), stopping);
        }
        catch (Exception exception) when (PeerTrouble.Is(exception))
        {
            // The link is disposed, or Fail has logged the cause. The next packet starts new attempts.
        }
    }

    private async Task AttemptAsync(CancellationToken cancellationToken)
    {
        HereNote present;
        lock (gate)
        {
            if (best is not null)
            {
                return;
            }

            present = note!; // Nobody dials before somebody sends.
        }

        try
        {
            Add(await handshake.DialAsync(agent, present, cancellationToken));
        }
        catch (Exception exception) when (!tasks.Stopping.IsCancellationRequested)
        {
            // Also after an unexpected error: the writer waits for the result of this attempt.
            Fail(present, exception);
            throw;
        }
    }

    private void Fail(HereNote present, Exception exception)
    {
        bool isNews;
        lock (gate)
        {
            isNews = best is null && !isUnreachable;
            isUnreachable = best is null;
            reached.TrySetResult();
        }

        if (isNews)
        {
            LogUnreachable(agent, present.Peer is { } address ? $"{address.Host}:{address.Port}" : "no address", PeerTrouble.Of(exception));
        }
    }

    private async Task ReadAsync(PeerConnection connection, CancellationToken stopping)
    {
        await Task.Yield(); // Begun under the lock.
        var why = "an unexpected error";
        try
        {
            while (await connection.ReadAsync(PeerFrame.LongestPacket, (topic, packet) => received(this, topic, packet), stopping))
            {
                // Until it ends.
            }

            why = "closed by the other side";
        }
        catch (Exception exception) when (PeerTrouble.Is(exception))
        {
            why = PeerTrouble.Of(exception);
        }
        finally
        {
            Remove(connection, why);
        }
    }

    private void Remove(PeerConnection connection, string why)
    {
        bool isNews;
        lock (gate)
        {
            isNews = open.Remove(connection) && !isClosed;
            Choose();
        }

        connection.Dispose();
        if (isNews)
        {
            LogLost(agent, why);
        }
    }

    /// <summary>Both sides must choose the same: of the newest run of the other process the connection that the agent of the smaller name has opened last.</summary>
    private void Choose()
    {
        var doesDial = string.CompareOrdinal(self.Value, agent.Value) < 0;
        var ofRun = open.FindAll(connection => connection.Session == open[^1].Session);
        best = ofRun.LastOrDefault(connection => connection.IsDialed == doesDial) ?? ofRun.LastOrDefault();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Agent} cannot be reached directly at {Address} ({Cause}): messages go through the broker until it can.")]
    private partial void LogUnreachable(AgentId agent, string address, string cause);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Agent} can be reached directly again.")]
    private partial void LogReached(AgentId agent);

    [LoggerMessage(Level = LogLevel.Debug, Message = "A direct connection with {Agent} has ended ({Cause}).")]
    private partial void LogLost(AgentId agent, string cause);
}
