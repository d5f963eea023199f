using FlameEdge.Mqtt.Access;

namespace FlameEdge.Cli.Securing;

/// <summary>Updates the rights file of a fleet. Only the changes are written, because the owner may have edited the file.</summary>
/// <param name="Wanted">The rights of all members.</param>
/// <param name="Former">The rights with the sensors, people and filters that the fleet had before this command.</param>
/// <param name="Bare">The rights without any sensors, people and filters.</param>
internal sealed record FleetRights(AccessList Wanted, AccessList Former, AccessList Bare)
{
    private static readonly IAccessWriter s_writer = AccessWriters.All["mosquitto"];

    /// <summary>The file's new text, and a description of each kind of change.</summary>
    /// <param name="text">The present text; null if there is no file.</param>
    /// <param name="isRetired">Returns true for the name of a retired member.</param>
    public (string Text, IReadOnlyList<string> Changes) Update(string? text, Predicate<string> isRetired)
    {
        var whole = s_writer.Write(Wanted); // The writer also rejects filters that the file cannot hold.
        text = text?.ReplaceLineEndings("\n");
        var present = RetiredUser.NamesOfMosquitto(text ?? string.Empty);
        var added = Wanted.Users.Where(user => !present.Contains(user.User)).ToList();
        if (text is null)
        {
            return (whole, [.. Change("added", added.Select(static user => user.User))]);
        }

        var removed = present
            .Where(name => Wanted.Find(name) is null && (isRetired(name) || Former.Find(name) is not null || IsCommanding(text, name)))
            .ToList();
        foreach (var name in removed)
        {
            text = RetiredUser.TakeFrom(text, s_writer.Product, name) ?? text;
        }

        var lines = text.TrimEnd('\n').Split('\n').ToList();
        var renewed = FormerRules.Replace(lines);
        var changed = Wanted.Users.Where(user => present.Contains(user.User) && ChangeFilters(lines, user)).ToList();
        return (
            $"{string.Join('\n', lines)}\n{string.Concat(added.Select(static user => $"\n{MosquittoAccess.PartOf(user)}"))}",
            [
                .. Change("added", added.Select(static user => user.User)),
                .. Change("new rules for jobs, with which programs up to 0.5.0 cannot train, for", renewed),
                .. Change("other topics for", changed.Select(static user => user.User)),
                .. Change("taken out", removed),
            ]
        );
    }

    private static IEnumerable<string> Change(string what, IEnumerable<string> users) =>
        string.Join(", ", users) is { Length: > 0 } names ? [$"{what}: {names}"] : [];

    private static List<string> Rules(UserAccess? user) =>
        user is null ? [] : [.. MosquittoAccess.PartOf(user).Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1)];

    // Controllers and operators may write every agent's configuration. A user that is not in the policy has neither role.
    private static bool IsCommanding(string text, string name) =>
        RetiredUser.PartOfMosquitto(text, name).Any(line => line.TrimEnd() == "topic write flameedge/fleet/+/config");

    /// <summary>
    /// Updates the rules that come from the fleet's filters, in one user's section of the file. Returns false if they were up to date.
    /// </summary>
    private bool ChangeFilters(List<string> lines, UserAccess user)
    {
        var start = lines.FindIndex(line => RetiredUser.IsOfMosquitto(line, user.User)) + 1;
        var part = lines.Skip(start).TakeWhile(static line => !RetiredUser.BeginsOfMosquitto(line)).ToList();
        var wanted = Rules(user);
        var outdated = Rules(Former.Find(user.User)).Except(wanted, StringComparer.Ordinal).ToHashSet(StringComparer.Ordinal);
        var missing = wanted.Except(Rules(Bare.Find(user.User)).Concat(part), StringComparer.Ordinal).ToList();
        lines.RemoveRange(start, part.Count);
        lines.InsertRange(start, missing.Concat(part.Where(line => !outdated.Contains(line))));
        return missing.Count > 0 || part.Exists(outdated.Contains);
    }
}
