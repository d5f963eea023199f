using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Searching;

/// <summary>Listens at a broker until it is disposed, and proposes datasets for the sensors that send messages.</summary>
internal sealed class SensorSearch : IAsyncDisposable
{
    private const string Everything = "#";
    private const string Visitor = "watch";

    // Retained messages follow their subscription without such a pause, also on a slow line.
    private static readonly TimeSpan s_retainedPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_fleetPause = TimeSpan.FromMinutes(1);

    private readonly TopicListener _listener;
    private readonly CollectedSensors _collected;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time;
    private readonly TaskGroup _tasks;
    private readonly ConcurrentQueue<string> _faults = new();
    private readonly UnbornNodes _unborn;
    private volatile string[] _fleetNotes = [];
    private bool _asksForRebirths;
    private bool _isDisposed;

    private SensorSearch(TopicListener listener, CollectedSensors collected, TimeSpan timeout, TimeProvider time)
    {
        _listener = listener;
        _collected = collected;
        _timeout = timeout;
        _time = time;
        _unborn = new(listener.Commands, time);
        _tasks = new(error => _faults.Enqueue($"The search has stopped listening: {error.Message.TrimEnd('.')}."));
    }

    /// <inheritdoc cref="CollectedSensors.Survey"/>
    public TopicSurvey Survey => _collected.Survey;

    /// <summary>All that the search has received.</summary>
    public CollectedSensors Collected => _collected;

    /// <summary>Starts a search. If the sensors have a broker of their own, it does not wait for the fleet's.</summary>
    /// <param name="sensors">The sensors' broker; null if they use the fleet's.</param>
    /// <param name="filters">The topics to read; all if it is empty.</param>
    /// <param name="agent">The local agent, whose devices do not count as watched by another agent; empty for none.</param>
    /// <exception cref="ChannelException">The sensors' broker cannot be reached, or refuses a filter.</exception>
    public static async Task<SensorSearch> StartAsync(
        MqttOptions fleet,
        MqttOptions? sensors,
        IReadOnlyList<string> filters,
        string agent,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var options = (sensors ?? fleet).Copy();
        options.Prefix = fleet.Prefix;
        var login = agent.Length == 0 ? Visitor : agent;

        // A broker may send a message once for each filter that matches it.
        var given = filters.Distinct(StringComparer.Ordinal).DefaultIfEmpty(Everything).ToList();
        string[] wanted = [.. given.Where(filter => !given.Exists(other => other != filter && TopicFilter.Covers(other, filter)))];
        var listener = await TopicListener.ConnectAsync(options, login, time, cancellationToken);
        var search = new SensorSearch(listener, new(options.Prefix, wanted, agent, time), options.StartTimeout, time);
        try
        {
            if (sensors is null)
            {
                await search.ListenToAgentsAsync(cancellationToken);
            }
            else
            {
                search._tasks.StartAndRestart(s_fleetPause, time, token => search.ListenToFormsAsync(fleet, login, token));
            }

            await search.ListenToSensorsAsync(wanted, cancellationToken);
            return search;
        }
        catch
        {
            await search.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Proposes datasets for the topics that an agent with these settings does not read yet. The settings are not changed.
    /// </summary>
    /// <remarks>From the second call on, a topic is proposed only 10 s after its first message.</remarks>
    /// <param name="earlier">Datasets that were proposed before. What they read is not proposed again.</param>
    /// <param name="isOlder">True if an older search has made the settings.</param>
    public Proposal Propose(JsonObject? settings, IEnumerable<JsonObject>? earlier = null, bool isOlder = false)
    {
        var proposal = _collected.Propose(settings, earlier, isOlder);
        string[] loss = _listener.WasInterrupted ? ["The connection to the broker was interrupted, so a sensor may be missing."] : [];
        RebirthKey.Set(proposal.Datasets.Select(static dataset => dataset.Telemetry), _asksForRebirths);
        return proposal with
        {
            Notes = [.. proposal.Notes, .. _unborn.Notes(settings, _asksForRebirths), .. _faults, .. _fleetNotes, .. loss],
        };
    }

    /// <summary>If the owner allows it, asks Sparkplug nodes for their births from now on, and proposes datasets that do so too.</summary>
    /// <param name="isAllowed">The value of <c>--rebirth</c>.</param>
    public void AllowRebirths(bool? isAllowed)
    {
        if (isAllowed == true)
        {
            _asksForRebirths = true;
            _tasks.Add(_unborn.AskAsync);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
        {
            return;
        }

        await _tasks.DisposeAsync();
        await _listener.DisposeAsync();
    }

    private async Task ListenToAgentsAsync(CancellationToken cancellationToken)
    {
        // A large fleet's retained messages arrive at once, and a broker drops what exceeds its queue. So subscribe to the rarest kind
        // first.
        foreach (var kind in new[] { LiveKind.Model, LiveKind.Devices, LiveKind.State })
        {
            // Each device of the fleet repeats its state. The lists of devices show later changes with far fewer bytes.
            var pause = kind == LiveKind.State ? s_retainedPause : Timeout.InfiniteTimeSpan;
            if (
                await TryListenAsync(_listener.Own, [_listener.Topics.AnyLive(null, kind)], TakeOfAgent, pause, cancellationToken)
                is not null
            )
            {
                _faults.Enqueue("The broker does not let this login read other agents' messages, so they may watch these devices too.");
                return;
            }
        }
    }

    // It does not read the others' devices: one of the same name at another site is another device.
    private async Task ListenToFormsAsync(MqttOptions fleet, string login, CancellationToken cancellationToken)
    {
        try
        {
            await using var listener = await TopicListener.ConnectAsync(fleet, login, _time, cancellationToken);
            string[] filters = [listener.Topics.AnyLive(null, LiveKind.Model)];
            await foreach (var message in listener.Own.WatchAsync(filters, () => _fleetNotes = [], cancellationToken))
            {
                TakeOfAgent(message);
            }
        }
        catch (ChannelException error)
        {
            _fleetNotes = [$"New datasets do not take over the settings of other gateways at present: {error.Message.TrimEnd('.')}."];
        }
    }

    private async Task ListenToSensorsAsync(string[] filters, CancellationToken cancellationToken)
    {
        // A filter that another one covers would bring its messages twice.
        string[] widest = [.. FilterPlan.PartsOf(filters, keepsTopics: false).SelectMany(static part => part)];
        if (await TryListenAsync(_listener.Others, widest, TakeOfSensor, Timeout.InfiniteTimeSpan, cancellationToken) is { } refusal)
        {
            var what = filters is [Everything] ? "all topics (#)" : string.Join(" and ", filters);
            throw new ChannelException(
                $"the broker does not let this login read {what}; name your sensors' topics with a filter that it allows, "
                    + "such as: flame-edge watch 'plant/#'"
                    + (what.Contains('.', StringComparison.Ordinal) ? ". NATS needs version 2.10 for topics with a dot" : string.Empty),
                refusal
            );
        }
    }

    private void TakeOfSensor(TopicMessage message)
    {
        _unborn.Add(message);
        _collected.Add(message);
    }

    private void TakeOfAgent(TopicMessage message)
    {
        if (_listener.Topics.Read(message.Topic) is LiveDataTopic live)
        {
            _collected.Add(live.Topic, message.Payload);
        }
    }

    // Returns the broker's refusal, or null. The subscription ends after a pause without retained messages.
    private async Task<ChannelException?> TryListenAsync(
        MqttTopicFeed feed,
        string[] filters,
        Action<TopicMessage> take,
        TimeSpan pause,
        CancellationToken cancellationToken
    )
    {
        var answer = new TaskCompletionSource<ChannelException?>(TaskCreationOptions.RunContinuationsAsynchronously);
        _tasks.Add(async stopping =>
        {
            using var end = new Deadline(Timeout.InfiniteTimeSpan, _time, stopping);
            try
            {
                await foreach (var message in feed.WatchAsync(filters, Subscribed, end.Token))
                {
                    if (message.IsRetained)
                    {
                        end.Restart(pause);
                    }

                    take(message);
                }
            }
            catch (OperationCanceledException) when (end.IsOver)
            {
                // All retained messages are read.
            }
            catch (ChannelException refusal) when (!answer.Task.IsCompleted)
            {
                answer.SetResult(refusal);
            }

            void Subscribed()
            {
                end.Restart(pause);
                answer.TrySetResult(null);
            }
        });
        try
        {
            return await answer.Task.WaitAsync(_timeout, _time, cancellationToken);
        }
        catch (TimeoutException error)
        {
            throw new ChannelException($"the broker does not confirm a subscription to {filters[0]}; check its log", error)
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }
    }
}
