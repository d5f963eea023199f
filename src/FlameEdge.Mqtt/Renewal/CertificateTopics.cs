using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>The topics of certificates: <c>{prefix}/here/_identity/spec/default/{sender}/{member}</c>.</summary>
/// <remarks>
/// These topics look like presence topics, because the rights of all releases let each member write those under its own name. No job can be
/// called <c>_identity</c>. A member's own note ends with <c>_self</c>, so that a bridge does not bring it back with the answers.
/// </remarks>
internal sealed class CertificateTopics(string prefix)
{
    /// <summary>The topic level that takes the place of the job's name in a presence topic.</summary>
    public const string Job = "_identity";

    private const string Self = "_self";
    private const string Levels = $"here/{Job}/spec/default/";

    private readonly string _start = $"{prefix}/{Levels}";

    /// <summary>The filter for all notes and answers.</summary>
    public string All => Of("+", "+");

    /// <summary>What a member signs in place of its note's topic.</summary>
    public static string PlaceOf(string member) => $"{Levels}{member}/{member}";

    /// <summary>The topic on which a sender writes about a member's certificate.</summary>
    public string Of(string sender, string member) => $"{_start}{sender}/{member}";

    /// <summary>The topic of a member's own note.</summary>
    public string NoteOf(string member) => Of(member, Self);

    /// <summary>The filter for all messages to a member.</summary>
    public string To(string member) => Of("+", member);

    /// <summary>The member whose own note has this topic; null for another topic.</summary>
    public string? MemberOfNote(string topic) => Read(topic) is (var member, Self) ? member : null;

    /// <summary>The sender of a message to a member; null for another topic.</summary>
    public string? SenderOf(string topic) => Read(topic)?.Sender;

    private (string Sender, string Receiver)? Read(string topic) =>
        topic.StartsWith(_start, StringComparison.Ordinal)
        && topic[_start.Length..].Split('/') is [var sender, var receiver]
        && SafeName.IsSafe(sender)
            ? (sender, receiver)
            : null;
}
