namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>How long the controller collects messages between two reviews. A review takes time for each agent and worker.</summary>
/// <param name="Least">The shortest pause.</param>
internal readonly record struct ReviewPace(TimeSpan Least)
{
    // With fewer agents and workers than this, a review is too cheap to be worth delaying.
    private const int SmallFleet = 100;
    private const int QuietPauses = 10;
    private static readonly TimeSpan s_shortest = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(2);

    // 10,000 agents with a worker each get one review a second.
    private static readonly TimeSpan s_forEach = TimeSpan.FromMicroseconds(50);

    /// <summary>
    /// The pause while no message requires a review. The review then finds changes that come without a message, such as a new policy.
    /// </summary>
    public TimeSpan Quiet => Least * QuietPauses;

    /// <summary>The pace for this total number of agents and workers.</summary>
    public static ReviewPace Of(int count) =>
        new(count < SmallFleet ? TimeSpan.Zero : new(Math.Clamp(count * s_forEach.Ticks, s_shortest.Ticks, s_longest.Ticks)));
}
