using System.Text.RegularExpressions;

namespace FlameEdge.Mqtt.Access.Files;

/// <summary>The script for <c>rabbitmqctl</c>.</summary>
internal sealed partial class RabbitMqFormat : IRightsFormat
{
    public IReadOnlyList<UserPart> Read(string text) =>
        [
            .. text.ReplaceLineEndings("\n")
                .Replace("\\\n", string.Empty, StringComparison.Ordinal)
                .Split('\n')
                .Where(static line => line.Trim() is not ("" or "set -e" or ['#', ..]))
                .Select(PartOf),
        ];

    // A separate command sets a password, so it must follow the commands that create the users.
    public string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept) =>
        fresh
        + string.Concat(
            former
                .Where(part =>
                    kept.Contains(part) || (SetsPassword(part.Text) && fresh.Contains($" add_user {part.User} ", StringComparison.Ordinal))
                )
                .Select(static part => $"{part.Text}\n")
        );

    private static UserPart PartOf(string line) =>
        new(
            Command().Match(line) is { Success: true } command ? command.Groups["name"].Value : null,
            line,
            SetsPassword(line)
                || (line.Contains(" add_user ", StringComparison.Ordinal) && !line.Contains(" clear_password ", StringComparison.Ordinal))
        );

    private static bool SetsPassword(string line) => line.Contains(" change_password ", StringComparison.Ordinal);

    [GeneratedRegex(
        """rabbitmqctl\s+(-q\s+)?(add_user|change_password|set_\w*(permissions|user_tags))\s+(-p\s+\S+\s+)?['"]?(?<name>[^\s'"]+)""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Command();
}
