namespace FlameEdge.Live.Detecting;

/// <summary>A state that changes only after its condition has lasted, so that an alarm does not flicker.</summary>
/// <param name="raiseAfter">How long the condition must be true before the state turns on.</param>
/// <param name="clearAfter">How long it must be false before the state turns off.</param>
/// <param name="onSince">The time since which the state is already on; null if it is off.</param>
internal sealed class HeldState(TimeSpan raiseAfter, TimeSpan clearAfter, TimeSpan? onSince = null)
{
    /// <summary>How long the condition must be false before the state turns off.</summary>
    public TimeSpan ClearAfter { get; set; } = clearAfter;

    /// <summary>True from <c>raiseAfter</c> after the condition began until <c>clearAfter</c> after it ended.</summary>
    public bool IsOn => Since is not null;

    /// <summary>The time at which the condition began, on the caller's clock; null while the state is off.</summary>
    public TimeSpan? Since { get; private set; } = onSince;

    /// <summary>The time since which the condition differs from the state; null while they agree.</summary>
    public TimeSpan? ChangingSince { get; private set; }

    /// <summary>The condition at the last update.</summary>
    public bool IsConditionMet => IsOn ? ChangingSince is null : ChangingSince is not null;

    /// <summary>The time at which the state changes if the condition stays as it is; null if no change is pending.</summary>
    public TimeSpan? ChangesAt => ChangingSince + (IsOn ? ClearAfter : raiseAfter);

    /// <summary>Restores the state of an earlier run. Without a stored state, it is off.</summary>
    public static HeldState Of(TimeSpan raiseAfter, TimeSpan clearAfter, HeldMemory? memory, TimeSpan now) =>
        new(raiseAfter, clearAfter, Before(now, memory?.OnSeconds)) { ChangingSince = Before(now, memory?.ChangingSeconds) };

    /// <summary>The state to store for a restart; null if it is off and no change is pending.</summary>
    public HeldMemory? Save(TimeSpan now) =>
        IsOn || ChangingSince is not null ? new((now - Since)?.TotalSeconds, (now - ChangingSince)?.TotalSeconds) : null;

    /// <summary>
    /// Records the current condition and returns <see cref="IsOn"/>. The previous condition counts as lasting until this call.
    /// </summary>
    /// <param name="now">The time on a monotonic clock.</param>
    public bool Update(bool isConditionMet, TimeSpan now)
    {
        ChangingSince = isConditionMet == IsOn ? null : ChangingSince ?? now;
        if (now - ChangingSince >= (isConditionMet ? raiseAfter : ClearAfter))
        {
            Since = isConditionMet ? ChangingSince : null;
            ChangingSince = null;
        }

        return IsOn;
    }

    /// <summary>Turns the state off at once, if its condition is over.</summary>
    public void ClearIfOver()
    {
        if (!IsConditionMet)
        {
            (Since, ChangingSince) = (null, null);
        }
    }

    private static TimeSpan? Before(TimeSpan now, double? seconds) => seconds is { } known ? now - TimeSpan.FromSeconds(known) : null;
}
