namespace FlameEdge.Live.Notifying;

/// <summary>The status of a webhook.</summary>
/// <param name="IsWell">False if the address cannot be read or the last attempt has failed.</param>
/// <param name="Text">The status in words. It names the host, but no other part of the address.</param>
/// <param name="Time">The time of the attempt that the text is about.</param>
/// <param name="Waiting">Messages that are not confirmed yet.</param>
internal sealed record WebhookStatus(bool IsWell, string Text, DateTimeOffset? Time, int Waiting);
