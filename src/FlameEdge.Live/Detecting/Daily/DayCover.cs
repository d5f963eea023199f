namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Decides whether the windows since the last day's end are enough to count as a day. Otherwise they join the next day.</summary>
/// <remarks>
/// A trial of a few minutes does not count as the first day. The remainder of a day after a crash does not count as a later one.
/// </remarks>
/// <param name="day">The length of a day.</param>
internal sealed class DayCover(TimeSpan day)
{
    private readonly long _quarter = day.Ticks / 4;
    private long _windows;
    private long _coveredTicks;
    private TimeSpan? _last;

    /// <summary>True if the windows cover at least a quarter of a day. A break counts as at most a quarter.</summary>
    public bool IsDay => _coveredTicks >= _quarter;

    /// <summary>True by the rule of <see cref="HistorySpan.IsEnoughForLimit"/>: 12 windows in three quarters of a day.</summary>
    public bool IsFirstDay => _windows >= HistorySpan.FewestRows && _coveredTicks >= day.Ticks - _quarter;

    /// <summary>Notes a window that was learned.</summary>
    public void Note(TimeSpan age)
    {
        _coveredTicks += Math.Clamp((age - (_last ?? age)).Ticks, 0, _quarter);
        _windows++;
        _last = age;
    }

    /// <summary>Begins the next day.</summary>
    public void EndDay()
    {
        _windows = 0;
        _coveredTicks = 0;
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _windows);
        state.Number(ref _coveredTicks);
    }
}
