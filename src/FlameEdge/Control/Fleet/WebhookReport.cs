namespace FlameEdge.Control.Fleet;

/// <summary>How a webhook for notifications is doing.</summary>
public sealed record WebhookReport
{
    /// <summary><c>false</c> if the address cannot be read or the last attempt has failed.</summary>
    public required bool IsWell { get; init; }

    /// <summary>The same in words. Of the address it has only the host.</summary>
    public required string Text { get; init; }

    /// <summary>Time of the last attempt. Missing before the first, and while the address cannot be read.</summary>
    public DateTimeOffset? Time { get; init; }

    /// <summary>Number of messages that the server has not confirmed yet.</summary>
    public int Waiting { get; init; }
}
