namespace FlameEdge.Mqtt.Access.Files;

/// <summary>The text that replaces a rights file. Passwords and users from outside the fleet stay in it.</summary>
/// <param name="Text">The new text.</param>
/// <param name="Notes">Notes on kept users and missing passwords, one line each.</param>
/// <param name="Losses">The entries of the former file that the new text lacks, one line each.</param>
internal sealed record RightsRewrite(string Text, IReadOnlyList<string> Notes, IReadOnlyList<string> Losses)
{
    private static readonly Dictionary<string, IRightsFormat> s_formats = new(StringComparer.Ordinal)
    {
        ["embedded"] = new EmbeddedFormat(),
        ["emqx"] = new EmqxFormat(),
        ["hivemq"] = new HiveMqFormat(),
        ["mosquitto"] = new MosquittoFormat(),
        ["mosquitto-dynsec"] = new DynamicSecurityFormat(),
        ["nats"] = new NatsFormat(),
        ["rabbitmq"] = new RabbitMqFormat(),
    };

    /// <summary>Compares the wanted rights with a file.</summary>
    /// <param name="writer">The broker product.</param>
    /// <param name="list">The wanted rights.</param>
    /// <param name="former">The file's text; empty if there is none.</param>
    /// <param name="prefix">The fleet's prefix. Its members that are not on the list lose their rights.</param>
    /// <param name="removesOthers">True if all other unlisted users lose their rights too.</param>
    public static RightsRewrite Of(IAccessWriter writer, AccessList list, string former, string prefix, bool removesOthers)
    {
        var format = s_formats[writer.Product];
        var fresh = writer.Write(list);
        if (string.IsNullOrWhiteSpace(former))
        {
            return new(fresh, [], []);
        }

        IReadOnlyList<UserPart> parts;
        try
        {
            parts = format.Read(former);
        }
        catch (FormatException error)
        {
            return new(fresh, [], [$"all of the former text, which is not a rights file of {writer.Product}: {error.Message}"]);
        }

        var listed = list.Users.Select(static user => user.User).ToHashSet(StringComparer.Ordinal);
        var unlisted = UsersOf(parts).Except(listed, StringComparer.Ordinal).ToList();
        var members = UsersOf(parts.Where(part => part.IsMemberOf(prefix)));
        var removed = removesOthers ? unlisted : [.. unlisted.Intersect(members, StringComparer.Ordinal)];
        var kept = unlisted.Except(removed, StringComparer.Ordinal).ToList();
        var text = format.Merge(fresh, parts, [.. parts.Where(part => part.User is { } user && kept.Contains(user))]);
        var before = WithPassword(parts);
        var written = format.Read(text);
        var after = WithPassword(written);
        var rules = parts.Count(part => part.User is null && !written.Contains(part));
        return new(
            text,
            [
                .. Line("not named, but kept (--remove deletes them)", kept),
                .. Line("cannot log in until you write their passwords into the file", after.Except(before, StringComparer.Ordinal)),
            ],
            [
                .. Line("users that you did not name", removed),
                .. Line("the passwords of", before.Except(after.Concat(removed), StringComparer.Ordinal)),
                .. rules == 0 ? [] : new[] { $"rules that name no user: {rules}" },
            ]
        );
    }

    private static IEnumerable<string> UsersOf(IEnumerable<UserPart> parts) => parts.Select(static part => part.User).OfType<string>();

    private static List<string> WithPassword(IEnumerable<UserPart> parts) => [.. UsersOf(parts.Where(static part => part.HasPassword))];

    private static IEnumerable<string> Line(string what, IEnumerable<string> users) =>
        string.Join(", ", users) is { Length: > 0 } names ? [$"{what}: {names}"] : [];
}
