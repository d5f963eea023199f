using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Topology;
using MQTTnet;

namespace FlameEdge.Mqtt;

/// <summary>Passes the messages of one connection to the queues of their readers. Thread-safe.</summary>
internal sealed class FeedRoutes
{
    private readonly Lock _gate = new();
    private volatile FeedRoute[] _routes = [];

    /// <summary>The present routes.</summary>
    public IReadOnlyList<FeedRoute> All => _routes;

    /// <summary>Replaces the routes in one step, so that no message finds a reader missing.</summary>
    public void Change(Func<IEnumerable<FeedRoute>, IEnumerable<FeedRoute>> change)
    {
        lock (_gate)
        {
            _routes = [.. change(_routes)];
        }
    }

    /// <summary>Passes a message to the readers of its topic. Each becomes a holder of the receipt.</summary>
    public void Take(MqttApplicationMessage message, Receipt? receipt = null, bool isBacklog = false)
    {
        var routes = _routes;
        var head = new TopicMessage(DottedTopics.OfSparkplug(message.Topic), default)
        {
            IsRetained = message.Retain,
            IsBacklog = isBacklog && !message.Retain,
            Receipt = receipt,
        };
        if (TryPass(routes, head, message.Payload))
        {
            return;
        }

        foreach (var route in routes)
        {
            foreach (var filter in route.Filters)
            {
                if (
                    DottedTopics.Restore(filter, message.Topic) is { } topic
                    && TryPass(routes, head with { Topic = topic }, message.Payload)
                )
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
        foreach (var route in _routes.Where(route => route.Filters.Contains(filter, StringComparer.Ordinal)))
        {
            route.Queue.Fail(error);
        }
    }

    private static bool TryPass(FeedRoute[] routes, TopicMessage head, ReadOnlySequence<byte> content)
    {
        ReadOnlyMemory<byte>? payload = null;
        var isRead = false;
        foreach (var route in routes)
        {
            var matches = MatchesAny(route.Filters, head.Topic);
            isRead |= matches;
            if (matches && (head.IsRetained || !MatchesAny(route.Elsewhere, head.Topic)) && !route.Queue.Refuses(content.Length))
            {
                // The client reuses all but the largest buffers, so a smaller payload needs a copy.
                payload ??= content.Length > WireAdapter.LargestPooledBytes && content.IsSingleSegment ? content.First : content.ToArray();
                route.Queue.Add(head with { Payload = payload.Value });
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

/// <summary>A reader's filters on one connection.</summary>
internal sealed record FeedRoute(string[] Filters, FeedQueue Queue)
{
    /// <summary>The reader's filters whose messages another connection brings.</summary>
    public string[] Elsewhere { get; init; } = [];
}
