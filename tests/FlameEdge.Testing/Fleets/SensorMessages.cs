using FlameEdge.Channels;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Sensors;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Testing;

/// <summary>Reads sensors at a broker as an agent does, but leaves no session there.</summary>
internal static class SensorMessages
{
    /// <summary>A feed that connects when it gets its first dataset.</summary>
    public static SensorFeed FeedOf(MqttOptions options, string agent, ILogger? logger = null) =>
        new(options, new(agent), TimeProvider.System, logger ?? NullLogger.Instance);

    /// <summary>The messages of a feed's only dataset.</summary>
    public static IAsyncEnumerable<TopicMessage> WatchAsync(this SensorFeed feed, string filter, CancellationToken cancellationToken)
    {
        var reader = new FeedReader("test", [filter], FeedKind.Readings);
        feed.Plan([reader]);
        return feed.WatchAsync(reader, cancellationToken);
    }
}
