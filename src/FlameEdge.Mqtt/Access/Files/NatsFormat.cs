using System.Text.RegularExpressions;

namespace FlameEdge.Mqtt.Access.Files;

/// <summary>The block <c>authorization</c> of a NATS server.</summary>
internal sealed partial class NatsFormat : IRightsFormat
{
    private const string EndOfUsers = "  ]\n}\n";
    private static readonly string[] s_comments = ["#", "//"];

    public IReadOnlyList<UserPart> Read(string text) =>
        [.. BracedEntries.Of(text, s_comments).SelectMany(static block => BracedEntries.Of(block[1..^1], s_comments)).Select(PartOf)];

    public string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept)
    {
        foreach (var part in former.Where(static part => part is { HasPassword: true, User: not null }))
        {
            var login = $"{User().Match(part.Text).Value}, {Password().Match(part.Text).Value}";
            fresh = fresh.Replace($"user: \"CN={part.User}\"", login, StringComparison.Ordinal);
        }

        return fresh.Insert(fresh.Length - EndOfUsers.Length, string.Concat(kept.Select(static part => $"    {Limited(part)}\n")));
    }

    // Earlier versions wrote MQTT users without the limit. Those that are kept, such as sensors, get it too.
    private static string Limited(UserPart part)
    {
        var isOpen =
            !part.HasPassword
            && part.Text.Contains("$MQTT.sub.", StringComparison.Ordinal)
            && !part.Text.Contains("connection_types", StringComparison.Ordinal);
        return isOpen ? User().Replace(part.Text, static user => $"{user.Value}, {NatsAccess.MqttOnly}", count: 1) : part.Text;
    }

    private static UserPart PartOf(string entry) =>
        new(User().Match(entry) is { Success: true } user ? user.Groups["name"].Value : null, entry, Password().IsMatch(entry));

    [GeneratedRegex(
        """(?<=[{,\s])"?(user|username|nkey)"?\s*[:=]\s*("(CN=)?(?<name>[^"]+)"|'(CN=)?(?<name>[^']+)'|(?<name>[^\s,}]+))""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex User();

    [GeneratedRegex(
        """(?<=[{,\s])"?pass(word)?"?\s*[:=]\s*("(\\.|[^"\\])*"|'[^']*'|[^\s,}]+)""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Password();
}
