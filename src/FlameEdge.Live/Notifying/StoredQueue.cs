namespace FlameEdge.Live.Notifying;

/// <summary>The stored state of a webhook. It does not contain the address.</summary>
/// <param name="Messages">The messages that the webhook has not confirmed, the oldest first.</param>
/// <param name="Last">The last attempt.</param>
internal sealed record StoredQueue(IReadOnlyList<Notification> Messages, WebhookOutcome? Last = null)
{
    /// <summary>The state of each <see cref="RateLimit"/>.</summary>
    public Dictionary<string, DateTimeOffset>? Limits { get; init; }

    /// <summary>Messages that have arrived as part of a summary.</summary>
    public RecentCount? Summarised { get; init; }

    /// <summary>Messages whose text will never arrive.</summary>
    public RecentCount? Lost { get; init; }
}
