using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Sites;

/// <summary>The board at the sensors' broker. Posts never wait, and each new connection gets all retained ones again.</summary>
internal sealed class SiteBoard : ILiveBoard
{
    private const int MaxRequests = 1024;

    // MQTT 3.1.1 cannot refuse a message, so some brokers disconnect. One that merely restarts does not interrupt this many attempts.
    private const int LossesThatRefuse = 5;

    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_longestEcho = TimeSpan.FromSeconds(15);

    private readonly SiteConnection _site;
    private readonly TimeProvider _time;
    private readonly Action<string> _log;
    private readonly SiteCopies _copies = new();
    private readonly Wakeup _due = new();
    private readonly Wakeup _sweepDue = new();
    private readonly TaskCompletionSource _complete = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Channel<LiveMessage>? _requests;
    private volatile string? _copyRefusal;
    private volatile string? _signRefusal;
    private volatile string? _pingRefusal;
    private volatile bool _awaitsEcho;
    private volatile bool _isEnding;
    private volatile int _losses;
    private long _greetedAt;

    /// <param name="log">Receives a line for each fault.</param>
    public SiteBoard(SiteConnection site, TimeProvider time, Action<string> log)
    {
        _site = site;
        _time = time;
        _log = log;
        site.Received = Take;
        site.Connected = () =>
        {
            _due.Send();
            _sweepDue.Send();
        };
    }

    /// <summary>Why people at the site get no alarms or cannot act, and what to do; null if all works.</summary>
    public string? Fault => Cause is { } cause ? Describe(cause) : null;

    private string? Cause =>
        _site.Fault
        ?? _signRefusal
        ?? _pingRefusal
        ?? (_copies.HasRefused ? _copyRefusal : null)
        ?? (_losses >= LossesThatRefuse ? "the broker closes the connection after each message" : null)
        ?? (HasNoEcho ? "the broker does not pass commands on to the agent" : null);

    private bool HasNoEcho => _awaitsEcho && _site.Link.IsConnected && _time.GetElapsedTime(Volatile.Read(ref _greetedAt)) >= s_longestEcho;

    /// <inheritdoc/>
    public Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken) =>
        AddAsync(topic, payload.ToArray());

    /// <inheritdoc/>
    public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => AddAsync(topic, null);

    /// <summary>Returns the commands and answers for the agent that arrive from now on. It serves one reader.</summary>
    public async IAsyncEnumerable<LiveMessage> WatchAsync(
        AgentId? agent,
        IReadOnlyList<LiveKind> kinds,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var requests = Queues.DropOldest<LiveMessage>(MaxRequests, "monitors");
        _requests = requests;
        await foreach (var request in requests.Reader.ReadAllAsync(cancellationToken))
        {
            yield return request;
        }
    }

    /// <inheritdoc/>
    public string TextOf(LiveTopic topic) => _site.Topics.Live(topic);

    /// <inheritdoc/>
    public string AliveTextOf(AgentId agent) => _site.Topics.Alive(agent);

    /// <summary>Records that the monitors have posted all their devices. Other copies at the broker are then out of date.</summary>
    public void Complete() => _complete.TrySetResult();

    /// <summary>Records that no more posts follow, and marks the agent as lost. A clean disconnect causes no last will.</summary>
    public Task EndAsync(CancellationToken cancellationToken)
    {
        _isEnding = true;
        _due.Send();
        return RefusalOfAsync(_site.TrySignAsync(AliveNote.Lost, cancellationToken));
    }

    /// <summary>Sends until cancelled, or until no post waits after <see cref="EndAsync"/>.</summary>
    public Task RunAsync(CancellationToken cancellationToken) => TaskGroup.RunAsync(cancellationToken, SendAllAsync, SweepAsync);

    // The rights come first, because the agent's state has room for only the start of a long cause.
    private string Describe(string cause) =>
        $"sensorBroker.alarms fails; check that the agent may read and write {_site.Topics.AllLive(_site.Agent)} "
        + $"and write {AliveTextOf(_site.Agent)} there: {cause.TrimEnd('.')}";

    private void Take(LiveMessage request)
    {
        if (request.Topic.Kind == LiveKind.Command && !request.IsRetained)
        {
            _awaitsEcho = false;
        }

        _requests?.Writer.TryWrite(request with { Site = this });
    }

    private Task AddAsync(LiveTopic topic, byte[]? payload)
    {
        if (!_copies.TryAdd(topic, payload, _site.Link.ConnectionNumber))
        {
            Queues.CountDrop("monitors");
            _log("too many messages wait for the sensors' broker, so the agent drops some; check that broker");
        }

        _due.Send();
        return Task.CompletedTask;
    }

    private async Task SendAllAsync(CancellationToken cancellationToken)
    {
        var served = 0;
        var retriedAt = _time.GetTimestamp();
        for (var isLast = false; !isLast; )
        {
            await _due.WaitAsync(_awaitsEcho ? s_longestEcho : s_retryInterval, _time, cancellationToken);
            isLast = _isEnding;
            var connection = _site.Link.ConnectionNumber;
            if (!isLast && connection != 0 && connection != served)
            {
                served = connection;
                _copies.Repeat(refused: false);
                await GreetAsync(cancellationToken);
            }

            if (!isLast && connection != 0 && _time.GetElapsedTime(retriedAt) >= s_retryInterval)
            {
                retriedAt = _time.GetTimestamp();
                _copies.Repeat(refused: true);
                await RepairAsync(cancellationToken);
            }

            await SendWaitingAsync(connection, cancellationToken);
            if (connection != 0 && Fault is { } fault)
            {
                _log(fault);
            }
        }
    }

    // Without the right to write, some brokers drop messages silently. Once commands arrive, the copies must be sent again.
    private async Task RepairAsync(CancellationToken cancellationToken)
    {
        if (_signRefusal is not null || _pingRefusal is not null || _awaitsEcho)
        {
            _copies.Repeat(refused: false);
            await GreetAsync(cancellationToken, isRepeat: true);
        }
    }

    // mosquitto grants a subscription without the right to read, and then delivers nothing. So the agent sends itself a ping.
    private async Task GreetAsync(CancellationToken cancellationToken, bool isRepeat = false)
    {
        if (!isRepeat)
        {
            Volatile.Write(ref _greetedAt, _time.GetTimestamp());
        }

        // A refusal may end the connection, so the next one does not try the same at once.
        if (isRepeat || _signRefusal is null)
        {
            _signRefusal = await RefusalOfAsync(_site.TrySignAsync(AliveNote.Online, cancellationToken));
        }

        if (isRepeat || _pingRefusal is null)
        {
            _awaitsEcho = true;
            var topic = TextOf(new(_site.Agent, LiveTopic.All, LiveTopic.All, LiveKind.Command));
            _pingRefusal = await RefusalOfAsync(
                _site.Link.TryPublishNowAsync(topic, BrokerLink.Ping("echo"), retain: false, cancellationToken)
            );
        }
    }

    private async Task SendWaitingAsync(int connection, CancellationToken cancellationToken)
    {
        while (connection != 0 && _site.Link.ConnectionNumber == connection && _copies.Take() is { Count: > 0 } posts)
        {
            await Task.WhenAll(posts.Where(post => (post.Connection ?? connection) == connection).Select(SendAsync));
        }

        _losses = connection == 0 ? _losses : (_site.Link.ConnectionNumber == connection ? 0 : _losses + 1);

        async Task SendAsync(WaitingPost post)
        {
            try
            {
                if (await _site.Link.TryPublishNowAsync(TextOf(post.Topic), post.Payload, post.Topic.IsRetained, cancellationToken))
                {
                    _copies.Settle(post, isRefused: false);
                }
            }
            catch (ChannelException error)
            {
                // The first reason stays, so that the log and the agent's state do not change with each device.
                _copyRefusal = _copies.HasRefused ? _copyRefusal : error.Message;
                _copies.Settle(post, isRefused: true);
                if (!post.Topic.IsRetained)
                {
                    _log($"a reply does not reach the site: {error.Message}");
                }
            }
        }
    }

    // A device may have gone while the broker was away, and a broker that has lost its power returns with older messages.
    private async Task SweepAsync(CancellationToken cancellationToken)
    {
        await _complete.Task.WaitAsync(cancellationToken);
        while (true)
        {
            await _sweepDue.WaitAsync(cancellationToken);
            _copies.ClearUnknown(await SiteCopies.FindAsync(_site, cancellationToken));
            _due.Send();
        }
    }

    private static async Task<string?> RefusalOfAsync(Task sending)
    {
        try
        {
            await sending;
            return null;
        }
        catch (ChannelException error)
        {
            return error.Message;
        }
    }
}
