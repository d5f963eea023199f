namespace FlameEdge.Telemetry;

/// <summary>The changes of a dataset's classes, the oldest first. They give the present name of any name. Immutable.</summary>
internal sealed class ClassChanges(ClassChange[] changes)
{
    /// <summary>Older changes are forgotten. All of them must fit one message between sites.</summary>
    public const int MaxCount = 128;

    public static ClassChanges None { get; } = new([]);

    public IReadOnlyList<ClassChange> All => changes;

    /// <summary>True if the change was applied, or is so old that it may have been.</summary>
    public bool Has(ClassChange change) =>
        Array.Exists(changes, known => known.Id == change.Id) || (changes.Length >= MaxCount && change.Time <= changes[0].Time);

    /// <summary>The time for a change that is made here and now.</summary>
    public long NextTime(DateTimeOffset now) => Math.Max(now.ToUnixTimeMilliseconds(), changes is [.., var last] ? last.Time + 1 : 0);

    public ClassChanges With(ClassChange change) =>
        new([
            .. changes
                .Append(change)
                .OrderBy(static one => one.Time)
                .ThenBy(static one => one.Id, StringComparer.Ordinal)
                .TakeLast(MaxCount),
        ]);

    /// <summary>The present name of a class; null if it was removed.</summary>
    /// <param name="named">The classes of the settings, which no change touches.</param>
    public string? NameOf(string name, IReadOnlyList<string> named)
    {
        for (var at = changes.Length - 1; at >= 0 && changes[at].To != name; at--)
        {
            if (changes[at].From == name)
            {
                return OutcomeOf(changes[at], named);
            }
        }

        return name;
    }

    /// <summary>The name that the old class of a change has after all later changes; null if it was removed.</summary>
    public string? OutcomeOf(ClassChange change, IReadOnlyList<string> named) =>
        changes
            .SkipWhile(one => one != change)
            .Aggregate(change.From, (name, one) => name is not null && one.From == name && !named.Contains(name) ? one.To : name);
}
