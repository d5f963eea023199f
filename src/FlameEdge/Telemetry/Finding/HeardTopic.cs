namespace FlameEdge.Telemetry.Finding;

/// <summary>The latest messages of one topic, oldest first.</summary>
/// <param name="Name">The topic.</param>
/// <param name="FirstSeconds">The arrival of its first message, counted from the survey's start.</param>
/// <param name="Messages">At least one.</param>
internal sealed record HeardTopic(string Name, double FirstSeconds, HeardMessage[] Messages)
{
    /// <summary>True if a message has come that was not stored at the broker.</summary>
    public bool IsLive => !Messages[^1].IsRetained;
}
