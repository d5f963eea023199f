using System.Runtime.CompilerServices;
using FlameEdge.Channels;

namespace FlameEdge.Mqtt;

/// <summary>Receives the messages of topics over a connection with a clean session.</summary>
/// <param name="queueName">The name under which dropped messages are counted; null if the readers count them.</param>
internal sealed class MqttTopicFeed(MqttLink link, string? queueName = null)
{
    /// <summary>Takes the connection's messages.</summary>
    public FeedRoutes Routes { get; } = new();

    /// <summary>Returns the messages that match any filter, until cancelled. A reader that falls far behind loses the oldest.</summary>
    /// <exception cref="Diagnostics.ChannelException">The broker refuses the subscription.</exception>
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
        var route = new FeedRoute([.. filters], queue);
        Routes.Change(routes => routes.Append(route));
        try
        {
            await link.SubscribeAsync(route.Filters, cancellationToken);
            subscribed();
            await foreach (var message in queue.Reader.ReadAllAsync(cancellationToken))
            {
                yield return queue.Taken(message);
            }
        }
        finally
        {
            Routes.Change(routes => routes.Where(other => other.Queue != queue));
            await link.UnsubscribeAsync(route.Filters, CancellationToken.None);
        }
    }
}
