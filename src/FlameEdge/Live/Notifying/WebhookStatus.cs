namespace FlameEdge.Live.Notifying;

/// <summary>How a webhook is doing.</summary>
/// <param name="IsWell">False if the address cannot be read or the last attempt has failed.</param>
/// <param name="Text">The same in words. Of the address it has only the host.</param>
/// <param name="Time">The time of the attempt that the text is about.</param>
/// <param name="Waiting">Messages that are not confirmed yet.</param>
internal sealed record WebhookStatus(bool IsWell, string Text, DateTimeOffset? Time, int Waiting);
