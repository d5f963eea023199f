namespace FlameEdge.Live.Detecting;

/// <summary>The time of a window, and what is known about it.</summary>
/// <param name="Age">The time for which the device has been watched, on a monotonic clock.</param>
/// <param name="Utc">The date.</param>
/// <param name="Step">The usual time between its windows.</param>
/// <param name="Passed">The time that this window covers.</param>
internal readonly record struct Moment(TimeSpan Age, DateTimeOffset Utc, TimeSpan Step, TimeSpan Passed, WindowFacts Facts = default)
{
    /// <summary>The time on the <see cref="Daily.PlantClock"/>.</summary>
    public long PlantTicks { get; init; } = Utc.UtcTicks;

    /// <summary>True if any of these facts holds.</summary>
    public bool Has(WindowFacts facts) => (Facts & facts) != WindowFacts.None;

    /// <inheritdoc cref="LearningRule.Allows"/>
    public bool Teaches(Lesson lesson) => LearningRule.Allows(lesson, Facts);

    /// <summary>A copy with a further fact, if that holds.</summary>
    public Moment With(WindowFacts fact, bool holds) => holds ? this with { Facts = Facts | fact } : this;
}
