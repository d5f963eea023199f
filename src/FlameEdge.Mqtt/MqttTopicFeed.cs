using System.Buffers;
using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Topology;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>
/// Receives sensors' messages over the bulk connection, so that control messages never wait behind telemetry. That connection starts with a
/// clean session, so the broker stores no telemetry for an offline agent.
/// </summary>
/// <param name="commands">Sends commands, because a broker may end the connection that sends a forbidden one.</param>
/// <param name="queueName">The name under which dropped messages are counted; null if the readers count them for their datasets.</param>
internal sealed class MqttTopicFeed(MqttLink bulk, ShortConnections commands, string? queueName = null)
    : ITopicFeed,
        IMediaFeed,
        ICommandSender
{
    private readonly Lock _gate = new();
    private (string[] Filters, FeedQueue Queue)[] _readers = [];

    /// <inheritdoc/>
    public IAsyncEnumerable<TopicMessage> WatchAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken) =>
        WatchAsync(filters, static () => { }, cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<TopicMessage> WatchMediaAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken) =>
        WatchAsync(filters, static () => { }, keepsSmall: true, cancellationToken);

    /// <summary>Watches the filters, and calls back when the broker has confirmed the subscription.</summary>
    public IAsyncEnumerable<TopicMessage> WatchAsync(
        IReadOnlyList<string> filters,
        Action subscribed,
        CancellationToken cancellationToken
    ) => WatchAsync(filters, subscribed, keepsSmall: false, cancellationToken);

    private async IAsyncEnumerable<TopicMessage> WatchAsync(
        IReadOnlyList<string> filters,
        Action subscribed,
        bool keepsSmall,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var queue = new FeedQueue(queueName) { KeepsSmall = keepsSmall };
        var reader = (filters.ToArray(), queue);
        lock (_gate)
        {
            _readers = [.. _readers, reader];
        }

        try
        {
            await bulk.SubscribeAsync([.. filters], cancellationToken);
            subscribed();
            await foreach (var message in queue.Reader.ReadAllAsync(cancellationToken))
            {
                yield return queue.Taken(message);
            }
        }
        finally
        {
            lock (_gate)
            {
                _readers = [.. _readers.Where(other => other.Queue != queue)];
            }

            await bulk.UnsubscribeAsync([.. filters], CancellationToken.None);
        }
    }

    /// <inheritdoc/>
    public Task SendAsync(string topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken) =>
        commands.SendAsync(topic, payload, cancellationToken);

    /// <summary>Passes a message to the readers of its topic.</summary>
    public void Take(MqttApplicationMessage message)
    {
        if (TryPass(DottedTopics.OfSparkplug(message.Topic), message))
        {
            return;
        }

        foreach (var (filters, _) in _readers)
        {
            foreach (var filter in filters)
            {
                if (DottedTopics.Restore(filter, message.Topic) is { } topic && TryPass(topic, message))
                {
                    return;
                }
            }
        }
    }

    /// <summary>
    /// Ends the readers of a filter with an error, so that they do not mistake a refused subscription for silent sensors.
    /// </summary>
    public void Fail(string filter, Exception error)
    {
        foreach (var (_, queue) in _readers.Where(reader => reader.Filters.Contains(filter, StringComparer.Ordinal)))
        {
            queue.Fail(error);
        }
    }

    private bool TryPass(string topic, MqttApplicationMessage message)
    {
        ReadOnlyMemory<byte>? payload = null;
        var isRead = false;
        foreach (var (filters, queue) in _readers)
        {
            var matches = MatchesAny(filters, topic);
            isRead |= matches;
            if (matches && !queue.Refuses(message.Payload.Length))
            {
                // The client reuses all but the largest buffers, so a smaller payload needs a copy.
                payload ??=
                    message.Payload.Length > WireAdapter.LargestPooledBytes && message.Payload.IsSingleSegment
                        ? message.Payload.First
                        : message.Payload.ToArray();
                queue.Add(new(topic, payload.Value) { IsRetained = message.Retain });
            }
        }

        return isRead;
    }

    private static bool MatchesAny(string[] filters, string topic)
    {
        foreach (var filter in filters)
        {
            if (TopicFilter.Matches(filter, topic))
            {
                return true;
            }
        }

        return false;
    }
}
