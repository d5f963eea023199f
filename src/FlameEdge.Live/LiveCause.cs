namespace FlameEdge.Live;

/// <summary>One cause of an alarm in parts, for programs that make their own words.</summary>
/// <param name="Kind">One of <see cref="LiveAlarm.Kinds"/>.</param>
/// <param name="What">What it is, such as <c>unusual</c> or <c>bearing</c>.</param>
public sealed record LiveCause(string Kind, string What)
{
    /// <summary>Since when it lasts; for a silence, since when values are missing. Missing if its text has no duration.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>What else is known, such as the value that is unusual. Missing if there is nothing.</summary>
    public string? Detail { get; init; }

    /// <summary>The classes that it names. Missing for other kinds than <c>class</c>.</summary>
    public IReadOnlyList<string>? Classes { get; init; }

    /// <summary>The fields that are past their limits. Missing for other kinds than <c>limit</c>.</summary>
    public IReadOnlyList<string>? Fields { get; init; }

    /// <summary><c>resting</c> until the mode in which it began returns, or <c>unchecked</c> while it cannot be checked.</summary>
    public string? State { get; init; }

    /// <summary>After this many seconds it counts as usual, unless people take it or name it. Missing if it does not.</summary>
    public double? UsualAfterSeconds { get; init; }

    /// <summary><c>true</c> if the change is too large to become usual without an answer. Missing otherwise.</summary>
    public bool? NeedsAnswer { get; init; }

    internal const string Resting = "resting";
    internal const string Unchecked = "unchecked";

    /// <summary>The cause in words that stay true while it lasts.</summary>
    internal string Timeless => Detail is null ? What : $"{What}: {Detail}";

    /// <param name="name">The device's name in messages.</param>
    internal static LiveCause Of(LiveAlarm cause, string name)
    {
        var text = cause.TextOf(name);
        return new(cause.Kind, text.Head)
        {
            Since = text.Lasted is null ? null : cause.Time,
            Detail = text.Tail + text.Race is [_, ..] detail ? detail.TrimStart(':', ';', ',', ' ') : null,
            NeedsAnswer = text.Notice == CauseText.Waiting ? true : null,
        };
    }
}
