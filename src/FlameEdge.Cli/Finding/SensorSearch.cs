using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Operating;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Finding;

/// <summary>Listens at a broker until it is disposed, and proposes datasets for the sensors that it hears.</summary>
internal sealed class SensorSearch : IAsyncDisposable
{
    private const string Everything = "#";
    private const int NameBytes = 4;

    private readonly MqttSession _session;
    private readonly HeardSensors _heard;
    private readonly TaskGroup _tasks;
    private readonly ConcurrentQueue<string> _faults = new();

    private SensorSearch(MqttSession session, HeardSensors heard)
    {
        (_session, _heard) = (session, heard);
        _tasks = new(error => _faults.Enqueue($"The search has stopped listening: {error.Message.TrimEnd('.')}."));
    }

    /// <summary>Connects, and returns when the broker has confirmed the subscriptions.</summary>
    /// <param name="options">The broker. They are not changed.</param>
    /// <param name="filters">The topics to read; all if it is empty.</param>
    /// <param name="agent">The own agent, whose devices are not those of another one.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">Cancels the start.</param>
    /// <exception cref="ChannelException">The broker cannot be reached, or refuses a filter.</exception>
    public static async Task<SensorSearch> StartAsync(
        MqttOptions options, IReadOnlyList<string> filters, string agent, TimeProvider time, CancellationToken cancellationToken)
    {
        // The agent may run beside the search, so both have the same login but different client ids.
        var visit = options.Copy();
        visit.User ??= visit.PasswordFile is null || agent.Length == 0 ? null : agent;
        (visit.PostsState, visit.RequestFolder, visit.RenewalFolder) = (false, null, null);
        var name = $"search-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(NameBytes))}";
        var session = await OperatorSession.VisitAsync(visit, name, visit.StartTimeout, time, loggers: null, cancellationToken);
        string[] wanted = filters.Count == 0 ? [Everything] : [.. filters.Distinct(StringComparer.Ordinal)];
        var search = new SensorSearch(session, new(options.Prefix, wanted, agent, time));
        try
        {
            await search.ListenToAgentsAsync(cancellationToken);
            await search.ListenToSensorsAsync(wanted, cancellationToken);
            return search;
        }
        catch
        {
            await search.DisposeAsync();
            throw;
        }
    }

    /// <summary>Proposes datasets for what an agent with these settings does not read yet. The settings are not changed.</summary>
    /// <remarks>After the first call, a topic that is new after the first 30 s counts only when it has been heard for 10 s.</remarks>
    public Proposal Propose(JsonObject? settings)
    {
        var proposal = _heard.Propose(settings);
        string[] loss = _session.LastLoss is null ? [] : ["The connection to the broker was interrupted, so a sensor may be missing."];
        return proposal with { Notes = [.. proposal.Notes, .. _faults, .. loss] };
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await _session.DisposeAsync();
    }

    private async Task ListenToAgentsAsync(CancellationToken cancellationToken)
    {
        // Each kind has a queue of its own: a thousand states must not push out the one message with a dataset's fields.
        foreach (var kind in new[] { LiveKind.Model, LiveKind.Devices, LiveKind.State })
        {
            if (await TryListenAsync(_session.Own, [_session.Topics.AnyLive(null, kind)], TakeOfAgent, cancellationToken) is not null)
            {
                _faults.Enqueue("The broker does not let this login read other agents' messages, so they may watch these devices too.");
                return;
            }
        }
    }

    private async Task ListenToSensorsAsync(string[] filters, CancellationToken cancellationToken)
    {
        if (await TryListenAsync(_session.Foreign, filters, _heard.Add, cancellationToken) is { } refusal)
        {
            var what = filters is [Everything] ? "all topics (#)" : string.Join(" and ", filters);
            throw new ChannelException(
                $"the broker does not let this login read {what}; name your sensors' topics with a filter that it allows, "
                    + "such as: flame-edge watch 'plant/#'",
                refusal);
        }
    }

    private void TakeOfAgent(TopicMessage message)
    {
        if (_session.Topics.Read(message.Topic) is LiveDataTopic live)
        {
            _heard.Add(live.Topic, message.Payload);
        }
    }

    // Returns the broker's refusal; null when it has confirmed.
    private async Task<ChannelException?> TryListenAsync(
        MqttTopicFeed feed, string[] filters, Action<TopicMessage> take, CancellationToken cancellationToken)
    {
        var answer = new TaskCompletionSource<ChannelException?>(TaskCreationOptions.RunContinuationsAsynchronously);
        _tasks.Add(async stopping =>
        {
            try
            {
                await foreach (var message in feed.WatchAsync(filters, () => answer.TrySetResult(null), stopping))
                {
                    take(message);
                }
            }
            catch (ChannelException refusal) when (!answer.Task.IsCompleted)
            {
                answer.SetResult(refusal);
            }
        });
        try
        {
            return await answer.Task.WaitAsync(_session.Options.StartTimeout, _session.Time, cancellationToken);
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
