namespace FlameEdge.Live.Detecting.Levels;

/// <summary>The stored state of <see cref="LevelHold"/>.</summary>
/// <param name="Values">The values that are gross, or have been so of late.</param>
/// <param name="Alarm">The timers of its alarm.</param>
/// <param name="ShownHours">For how long a held value has been gross without a break.</param>
internal sealed record HoldMemory(GrossValue[] Values, CheckMemory[] Alarm, double ShownHours);

/// <summary>A value that is gross, or has been so of late.</summary>
/// <param name="Place">Its place among the values of the modes.</param>
/// <param name="Hours">Its gross time, less what has been forgotten.</param>
internal sealed record GrossValue(int Place, bool IsGross, bool IsHeld, double Hours);
