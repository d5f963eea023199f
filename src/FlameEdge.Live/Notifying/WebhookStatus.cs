namespace FlameEdge.Live.Notifying;

/// <summary>The status of a webhook.</summary>
/// <param name="IsWell">False if the address cannot be read, the last attempt has failed, or a message is refused or lost.</param>
/// <param name="Text">The status in words. It names the host, but no other part of the address.</param>
/// <param name="Time">The time of the attempt that the text is about.</param>
/// <param name="Waiting">Messages that are not confirmed yet.</param>
internal sealed record WebhookStatus(bool IsWell, string Text, DateTimeOffset? Time, int Waiting)
{
    /// <param name="fault">Why the address cannot be read; null if it can.</param>
    public static WebhookStatus Of(StoredQueue queue, string? host, string? fault, DateTimeOffset now)
    {
        var lost = RecentCount.Of(queue.Lost, now);
        var refused = queue.Messages.Where(WebhookQueue.IsRefused).Sum(static message => message.Count);
        string?[] parts =
        [
            fault ?? queue.Last?.Text ?? $"no message has gone to {host} yet",
            NotificationText.Counted(lost, "message was lost, see the log", "messages were lost, see the log"),
            NotificationText.Counted(refused, "is refused", "are refused"),
            NotificationText.Counted(RecentCount.Of(queue.Summarised, now), "arrived in a summary", "arrived in summaries"),
        ];
        return new(
            fault is null && queue.Last?.IsDelivered != false && lost + refused == 0,
            string.Join("; ", parts.OfType<string>()),
            fault is null ? queue.Last?.Time : null,
            queue.Messages.Sum(static message => message.Count)
        );
    }
}
