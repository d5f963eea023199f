namespace FlameEdge.Telemetry.Collecting;

/// <summary>What <c>undo</c> needs to take back a device's last answer.</summary>
/// <param name="Level">The device as a topic level.</param>
/// <param name="ReceivedAt">When the agent received the answer.</param>
/// <param name="From">The start of the answered period.</param>
/// <param name="To">Its end.</param>
/// <param name="Class">The answered class; null for none.</param>
/// <param name="IsUsual">See <see cref="GivenAnswer.IsUsual"/>.</param>
internal sealed record LastAnswer(
    string Level,
    DateTimeOffset ReceivedAt,
    DateTimeOffset From,
    DateTimeOffset To,
    string? Class,
    bool? IsUsual
)
{
    /// <summary>The start of all that the answer may have labelled, with the time before it.</summary>
    public required DateTimeOffset LabelledFrom { get; init; }

    /// <summary>The device's labels of that time before the answer; null once the answer was taken back.</summary>
    public StoredAnswers? Replaced { get; init; }

    /// <summary>The start and the end of each time that was unusual before the answer, in turn.</summary>
    public required DateTimeOffset[] Unusual { get; init; }

    /// <summary>True if the answer may have labelled a row of this time, in milliseconds since 1970.</summary>
    public bool Covers(long time) => time >= LabelledFrom.ToUnixTimeMilliseconds() && time <= To.ToUnixTimeMilliseconds();
}
