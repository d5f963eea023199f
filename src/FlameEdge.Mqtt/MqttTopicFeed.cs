using System.Buffers;
using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Topology;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>
/// Receives sensors' messages over the bulk connection, so that control messages never wait behind telemetry. That connection starts with a
/// clean session, so the broker stores no telemetry for an offline agent.
/// </summary>
/// <param name="queueName">The name under which dropped messages are counted; null if the readers count them for their datasets.</param>
internal sealed class MqttTopicFeed(MqttLink bulk, string? queueName = null) : ITopicFeed
{
    private readonly Lock _gate = new();
    private (string[] Filters, FeedQueue Queue)[] _readers = [];

    /// <inheritdoc/>
    public IAsyncEnumerable<TopicMessage> WatchAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken) =>
        WatchAsync(filters, static () => { }, cancellationToken);

    /// <summary>Watches the filters, and calls back when the broker has confirmed the subscription.</summary>
    public async IAsyncEnumerable<TopicMessage> WatchAsync(
        IReadOnlyList<string> filters,
        Action subscribed,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var queue = new FeedQueue(queueName);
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

    /// <summary>Passes a message to the readers of its topic.</summary>
    public void Take(MqttApplicationMessage message)
    {
        ReadOnlyMemory<byte>? payload = null;
        foreach (var (filters, queue) in _readers)
        {
            if (MatchesAny(filters, message.Topic))
            {
                // Copy the payload, because the client reuses its buffer.
                queue.Add(new(message.Topic, payload ??= message.Payload.ToArray()) { IsRetained = message.Retain });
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
