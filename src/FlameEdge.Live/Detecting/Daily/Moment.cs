namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The time of a window, and whether the checks may learn from it.</summary>
/// <param name="Age">The time for which the device has been watched, on a monotonic clock.</param>
/// <param name="Utc">The date.</param>
/// <param name="Step">The usual time between its windows.</param>
/// <param name="Passed">The time that this window covers.</param>
/// <param name="IsLearned">False for a window of a known fault.</param>
/// <param name="IsCalm">False from the first sign of an alarm until an hour after it.</param>
internal readonly record struct Moment(
    TimeSpan Age,
    DateTimeOffset Utc,
    TimeSpan Step,
    TimeSpan Passed,
    bool IsLearned = true,
    bool IsCalm = true
)
{
    /// <summary>The time on the <see cref="PlantClock"/>.</summary>
    public long PlantTicks { get; init; } = Utc.UtcTicks;

    /// <summary>True if the device's level moves by itself.</summary>
    public bool Wanders { get; init; }

    /// <summary>True while the device's alarm rests.</summary>
    public bool IsResting { get; init; }

    /// <inheritdoc cref="DailyBands.IsWithheld"/>
    public bool IsWithheld { get; init; }

    /// <inheritdoc cref="DailyBands.IsAllowed"/>
    public bool IsAllowed { get; init; }

    /// <summary>True if people or a model call the present behaviour a fault.</summary>
    public bool IsKnownFault { get; init; }
}
