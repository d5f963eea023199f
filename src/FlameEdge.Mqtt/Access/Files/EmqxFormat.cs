using System.Text.RegularExpressions;

namespace FlameEdge.Mqtt.Access.Files;

/// <summary>EMQX's <c>acl.conf</c>.</summary>
internal sealed partial class EmqxFormat : IRightsFormat
{
    private const string LastRule = "{deny, all}.";

    public IReadOnlyList<UserPart> Read(string text) =>
        [
            .. BracedEntries
                .Of(text, comments: ["%"])
                .Select(static entry => new UserPart(
                    User().Match(entry) is { Success: true } user ? user.Groups["name"].Value : null,
                    $"{entry}."
                ))
                .Where(static part => part.Text != LastRule),
        ];

    public string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept) =>
        fresh.Insert(fresh.LastIndexOf(LastRule, StringComparison.Ordinal), string.Concat(kept.Select(static part => $"{part.Text}\n")));

    [GeneratedRegex(
        """^\{\s*\w+\s*,\s*\{\s*user(name)?\s*,\s*"(?<name>[^"]+)""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex User();
}
