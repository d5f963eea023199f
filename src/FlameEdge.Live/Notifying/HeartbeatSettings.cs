namespace FlameEdge.Live.Notifying;

/// <summary>The settings of the heartbeat.</summary>
/// <param name="UrlFile">File whose first line is the address.</param>
/// <param name="Every">The time between two calls.</param>
internal sealed record HeartbeatSettings(string UrlFile, TimeSpan Every)
{
    /// <inheritdoc cref="WebhookSettings.Given"/>
    public GivenAddress? Given { get; init; }
}
