using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;
using MQTTnet;
using MQTTnet.Formatter;
using MQTTnet.Protocol;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>A connection that only reads sensors. Its filters do not overlap, so each message arrives once. It has no last will.</summary>
internal sealed class SensorConnection : SideConnection
{
    /// <summary>How long the broker keeps a lasting session, and the readings in it, for an agent that is away.</summary>
    public static readonly TimeSpan Expiry = TimeSpan.FromDays(1);

    private readonly SensorSessions _sessions;
    private readonly TimeProvider _time;
    private readonly AsyncLock _tidying = new();
    private readonly bool _isLasting;
    private readonly ConcurrentDictionary<uint, bool> _tags = new();
    private readonly ConcurrentDictionary<string, bool> _confirmed = new(StringComparer.Ordinal);
    private readonly Predicate<uint> _isOwnTag;
    private MqttConnection? _last;
    private volatile string[] _wanted = [];
    private volatile bool _isStopped;

    /// <param name="suffix">Ends the client id.</param>
    /// <param name="sessions">Remembers the filters that are subscribed.</param>
    public SensorConnection(
        MqttOptions options,
        AgentId agent,
        string suffix,
        bool isLasting,
        SensorSessions sessions,
        TimeProvider time,
        ILogger logger
    )
        : base(options, agent, suffix, time, logger)
    {
        Suffix = suffix;
        _isLasting = isLasting;
        _sessions = sessions;
        _time = time;
        _isOwnTag = _tags.ContainsKey;
        Link.OnRefusal(Routes.Fail);
        Link.NextReceipts = isLasting ? NextReceipts : null;
    }

    public string Suffix { get; }

    public FeedRoutes Routes { get; } = new();

    /// <summary>Called when the connection is there after a start or a loss.</summary>
    public Action<SensorGap>? Gap { get; set; }

    /// <summary>Why there is no connection. Null while it works, and during a short loss.</summary>
    public string? Fault => Link.IsConnected ? null : FaultOf(Loss);

    private string Loss =>
        $"cannot reach the broker at {Options.Host}:{Options.Port} ({Link.LastFailure ?? Link.LastLoss?.Reason ?? "no answer"}); "
        + "check that it runs, its address and its limit of connections";

    /// <summary>Sets the readers. Subscriptions that none of them needs end as soon as there is a connection.</summary>
    public void Use(IEnumerable<FeedRoute> routes)
    {
        Routes.Change(_ => routes);
        _wanted = [.. Routes.All.SelectMany(static route => route.Filters).Distinct()];
        _sessions.Add(Suffix, _wanted);
        Array.ForEach(_sessions.Of(Suffix), filter => _tags[FilterTags.Of(filter)] = true);
        Tasks.AddOnPool(TidyAsync);
    }

    /// <summary>Subscribes until cancelled. The subscription then stays at the broker, because the next reader must miss nothing.</summary>
    /// <exception cref="ChannelException">The broker refuses a filter.</exception>
    public async Task HoldAsync(string[] filters, CancellationToken cancellationToken)
    {
        // A former filter may overlap these.
        await TidyAsync(cancellationToken);
        try
        {
            await Link.SubscribeAsync(filters, cancellationToken);
            Array.ForEach(filters, filter => _confirmed[filter] = true);
            await Task.Delay(Timeout.InfiniteTimeSpan, _time, cancellationToken);
        }
        finally
        {
            Link.Release(filters);
        }
    }

    /// <summary>Sends the acknowledgements that are due.</summary>
    public void Acknowledge() => Link.Newest?.Acknowledge();

    /// <summary>Passes on no further messages. The broker keeps those of a lasting session for the next start.</summary>
    public void Stop() => _isStopped = true;

    protected override ConnectAttempt AttemptOf(ClientOptionsBuilder connects, string id, MqttProtocolVersion version, int connection) =>
        _isLasting ? connects.Keeping(id, version, Expiry, PacketReceipts.Window) : connects.Passing(id, version);

    protected override Task PrepareAsync(MqttConnection connection)
    {
        var isKept = connection.Answer?.IsSessionPresent == true;
        TimeSpan? away = _last is null ? null : Link.Quiet;
        if (_last is not { IsClosed: true })
        {
            Gap?.Invoke(new(away, isKept));
        }

        _last = connection;
        if (isKept && connection.Receipts is { } receipts)
        {
            Tasks.Add(stopping => CatchUpAsync(connection, receipts, away, stopping));
        }

        return Task.CompletedTask;
    }

    // A message with a receipt comes through PacketReceipts.
    protected override void Take(MqttApplicationMessage message)
    {
        if (!_isLasting || message.QualityOfServiceLevel == MqttQualityOfServiceLevel.AtMostOnce)
        {
            Pass(message, receipt: null);
        }
    }

    private void Pass(MqttApplicationMessage message, Receipt? receipt)
    {
        if (_isStopped)
        {
            receipt?.Hold();
            return;
        }

        // A wide filter also brings FlameEdge's own messages.
        var isBacklog = Link.Newest?.Receipts?.IsBacklog == true;
        var isOfSensor = Topics.Read(message.Topic) is null or LiveDataTopic { Topic.Kind: LiveKind.HomeAssistant };
        if (isOfSensor && (isBacklog || !IsOfForgottenFilter(message)))
        {
            Routes.Take(message, receipt, isBacklog);
        }
    }

    private PacketReceipts NextReceipts()
    {
        var next = new PacketReceipts(Pass, Acknowledge)
        {
            IsCrowded = () => Routes.All.Any(static route => route.Queue.IsCrowded),
            Time = _time,
        };
        if (Link.Newest?.Receipts is { } last)
        {
            next.Follow(last);
        }

        return next;
    }

    private async Task CatchUpAsync(MqttConnection connection, PacketReceipts receipts, TimeSpan? away, CancellationToken stopping)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(connection.Lost, stopping);
        await BacklogEnd.FindAsync(connection, receipts, away, _time, either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // After a restored backup, the session may have filters that the agent does not know. They bring copies of its messages.
    private bool IsOfForgottenFilter(MqttApplicationMessage message) =>
        message.SubscriptionIdentifiers is { } tags && !tags.Exists(_isOwnTag) && Array.TrueForAll(_wanted, _confirmed.ContainsKey);

    private async Task TidyAsync(CancellationToken cancellationToken)
    {
        using var held = await _tidying.EnterAsync(cancellationToken);
        if (_sessions.Of(Suffix).Except(_wanted).ToList() is [_, ..] unused)
        {
            try
            {
                await Link.ReplaceAsync(unused, _wanted, cancellationToken);
            }
            catch (ChannelException)
            {
                // The agent has lost the right to a filter. That must not stop the other datasets.
            }

            _sessions.Remove(Suffix, unused.Except(_wanted));
        }
    }
}
