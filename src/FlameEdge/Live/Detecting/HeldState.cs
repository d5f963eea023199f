namespace FlameEdge.Live.Detecting;

/// <summary>A state that changes only after its reason has lasted, so that an alarm does not flicker.</summary>
/// <param name="raiseAfter">How long something must be so before the state is on.</param>
/// <param name="clearAfter">How long it must not be so before the state is off.</param>
/// <param name="onSince">Since when it is on already; null where it is off.</param>
internal sealed class HeldState(TimeSpan raiseAfter, TimeSpan clearAfter, TimeSpan? onSince = null)
{
    private TimeSpan? _changing;

    /// <summary>How long it must not be so before the state is off.</summary>
    public TimeSpan ClearAfter { get; set; } = clearAfter;

    /// <summary>True from <c>raiseAfter</c> after it began to be so until <c>clearAfter</c> after it ended.</summary>
    public bool IsOn { get; private set; } = onSince is not null;

    /// <summary>When what the state reports began, on the caller's clock; null while the state is off.</summary>
    public TimeSpan? Since { get; private set; } = onSince;

    /// <summary>Since when it is about to change; null while it is not.</summary>
    public TimeSpan? ChangingSince => _changing;

    /// <summary>What held at the last call.</summary>
    public bool IsSo => IsOn ? _changing is null : _changing is not null;

    /// <summary>When it changes, unless something else holds before; null while it is not about to change.</summary>
    public TimeSpan? ChangesAt => _changing + (IsOn ? ClearAfter : raiseAfter);

    /// <summary>Goes on where an earlier run stopped; without a memory it is off.</summary>
    public static HeldState Of(TimeSpan raiseAfter, TimeSpan clearAfter, HeldMemory? memory, TimeSpan now) =>
        new(raiseAfter, clearAfter, Before(now, memory?.OnSeconds)) { _changing = Before(now, memory?.ChangingSeconds) };

    /// <summary>What must be known after a restart; null while it is off and stays so.</summary>
    public HeldMemory? Save(TimeSpan now) =>
        IsOn || _changing is not null ? new((now - Since)?.TotalSeconds, (now - _changing)?.TotalSeconds) : null;

    /// <summary>Takes what holds now and returns <see cref="IsOn"/>. What was so at the last call counts as so until this one.</summary>
    /// <param name="isSo">Whether it is so.</param>
    /// <param name="now">The time, on a clock that is never set.</param>
    public bool Update(bool isSo, TimeSpan now)
    {
        if (isSo == IsOn)
        {
            _changing = null;
            return IsOn;
        }

        _changing ??= now;
        if (now - _changing >= (isSo ? raiseAfter : ClearAfter))
        {
            Since = isSo ? _changing : null;
            IsOn = isSo;
            _changing = null;
        }

        return IsOn;
    }

    private static TimeSpan? Before(TimeSpan now, double? seconds) => seconds is { } known ? now - TimeSpan.FromSeconds(known) : null;
}
