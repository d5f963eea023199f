using System.Text.Json;
using FlameEdge.Channels;

namespace FlameEdge.Tasklets.Messages;

/// <summary>The head of a role's own message, or of the notice that no more messages follow. docs/protocol.md has the format.</summary>
internal sealed record MessageHead
{
    /// <summary>The sender sends no more messages, but still receives.</summary>
    public const string SendingEnd = "sending";

    /// <summary>The sender's role has ended.</summary>
    public const string RoleEnd = "role";

    /// <summary>The name of the message's type; null in a notice.</summary>
    public string? Type { get; init; }

    /// <summary><see cref="SendingEnd"/> or <see cref="RoleEnd"/> in a notice; otherwise null.</summary>
    public string? End { get; init; }

    /// <summary>Counts the messages from this run of the sender to the receiver, from 1. A notice has the last number.</summary>
    public long Number { get; init; }

    /// <summary>In a notice: the number of the last message that has arrived from the receiver.</summary>
    public long? Arrived { get; init; }

    /// <summary>The head of a message; null if the message does not come from a <see cref="MessageChannel"/>.</summary>
    public static MessageHead? Of(Message message)
    {
        try
        {
            var head =
                message.Kind == MessageKind.User ? JsonSerializer.Deserialize(message.Head.Span, HeadJson.Default.MessageHead) : null;
            return head is { Type: not null, End: null, Number: > 0 } or { Type: null, End: SendingEnd or RoleEnd, Number: >= 0 }
                ? head
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public Message With(ReadOnlyMemory<byte> body) =>
        new()
        {
            Kind = MessageKind.User,
            Head = JsonSerializer.SerializeToUtf8Bytes(this, HeadJson.Default.MessageHead),
            Body = new(body),
        };
}
