namespace FlameEdge.Channels;

/// <summary>Reads messages on topics outside FlameEdge, such as those of sensors.</summary>
internal interface ITopicFeed : IDatasetFeed
{
    /// <summary>
    /// Returns the messages that match any filter, in order of arrival, until cancelled. A reader that falls far behind loses the oldest.
    /// </summary>
    /// <param name="filters">MQTT topic filters. <c>+</c> matches one level, and a final <c>#</c> matches all further levels.</param>
    /// <param name="cancellationToken">Ends the subscription.</param>
    /// <exception cref="Diagnostics.ChannelException">The broker refuses the subscription.</exception>
    IAsyncEnumerable<TopicMessage> WatchAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken);

    IAsyncEnumerable<TopicMessage> IDatasetFeed.WatchAsync(FeedReader reader, CancellationToken cancellationToken) =>
        WatchAsync(reader.Filters, cancellationToken);
}

/// <summary>A message received from a topic feed.</summary>
/// <param name="Topic">Its topic.</param>
/// <param name="Payload">Its bytes. The reader may keep them.</param>
internal readonly record struct TopicMessage(string Topic, ReadOnlyMemory<byte> Payload)
{
    /// <summary>True if this is a retained message that the broker sent because of the subscription.</summary>
    public bool IsRetained { get; init; }

    /// <summary>True if the broker has kept it while the agent was away. Its arrival is then not the time of its measurement.</summary>
    public bool IsBacklog { get; init; }

    /// <summary>Its acknowledgement, which is sent when the reader asks for the next message; null if it needs none.</summary>
    public Receipt? Receipt { get; init; }

    /// <summary>How many messages the feed has dropped since the one before, because its reader was too far behind.</summary>
    internal long LostBefore { get; init; }
}
