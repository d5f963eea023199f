using FlameEdge.Channels.Presence;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using Polly;
using Polly.Retry;

namespace FlameEdge.Mqtt.Direct;

/// <summary>The link to one agent: its connections, its queue, and the attempts to connect. Only one connection is written to.</summary>
/// <remarks>
/// A packet on a broken connection is lost, and the transfer protocol requests it again. Senders never wait: a stuck peer only fills its
/// own queue.
/// </remarks>
internal sealed partial class PeerLink : IAsyncDisposable
{
    // Both sides may connect at the same time, and may reconnect before a loss is noticed. More connections are never needed.
    private const int MaximumConnections = 4;

    // After these attempts, the link waits until there is a packet to send.
    private const int MaximumAttempts = 10;

    private readonly AgentId _self;
    private readonly AgentId _agent;
    private readonly PeerHandshake _handshake;
    private readonly Action<PeerLink, string, ReadOnlyMemory<byte>> _received;
    private readonly Func<string, QueuedPacket, CancellationToken, ValueTask> _relay;
    private readonly Action<int> _sent;
    private readonly DirectOptions _options;
    private readonly ILogger _logger;
    private readonly ResiliencePipeline _redial;
    private readonly Lock _gate = new();
    private readonly PacketQueue _queue;
    private readonly Wakeup _work = new();
    private readonly TaskGroup _tasks;
    private readonly List<PeerConnection> _open = [];
    private PeerConnection? _best;
    private HereNote? _note;
    private Task _dialing = Task.CompletedTask;
    private TaskCompletionSource _reached = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Obstacle? _obstacle;
    private bool _isBeatDue;
    private bool _isClosed;

    /// <param name="self">This agent.</param>
    /// <param name="agent">The other agent.</param>
    /// <param name="handshake">Opens connections.</param>
    /// <param name="received">Called with every frame. It must be quick, and copy what it keeps.</param>
    /// <param name="relay">Publishes at the broker.</param>
    /// <param name="sent">Called with the size of every packet that was sent directly.</param>
    /// <param name="options">The limits and timeouts.</param>
    public PeerLink(
        AgentId self,
        AgentId agent,
        PeerHandshake handshake,
        Action<PeerLink, string, ReadOnlyMemory<byte>> received,
        Func<string, QueuedPacket, CancellationToken, ValueTask> relay,
        Action<int> sent,
        DirectOptions options,
        TimeProvider time,
        ILogger logger
    )
    {
        _self = self;
        _agent = agent;
        _handshake = handshake;
        _received = received;
        _relay = relay;
        _sent = sent;
        _options = options;
        _logger = logger;
        _queue = new PacketQueue(options.QueueBytes);
        _redial = new ResiliencePipelineBuilder { TimeProvider = time, Name = $"dial {agent}" }
            .AddCancellableRetry(
                new RetryStrategyOptions
                {
                    ShouldHandle = static attempt =>
                        ValueTask.FromResult(attempt.Outcome.Exception is { } exception && PeerTrouble.Is(exception)),
                    MaxRetryAttempts = MaximumAttempts,
                    BackoffType = DelayBackoffType.Exponential,
                    UseJitter = true,
                    Delay = options.RetryAfter,
                    MaxDelay = options.RetryAtMost,
                }
            )
            .Build();
        _tasks = new TaskGroup(FailureLog.Of(logger, $"The direct connection with {agent}"));
        _tasks.StartAndRestart(options.RetryAfter, time, WriteAllAsync);
    }

    /// <summary>The agent at the other end.</summary>
    public AgentId Agent => _agent;

    /// <summary>Why the agent is unreachable; null if it is connected, or no attempt has failed since it was.</summary>
    public Obstacle? Obstacle => _obstacle;

    /// <summary>
    /// Queues a packet for the agent. Returns false if the agent is unreachable, so that the packet must go through the broker.
    /// </summary>
    /// <param name="present">The agent's latest presence note.</param>
    /// <param name="packet">The packet; its bytes are held for as long as they are needed.</param>
    public bool TrySend(HereNote present, QueuedPacket packet)
    {
        lock (_gate)
        {
            _note = present;
            if (_best is null && _obstacle is not null)
            {
                Dial();
                return false;
            }

            if (_isClosed || !_queue.TryAdd(packet))
            {
                return !_isClosed;
            }
        }

        _work.Send();
        return true;
    }

    /// <summary>Takes over an established connection, and wakes the writer that waits for one.</summary>
    public void Add(PeerConnection connection)
    {
        PeerConnection? surplus;
        bool isNews;
        lock (_gate)
        {
            if (_isClosed)
            {
                connection.Dispose();
                return;
            }

            // The obstacle must be gone before the first packet is read.
            isNews = _obstacle is not null;
            _obstacle = null;
            _open.Add(connection);
            _tasks.Add(stopping => ReadAsync(connection, stopping));
            Choose();
            surplus = _open.Count > MaximumConnections ? _open.First(other => other != _best) : null;
            _reached.TrySetResult();
        }

        surplus?.Dispose();
        if (isNews)
        {
            LogReached(_agent);
        }
    }

    /// <summary>Schedules a heartbeat, and closes stuck connections.</summary>
    public void Beat()
    {
        lock (_gate)
        {
            foreach (var connection in _open.Where(one => one.IsStuck(_options.SilentAfter)).ToList())
            {
                connection.Dispose();
            }

            if (_best is null || _isBeatDue)
            {
                return;
            }

            _isBeatDue = true;
        }

        _work.Send();
    }

    public async ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            _isClosed = true;
            foreach (var connection in _open)
            {
                connection.Dispose();
            }
        }

        await _tasks.DisposeAsync();
        while (_queue.Take() is { } packet)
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
            lock (_gate)
            {
                mustBeat = _isBeatDue;
                _isBeatDue = false;
                packet = mustBeat ? null : _queue.Take();
            }

            if (packet is null)
            {
                await (mustBeat ? WriteAsync(_best, _handshake.GreetingTopic, _handshake.Greeting) : _work.WaitAsync(stopping));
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
        // The second attempt covers a connection that was lost unnoticed.
        for (var attempt = 0; attempt < 2; attempt++)
        {
            if (await ReachAsync() is not { } connection)
            {
                foreach (var topic in packet.Relays)
                {
                    await _relay(topic, packet, _tasks.Stopping);
                }

                return;
            }

            if (await WriteAsync(connection, packet.Topic, packet.Packet.Bytes))
            {
                _sent(packet.Packet.Bytes.Length);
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
            await connection.WriteAsync(topic, packet, _tasks.Stopping);
            return true;
        }
        catch (Exception exception) when (PeerTrouble.Is(exception))
        {
            _tasks.Stopping.ThrowIfCancellationRequested();
            Remove(connection, PeerTrouble.Of(exception));
            return false;
        }
    }

    /// <summary>Returns the connection to write to. If there is none, it tries once to open one, and returns null on failure.</summary>
    private async Task<PeerConnection?> ReachAsync()
    {
        Task attempt;
        lock (_gate)
        {
            if (_best is not null || _obstacle is not null)
            {
                return _best;
            }

            Dial();
            attempt = _reached.Task;
        }

        await attempt.WaitAsync(_tasks.Stopping);
        return _best;
    }

    private void Dial()
    {
        if (_dialing.IsCompleted && !_isClosed)
        {
            _reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            _dialing = _tasks.Start(DialAsync);
        }
    }

    private async Task DialAsync(CancellationToken stopping)
    {
        await Task.Yield(); // Continue on another thread, because the caller holds the lock.
        try
        {
            await _redial.ExecuteAsync(async token => await AttemptAsync(token), stopping);
        }
        catch (Exception exception) when (PeerTrouble.Is(exception))
        {
            // The link is disposed, or Fail has logged the cause. The next packet starts new attempts.
        }
    }

    private async Task AttemptAsync(CancellationToken cancellationToken)
    {
        HereNote present;
        lock (_gate)
        {
            if (_best is not null)
            {
                return;
            }

            present = _note!; // TrySend sets the note before any dialing.
        }

        try
        {
            Add(await _handshake.DialAsync(_agent, present, cancellationToken));
        }
        catch (Exception exception) when (!_tasks.Stopping.IsCancellationRequested)
        {
            // Report unexpected errors too, because the writer waits for the result of this attempt.
            Fail(present, exception);
            throw;
        }
    }

    private void Fail(HereNote present, Exception exception)
    {
        var obstacle = Obstacle.Of(present.Peer, exception);
        bool isNews;
        lock (_gate)
        {
            isNews = _best is null && _obstacle is null;
            _obstacle = _best is null ? obstacle : null;
            _reached.TrySetResult();
        }

        if (isNews)
        {
            LogUnreachable(_agent, obstacle.Cause);
        }
    }

    private async Task ReadAsync(PeerConnection connection, CancellationToken stopping)
    {
        await Task.Yield(); // Continue on another thread, because the caller holds the lock.
        var why = "an unexpected error";
        try
        {
            while (await connection.ReadAsync(PeerFrame.LongestPacket, (topic, packet) => _received(this, topic, packet), stopping))
            {
                // Read until the connection ends.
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
        lock (_gate)
        {
            isNews = _open.Remove(connection) && !_isClosed;
            Choose();
        }

        connection.Dispose();
        if (isNews)
        {
            LogLost(_agent, why);
        }
    }

    /// <summary>
    /// Chooses the connection to write to, by a rule that gives both sides the same result. Within the peer's newest session, it prefers
    /// the latest connection opened by the agent with the smaller name.
    /// </summary>
    private void Choose()
    {
        var doesDial = string.CompareOrdinal(_self.Value, _agent.Value) < 0;
        var ofRun = _open.FindAll(connection => connection.Session == _open[^1].Session);
        _best = ofRun.LastOrDefault(connection => connection.IsDialed == doesDial) ?? ofRun.LastOrDefault();
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "An attempt to connect to {Agent} has failed ({Cause}).")]
    private partial void LogUnreachable(AgentId agent, string cause);

    [LoggerMessage(Level = LogLevel.Debug, Message = "There is a direct connection with {Agent} again.")]
    private partial void LogReached(AgentId agent);

    [LoggerMessage(Level = LogLevel.Debug, Message = "A direct connection with {Agent} has ended ({Cause}).")]
    private partial void LogLost(AgentId agent, string cause);
}
