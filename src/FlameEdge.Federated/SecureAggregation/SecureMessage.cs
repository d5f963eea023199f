using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Privacy;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>One step of secure aggregation, as JSON. The much larger masked updates are sent as ordinary update messages.</summary>
internal sealed record SecureMessage
{
    /// <summary>The aggregator names the members.</summary>
    public const string Begin = "begin";

    /// <summary>A member sends its public keys, and the aggregator sends those of all members.</summary>
    public const string Keys = "keys";

    /// <summary>A member sends encrypted shares by receiver. The aggregator forwards them by sender, with the list of partners.</summary>
    public const string Shares = "shares";

    /// <summary>The aggregator lists the counted and the dropped members. A member answers with the shares that unmask the sum.</summary>
    public const string Reveal = "reveal";

    // Enough for 255 members with keys or shares of a few hundred bytes each.
    private const int LargestBytes = 1 << 19;

    /// <summary>One of the constants above.</summary>
    public required string Step { get; init; }

    /// <summary>Identifies the attempt at the round. After a crash, a new attempt starts with new keys.</summary>
    public required string Attempt { get; init; }

    public string? Run { get; init; }

    public int Threshold { get; init; }

    /// <summary>The index of each member, by name.</summary>
    public Dictionary<string, byte>? Places { get; init; }

    public List<SecureMember>? Members { get; init; }

    public Dictionary<byte, byte[]>? Sealed { get; init; }

    public List<byte>? Partners { get; init; }

    public List<byte>? Counted { get; init; }

    public List<byte>? Dropped { get; init; }

    public SecureReveal? Revealed { get; init; }

    /// <summary>Wraps this step in a channel message.</summary>
    public Message In(int round) =>
        new()
        {
            Kind = MessageKind.Secure,
            Round = round,
            Body = new ReadOnlySequence<byte>(FederatedJson.Write(this, SecureJson.Default.SecureMessage)),
        };

    /// <exception cref="PayloadException">The body is too large, or is not a step of secure aggregation.</exception>
    public static SecureMessage Of(Message message) =>
        message.Body.Length <= LargestBytes
            ? FederatedJson.Read(message.Body.ToArray(), SecureJson.Default.SecureMessage)
            : throw new PayloadException($"{message.Body.Length} bytes are too many for a step of secure aggregation");
}
