namespace FlameEdge.Topology;

/// <summary>Checks and matches MQTT topic filters.</summary>
internal static class TopicFilter
{
    /// <summary>The maximum length of a filter. Brokers accept more, but sensible topics need less.</summary>
    public const int MaxLength = 256;

    // The topics of jobs and of the fleet, below the prefix. Models travel on them.
    private static readonly string[] s_work =
    [
        .. new[] { "alive", "birth", "state", "metrics", "event", "task", "config" }.Select(static kind => $"fleet/+/{kind}"),
        .. new[] { "spec", "state", "round", "event", "desired" }.Select(static kind => $"job/+/+/{kind}"),
        "data/+/+/+/+/+/+",
        "here/+/+/+/+/+",
    ];

    private static readonly string[] s_live = ["live/+/devices", "live/_fleet/problems", "live/+/+/model", "live/+/+/+/+"];

    /// <summary>The reason why a text is not a valid filter for sensor topics; null if it is valid.</summary>
    /// <remarks>A filter may begin with <c>+</c> if it cannot match the messages of jobs and of the fleet.</remarks>
    public static string? Problem(string filter) =>
        filter switch
        {
            { Length: 0 or > MaxLength } => $"it must have 1 to {MaxLength} characters",
            _ when filter.Any(char.IsControl) => "it has control characters",
            ['/' or '#' or '$', ..] => "its first level must be a name or +",
            _ when WildcardProblem(filter) is { } problem => problem,
            ['+', ..] when Array.Exists(s_work, topic => Overlap(filter, $"+/{topic}")) =>
                "it would bring FlameEdge's own messages too; write out its first or its last level",
            _ => null,
        };

    /// <summary>True if a filter matches everything that another filter or a topic matches.</summary>
    /// <remarks>As in MQTT, a wildcard at the start never matches the broker's own topics, which begin with a dollar sign.</remarks>
    public static bool Covers(string allowed, string wanted)
    {
        if (wanted.StartsWith('$') && !allowed.StartsWith('$'))
        {
            return false;
        }

        var given = allowed.Split('/');
        var asked = wanted.Split('/');
        for (var level = 0; level < given.Length; level++)
        {
            if (given[level] == "#")
            {
                return true;
            }

            if (level == asked.Length || asked[level] == "#" || (given[level] != "+" && given[level] != asked[level]))
            {
                return false;
            }
        }

        return given.Length == asked.Length;
    }

    /// <summary>True for the name of one topic: no wildcards.</summary>
    public static bool IsTopic(string text) => text.Length > 0 && text.AsSpan().IndexOfAny("+#\0") < 0;

    /// <summary>True if a topic matches a filter.</summary>
    public static bool Matches(string filter, string topic)
    {
        // This runs for every sensor message, so it allocates nothing.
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

    /// <summary>The reason why a filter must not be granted as an access right in the fleet with this prefix; null if it may be.</summary>
    internal static string? Problem(string filter, string prefix)
    {
        // RabbitMQ reads a dot as a slash.
        string[] forms = [filter, filter.Replace('.', '/')];
        var own = s_work
            .Concat(s_live)
            .Select(topic => $"{prefix}/{topic}")
            .FirstOrDefault(topic => forms.Any(form => Overlap(form, topic)));
        return Problem(filter) ?? (own is null ? null : $"it covers the fleet's own topics, such as {own}");
    }

    /// <summary>Why MQTT does not allow the wildcards of a filter; null if it does.</summary>
    internal static string? WildcardProblem(string filter)
    {
        var levels = filter.Split('/');
        return levels.Any(static level => level.Length > 1 && level.AsSpan().ContainsAny('+', '#')) || levels.SkipLast(1).Contains("#")
            ? "+ and # must each be a whole level, and # must be the last one"
            : null;
    }

    /// <summary>True if some topic matches both filters.</summary>
    internal static bool Overlap(string one, string other)
    {
        var first = one.Split('/');
        var second = other.Split('/');
        for (var level = 0; level < Math.Max(first.Length, second.Length); level++)
        {
            var left = first.ElementAtOrDefault(level);
            var right = second.ElementAtOrDefault(level);
            if (left == "#" || right == "#")
            {
                return true;
            }

            if (left is null || right is null || (left != "+" && right != "+" && left != right))
            {
                return false;
            }
        }

        return true;
    }
}
