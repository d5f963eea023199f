namespace FlameEdge.Channels;

/// <summary>Reads messages on topics outside FlameEdge, such as those of sensors.</summary>
internal interface ITopicFeed
{
    /// <summary>
    /// Returns the messages that match any filter, in order of arrival, until cancelled. A reader that falls far behind loses the oldest.
    /// </summary>
    /// <param name="filters">MQTT topic filters. <c>+</c> matches one level, and a final <c>#</c> matches all further levels.</param>
    /// <param name="cancellationToken">Ends the subscription.</param>
    /// <exception cref="Diagnostics.ChannelException">The broker refuses the subscription.</exception>
    IAsyncEnumerable<TopicMessage> WatchAsync(IReadOnlyList<string> filters, CancellationToken cancellationToken);
}

/// <summary>A message received from a topic feed.</summary>
/// <param name="Topic">Its topic.</param>
/// <param name="Payload">Its bytes. The reader may keep them.</param>
internal readonly record struct TopicMessage(string Topic, ReadOnlyMemory<byte> Payload)
{
    /// <summary>True if this is a retained message that the broker sent because of the subscription.</summary>
    public bool IsRetained { get; init; }

    /// <summary>How many messages the feed has dropped since the one before, because its reader was too far behind.</summary>
    internal long LostBefore { get; init; }
}
