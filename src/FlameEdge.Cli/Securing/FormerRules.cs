using FlameEdge.Mqtt.Access;

namespace FlameEdge.Cli.Securing;

/// <summary>Replaces the rules for jobs that releases up to 0.5.0 wrote into mosquitto's rights file. All other lines stay.</summary>
/// <remarks>It finds members by their rules, because the folder of a gateway may have been moved to its machine.</remarks>
internal static class FormerRules
{
    private const string Prefix = "flameedge";
    private const string Read = "topic read ";

    /// <summary>Updates the lines of a file, and returns the users whose rules it has replaced.</summary>
    public static IReadOnlyList<string> Replace(List<string> lines)
    {
        var users = WithUsers(lines).ToLookup(static one => one.User, static one => one.Line.TrimEnd(), StringComparer.Ordinal);
        var missing = users
            .Select(user => (User: user.Key, Rules: RulesOf(user.Key, user).Select(static filter => Read + filter).ToList()))
            .Where(one => one.Rules is [var first, ..] && !users[one.User].Contains(first))
            .ToDictionary(static one => one.User, one => one.Rules.Except(users[one.User]).ToList(), StringComparer.Ordinal);
        List<string> changed = [.. missing.Keys];
        var outdated = changed.ToHashSet(StringComparer.Ordinal);
        List<string> result = [];
        foreach (var (user, line) in WithUsers(lines).Where(one => !outdated.Contains(one.User) || !IsFormer(one.Line.TrimEnd())))
        {
            result.Add(line);
            result.AddRange(missing.Remove(user, out var rules) ? rules : []);
        }

        lines.Clear();
        lines.AddRange(result);
        return changed;
    }

    private static IEnumerable<(string User, string Line)> WithUsers(List<string> lines)
    {
        var user = string.Empty;
        foreach (var line in lines)
        {
            user = RetiredUser.BeginsOfMosquitto(line) ? line["user ".Length..].Trim() : user;
            yield return (user, line);
        }
    }

    private static string[] RulesOf(string user, IEnumerable<string> lines) =>
        lines.Contains($"topic write {Prefix}/data/+/+/+/{user}/+/+") ? AccessRules.MessagesForAgent(Prefix, user)
        : lines.Contains($"topic write {Prefix}/data/+/spec/default/{user}/+/+") ? [AccessRules.FilesFor(Prefix, user)]
        : [];

    private static bool IsFormer(string line) =>
        line.StartsWith(Read, StringComparison.Ordinal)
        && line[Read.Length..].Split('/')
            is [Prefix, "data", _, _, _, "+", "+", _]
                or [Prefix, "data", "_controllers", "#"]
                or [Prefix, "here", _, _, _, "+", "+"]
                or [Prefix, "job", _, "+", "state"];
}
