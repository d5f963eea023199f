namespace FlameEdge.Live.Notifying;

/// <summary>The stored state of a webhook. It does not contain the address.</summary>
/// <param name="Messages">The messages that the webhook has not confirmed, the oldest first.</param>
/// <param name="Last">The last attempt.</param>
internal sealed record StoredQueue(IReadOnlyList<Notification> Messages, WebhookOutcome? Last = null);
