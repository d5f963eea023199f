namespace FlameEdge.Telemetry;

/// <summary>A person's answer about a device's behaviour in a period.</summary>
/// <param name="Level">The device as a topic level.</param>
/// <param name="From">The start of the period.</param>
/// <param name="To">The end of the period.</param>
/// <param name="Windows">Windows of that time that the history may lack.</param>
internal sealed record GivenAnswer(string Level, DateTimeOffset From, DateTimeOffset To, IReadOnlyList<HistoryRow> Windows)
    : LabelOrder(Level)
{
    /// <summary>When the agent received the answer. It is equal for all devices of one answer.</summary>
    public DateTimeOffset ReceivedAt { get; init; }

    /// <summary>The class that the device showed; null for none.</summary>
    public string? Class { get; init; }

    /// <summary>True for usual behaviour, false for unusual; null if the class implies neither.</summary>
    public bool? IsUsual { get; init; }

    /// <summary>True if the answer comes from <c>acceptAfter</c>, and not from a person.</summary>
    public bool IsByTime { get; init; }

    /// <summary>True if the answer is only about the last window of the period.</summary>
    public bool IsAboutLast { get; init; }

    /// <summary>True if the answer is about the alarm of a class.</summary>
    public bool IsAboutClass { get; init; }

    /// <summary>True if the class is to be added to the dataset.</summary>
    public bool AddsClass { get; init; }

    /// <summary>The class of an equally long period before this one; null for none.</summary>
    public string? Before { get; init; }

    /// <summary>
    /// The start of the cause, if that is earlier than <see cref="From"/>; otherwise null. The period of <see cref="Before"/> ends there.
    /// </summary>
    public DateTimeOffset? CauseFrom { get; init; }

    /// <summary>The only class whose earlier answers it replaces; null for all.</summary>
    public string? Replaces { get; init; }

    /// <summary>The name that the fault of the answered alarm has had so far, and since when it is known to last; null for none.</summary>
    public (string Name, DateTimeOffset From)? Fault { get; init; }
}
