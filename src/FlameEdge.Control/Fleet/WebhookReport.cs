namespace FlameEdge.Control.Fleet;

/// <summary>The status of a webhook for notifications.</summary>
public sealed record WebhookReport
{
    /// <summary><c>false</c> if the address cannot be read, the last attempt has failed, or a message is refused or lost.</summary>
    public required bool IsWell { get; init; }

    /// <summary>The status as text. It shows only the host of the address.</summary>
    public required string Text { get; init; }

    /// <summary>Time of the last attempt. Missing before the first, and while the address cannot be read.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>Number of messages that the server has not confirmed yet.</summary>
    public int Waiting { get; init; }
}
