namespace FlameEdge.Mqtt.Access;

/// <summary>How the rights at a running broker differ from those wanted.</summary>
/// <param name="Changed">The users that are new, or whose rights differ.</param>
/// <param name="Unlisted">Users of this fleet that hold rights and are not on the list.</param>
/// <param name="Lines">The differences of the changed users, one line each.</param>
internal sealed record AccessDifference(IReadOnlyList<UserAccess> Changed, IReadOnlyList<HeldAccess> Unlisted, IReadOnlyList<string> Lines)
{
    /// <summary>Compares the wanted rights with those at the broker.</summary>
    public static AccessDifference Of(AccessList wanted, IReadOnlyList<HeldAccess> held)
    {
        var known = held.ToDictionary(user => user.Access.User, StringComparer.Ordinal);
        var changed = new List<UserAccess>();
        var lines = new List<string>();
        foreach (var user in wanted.Users)
        {
            var present = known.GetValueOrDefault(user.User);
            var differences = present is null ? [$"added: {user.User} with {Count(user)}"] : Compare(user, present).ToList();
            if (present is not { IsComplete: true } || differences.Count > 0)
            {
                changed.Add(user);
                lines.AddRange(differences);
            }
        }

        return new AccessDifference(changed, [.. held.Where(user => wanted.Find(user.Access.User) is null)], lines);
    }

    /// <summary>The number of a user's rights, as text.</summary>
    public static string Count(UserAccess user) => $"{user.Write.Count + user.Read.Count} rights";

    private static IEnumerable<string> Compare(UserAccess wanted, HeldAccess present) =>
        Compare(wanted, present.Access)
            .Concat(
                present
                    .Others.Except(wanted.Read.Select(HeldAccess.Subscription), StringComparer.Ordinal)
                    .Select(other => $"taken away: {wanted.User} {other}")
            );

    private static IEnumerable<string> Compare(UserAccess wanted, UserAccess held) =>
        [
            .. wanted.Write.Except(held.Write, StringComparer.Ordinal).Select(filter => $"added: {wanted.User} writes {filter}"),
            .. wanted.Read.Except(held.Read, StringComparer.Ordinal).Select(filter => $"added: {wanted.User} reads {filter}"),
            .. held.Write.Except(wanted.Write, StringComparer.Ordinal).Select(filter => $"taken away: {wanted.User} writes {filter}"),
            .. held.Read.Except(wanted.Read, StringComparer.Ordinal).Select(filter => $"taken away: {wanted.User} reads {filter}"),
        ];
}
