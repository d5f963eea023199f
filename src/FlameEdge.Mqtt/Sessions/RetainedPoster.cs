using System.Buffers;
using System.Threading.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>
/// Publishes retained messages. It repeats them after every reconnect, after a temporary refusal, and when another value has replaced them.
/// </summary>
internal sealed partial class RetainedPoster
{
    // Repeats are idempotent, so further ones can be dropped when this many are waiting.
    private const int RepeatCapacity = 256;
    private static readonly TimeSpan s_repeatPause = TimeSpan.FromMilliseconds(100);

    // A quota that is used up is free again within seconds or minutes.
    private static readonly TimeSpan s_refusedAgain = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_refusedAtMost = TimeSpan.FromMinutes(5);

    private readonly RetainedOriginals _originals;
    private readonly Func<string, byte[], CancellationToken, Task<bool>> _publish;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly Channel<(string Topic, bool IsOwn)> _repeats = Queues.DropNewest<(string, bool)>(RepeatCapacity, "notices");
    private readonly RetryLater _refused;
    private readonly RetryLater _doubtful;
    private readonly TaskGroup _tasks;

    /// <param name="originals">The retained messages that this agent has published.</param>
    /// <param name="publish">Publishes a retained message. Returns false if the broker refuses it temporarily.</param>
    /// <param name="tasks">Runs the repeats and reports their failures.</param>
    public RetainedPoster(
        RetainedOriginals originals,
        Func<string, byte[], CancellationToken, Task<bool>> publish,
        TimeProvider time,
        ILogger logger,
        TaskGroup tasks
    )
    {
        _originals = originals;
        _publish = publish;
        _time = time;
        _logger = logger;
        _tasks = tasks;
        _refused = new RetryLater(s_refusedAgain, s_refusedAtMost, TryRefusedAsync, time, tasks);
        _doubtful = new RetryLater(RetainedRefresh.After, RetainedRefresh.After, TryRefusedAsync, time, tasks);
    }

    /// <summary>Starts the loop that repeats messages. Call it once.</summary>
    public void Start() => _tasks.Add(RepeatAllAsync);

    /// <summary>Posts a message and keeps it, to be repeated.</summary>
    public async Task PostAsync(string topic, byte[] payload, CancellationToken cancellationToken)
    {
        _originals.Keep(topic, payload);
        if (!await _publish(topic, payload, cancellationToken))
        {
            PostLater(topic);
        }
    }

    /// <summary>Posts a topic's present message again, if it has one. It never replaces the message that is kept.</summary>
    public async Task PostAgainAsync(string topic, CancellationToken cancellationToken)
    {
        if (!await _originals.PublishAgainAsync(topic, _publish, cancellationToken))
        {
            PostLater(topic);
        }
    }

    /// <summary>Publishes all retained messages on a new connection.</summary>
    /// <param name="connection">The connection.</param>
    /// <param name="first">The topic to publish first. If the broker refuses it permanently, the connection fails.</param>
    public async Task AnnounceAsync(MqttConnection connection, string first)
    {
        foreach (var (topic, payload) in _originals.All().OrderBy(entry => entry.Key == first ? 0 : 1))
        {
            try
            {
                await connection.PublishAsync(MqttLink.ToMessage(topic, new ReadOnlySequence<byte>(payload), retain: true));
            }
            catch (MqttRefusedException exception) when (exception.IsTemporary)
            {
                PostLater(topic);
            }
            catch (MqttRefusedException exception) when (topic != first)
            {
                // One forbidden message must not keep the whole agent from connecting.
                if (!exception.IsKnown)
                {
                    LogNotAnnounced(topic, exception.Message);
                }
            }
        }
    }

    /// <summary>Queues this agent's message for publishing again.</summary>
    public void Repeat(string topic) => _repeats.Writer.TryWrite((topic, false));

    /// <summary>Posts a topic's message once more in a few seconds. Further calls until then add nothing.</summary>
    public void RepeatSoon(string topic) => _doubtful.Add(topic);

    /// <summary>Publishes this agent's message again if the received one differs.</summary>
    /// <param name="found">The received message.</param>
    /// <param name="isOwn">True if the received message is an older one of this agent, such as its last will.</param>
    public void Correct(string topic, ReadOnlySpan<byte> found, bool isOwn = false)
    {
        if (_originals.Find(topic) is { } ours && !found.SequenceEqual(ours))
        {
            _repeats.Writer.TryWrite((topic, isOwn));
        }
    }

    private void PostLater(string topic)
    {
        if (_refused.Add(topic))
        {
            LogRefusedForNow(topic, s_refusedAgain.TotalSeconds);
        }
    }

    private async Task<bool> TryRefusedAsync(string topic, CancellationToken cancellationToken)
    {
        try
        {
            return await _originals.PublishAgainAsync(topic, _publish, cancellationToken);
        }
        catch (ChannelException exception)
        {
            LogNotAnnounced(topic, exception.Message);
            return true;
        }
    }

    private async Task RepeatAllAsync(CancellationToken stopping)
    {
        await foreach (var (topic, isOwn) in _repeats.Reader.ReadAllAsync(stopping))
        {
            if (_originals.Find(topic) is not null)
            {
                // The group reports a failure, and the loop continues.
                await _tasks.Start(token => RepeatAsync(topic, isOwn, token));

                // Two programs that correct each other must not fill the network.
                await Task.Delay(s_repeatPause, _time, stopping);
            }
        }
    }

    private async Task RepeatAsync(string topic, bool isOwn, CancellationToken stopping)
    {
        if (isOwn)
        {
            LogOwnWill(topic);
        }
        else
        {
            LogRepeat(topic);
        }

        try
        {
            await PostAgainAsync(topic, stopping);
        }
        catch (ChannelException exception)
        {
            if (exception.InnerException is not MqttRefusedException { IsKnown: true })
            {
                LogNotAnnounced(topic, exception.Message);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The broker accepts nothing on {Topic} ({Cause}). Check the access rights; the next connection tries it again."
    )]
    private partial void LogNotAnnounced(string topic, string cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The broker refuses the message on {Topic} for now. Trying again in {Seconds:0} s, then less often."
    )]
    private partial void LogRefusedForNow(string topic, double seconds);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Another program changed the retained message on {Topic}; the agent sends its own again."
    )]
    private partial void LogRepeat(string topic);

    [LoggerMessage(
        Level = LogLevel.Debug,
        Message = "The broker sent the agent's own last will or an older life sign on {Topic}; the agent sends its present one again."
    )]
    private partial void LogOwnWill(string topic);
}
