namespace FlameEdge.Topology;

/// <summary>MQTT topic filters.</summary>
public static class TopicFilter
{
    /// <summary>Bytes of a filter; brokers take more, sensible topics need less.</summary>
    public const int MaxLength = 256;

    // Of FlameEdge's own topics, whatever their first level: the protocol's page lists them.
    private static readonly string[] Own =
    [
        .. new[] { "alive", "birth", "state", "metrics", "event", "task", "config" }.Select(static kind => $"x/fleet/x/{kind}"),
        .. new[] { "spec", "state", "round", "event", "desired" }.Select(static kind => $"x/job/x/x/{kind}"),
        "x/data/x/x/x/x/x/x",
        "x/here/x/x/x/x/x",
    ];

    /// <summary>Why a text is no filter for sensors' topics; null where it is one. A filter may begin with <c>+</c> where it cannot bring FlameEdge's own traffic, which is all models of the fleet.</summary>
    public static string? Problem(string filter)
    {
        var levels = filter.Split('/');
        return filter switch
        {
            { Length: 0 or > MaxLength } => $"it must have 1 to {MaxLength} characters",
            _ when filter.Any(char.IsControl) => "it has control characters",
            _ when levels[0].Length == 0 || levels[0][0] is '#' or '$' => "its first level must be a name or +",
            _ when levels.Any(level => level.Length > 1 && (level.Contains('+', StringComparison.Ordinal) || level.Contains('#', StringComparison.Ordinal))) => "a wildcard stands for a whole level",
            _ when levels.SkipLast(1).Contains("#") => "# stands at the end only",
            _ when levels[0] == "+" && Array.Exists(Own, topic => MayMeet(levels, topic.Split('/'))) => "it would bring FlameEdge's own messages too; write out its first or its last level",
            _ => null,
        };
    }

    // An x stands for any name.
    private static bool MayMeet(string[] filter, string[] own) =>
        filter[^1] == "#" && filter.Length <= own.Length + 1 ? Same(filter[..^1], own) : filter.Length == own.Length && Same(filter, own);

    private static bool Same(string[] filter, string[] own) => filter.Zip(own).All(static level => level.First == "+" || level.Second == "x" || level.First == level.Second);

    /// <summary>Whether a topic is one of a filter's.</summary>
    public static bool Matches(string filter, string topic)
    {
        // Each message of a sensor comes here, so nothing is allocated.
        var found = topic.AsSpan().Split('/');
        foreach (var level in filter.AsSpan().Split('/'))
        {
            var wanted = filter.AsSpan(level);
            if (wanted is "#")
            {
                return true;
            }

            if (!found.MoveNext() || (wanted is not "+" && !wanted.SequenceEqual(topic.AsSpan(found.Current))))
            {
                return false;
            }
        }

        return !found.MoveNext();
    }
}
