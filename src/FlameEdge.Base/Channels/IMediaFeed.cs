namespace FlameEdge.Channels;

/// <summary>A topic feed that can also bring pictures and clips, of which only a few fit the memory.</summary>
internal interface IMediaFeed
{
    /// <summary>
    /// Like <see cref="ITopicFeed.WatchAsync"/>, but a reader that falls behind loses large messages only. A lost label would give the
    /// following pictures a wrong class.
    /// </summary>
    IAsyncEnumerable<TopicMessage> WatchMediaAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken);
}
