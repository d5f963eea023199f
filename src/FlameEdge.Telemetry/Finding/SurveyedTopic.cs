namespace FlameEdge.Telemetry.Finding;

/// <summary>The latest messages of one topic, oldest first.</summary>
/// <param name="Name">The topic.</param>
/// <param name="FirstSeconds">The arrival time of its first message, in seconds since the survey's start.</param>
/// <param name="Messages">The messages; at least one.</param>
internal sealed record SurveyedTopic(string Name, double FirstSeconds, SurveyedMessage[] Messages)
{
    /// <summary>The mean seconds between all its messages, also those that were not kept; null if they came within a moment.</summary>
    public double? MeanPause { get; init; }

    /// <summary>True if the topic was silent before the first of these messages, so that this may begin a burst.</summary>
    public bool FollowsPause { get; init; }

    /// <summary>True if a message has arrived that is not a retained message.</summary>
    public bool IsLive => !Messages[^1].IsRetained;
}
