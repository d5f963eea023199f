using System.Text.Json.Serialization;

namespace FlameEdge.Live.Notifying;

/// <summary>The result of an attempt to send a message.</summary>
/// <param name="IsDelivered">True if the server has confirmed the message.</param>
/// <param name="Text">The result in words. It names the host, but no other part of the address.</param>
internal sealed record WebhookOutcome(bool IsDelivered, string Text)
{
    /// <summary>True if the server is away or busy, so that no other message would arrive either.</summary>
    public bool IsPassing { get; init; }

    /// <summary>True if the server has refused the address or the message.</summary>
    [JsonIgnore]
    public bool IsRefusal => !IsDelivered && !IsPassing;

    /// <inheritdoc cref="WebhookAddress.MarkOf"/>
    public string? AddressMark { get; init; }

    /// <summary>The pause that the server has asked for.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>When the attempt ended.</summary>
    public DateTimeOffset Time { get; init; }
}
