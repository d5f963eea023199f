using FlameEdge.Topology.Reading;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>The topics of certificates: <c>{prefix}/here/_identity/spec/default/{sender}/{member}</c>.</summary>
/// <remarks>They have the form of presence, which all released rights let each member write under its own name.
/// No job can be called <c>_identity</c>. A member's own note has its name twice.</remarks>
internal sealed class CertificateTopics(string prefix)
{
    /// <summary>The level that is a job's name in presence.</summary>
    public const string Job = "_identity";

    private const string Levels = $"here/{Job}/spec/default/";

    private readonly string _start = $"{prefix}/{Levels}";

    /// <summary>The filter for all notes and answers.</summary>
    public string All => Of("+", "+");

    /// <summary>The topic of a member's note without the prefix, as it is signed.</summary>
    public static string PlaceOf(string member) => $"{Levels}{member}/{member}";

    /// <summary>The topic on which a sender writes about a member's certificate.</summary>
    public string Of(string sender, string member) => $"{_start}{sender}/{member}";

    /// <summary>The filter for all that is addressed to a member.</summary>
    public string To(string member) => Of("+", member);

    /// <summary>The names in a topic; null for another topic.</summary>
    public (string Sender, string Member)? Read(string topic) =>
        topic.StartsWith(_start, StringComparison.Ordinal)
        && topic[_start.Length..].Split('/') is [var sender, var member]
        && SafeName.IsSafe(sender)
        && SafeName.IsSafe(member)
            ? (sender, member)
            : null;
}
