namespace FlameEdge.Channels;

/// <summary>Brings each dataset the messages of its sensors.</summary>
internal interface IDatasetFeed
{
    /// <summary>Names all datasets before they read. Their messages wait from then on, and the subscriptions of others end.</summary>
    void Plan(IReadOnlyList<FeedReader> readers) { }

    /// <summary>Returns a planned dataset's messages in order of arrival, until cancelled.</summary>
    /// <exception cref="Diagnostics.ChannelException">The broker refuses the subscription.</exception>
    IAsyncEnumerable<TopicMessage> WatchAsync(FeedReader reader, CancellationToken cancellationToken);
}

/// <summary>A dataset that reads a feed.</summary>
/// <param name="Filters">Its MQTT topic filters.</param>
internal sealed record FeedReader(string Name, IReadOnlyList<string> Filters, FeedKind Kind);

/// <summary>What a dataset's messages hold.</summary>
internal enum FeedKind
{
    /// <summary>Single readings. The broker keeps them while the agent is away.</summary>
    Readings,

    /// <summary>Lists of samples, which would fill the broker's queue.</summary>
    Bursts,

    /// <summary>Pictures or clips. A reader that falls behind loses only large messages, so that labels stay.</summary>
    Media,
}
