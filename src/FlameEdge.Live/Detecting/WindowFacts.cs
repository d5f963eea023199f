namespace FlameEdge.Live.Detecting;

/// <summary>What is known about a window, apart from its values. <see cref="LearningRule"/> says what follows from it.</summary>
[Flags]
internal enum WindowFacts
{
    /// <summary>An ordinary window.</summary>
    None = 0,

    /// <summary>People or a model call the present behaviour a fault.</summary>
    KnownFault = 1,

    /// <summary>An alarm is on, or a resting one may be returning.</summary>
    Alarm = 2,

    /// <summary>The check <c>range</c> has been on for hours.</summary>
    LastingAlarm = 4,

    /// <summary>A value is beyond the limit of <c>record</c>, and has not been so for long.</summary>
    Gross = 8,

    /// <summary>From the first sign of an alarm until an hour after it.</summary>
    AfterAlarm = 16,

    /// <summary>The device's alarm rests. Its checks are off, but the fault is not over.</summary>
    Resting = 32,

    /// <summary>The device's level moves by itself.</summary>
    Wandering = 64,
}
