using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Mqtt;

namespace FlameEdge.Agent.Sites;

/// <summary>The sensors' messages at the fleet's broker, for datasets that start before it is connected.</summary>
/// <param name="fleet">Completes at the first connection to the fleet's broker.</param>
internal sealed class LateFeed(Task<MqttSession> fleet) : ITopicFeed, IMediaFeed, ICommandSender
{
    /// <inheritdoc/>
    public IAsyncEnumerable<TopicMessage> WatchAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken) =>
        WatchAsync(filters, isMedia: false, cancellationToken);

    /// <inheritdoc/>
    public IAsyncEnumerable<TopicMessage> WatchMediaAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken) =>
        WatchAsync(filters, isMedia: true, cancellationToken);

    /// <inheritdoc/>
    public async Task SendAsync(string topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
    {
        var session = await fleet.WaitAsync(cancellationToken);
        await ((ICommandSender)session.Feed).SendAsync(topic, payload, cancellationToken);
    }

    private async IAsyncEnumerable<TopicMessage> WatchAsync(
        IReadOnlyList<string> filters,
        bool isMedia,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var feed = (await fleet.WaitAsync(cancellationToken)).Feed;
        var messages = isMedia
            ? ((IMediaFeed)feed).WatchMediaAsync(filters, cancellationToken)
            : feed.WatchAsync(filters, cancellationToken);
        await foreach (var message in messages)
        {
            yield return message;
        }
    }
}
