namespace FlameEdge.Live.Notifying;

/// <summary>What a restart must not lose of a webhook. The address is not part of it.</summary>
/// <param name="Messages">Those that it has not confirmed, the oldest first.</param>
/// <param name="Last">The last attempt.</param>
internal sealed record StoredQueue(IReadOnlyList<Notification> Messages, WebhookOutcome? Last = null);
