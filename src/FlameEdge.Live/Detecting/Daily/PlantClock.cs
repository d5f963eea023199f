namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The clock of a device's daily and weekly habits. It follows summer time, but not the zone's fixed offset.</summary>
/// <remarks>It shows UTC at the first window. So what was learned in another zone, as from a file, stays right.</remarks>
internal sealed class PlantClock(TimeZoneInfo zone)
{
    private const long Unset = long.MinValue;

    // Zones change their offset only at whole quarters of an hour.
    private const long QuarterTicks = 15 * TimeSpan.TicksPerMinute;

    private long _firstSummerTicks = Unset;
    private long _summerTicks;
    private long _quarter = Unset;

    /// <summary>The time on this clock, in ticks.</summary>
    public long TicksAt(DateTimeOffset utc)
    {
        if (utc.UtcTicks / QuarterTicks != _quarter)
        {
            _quarter = utc.UtcTicks / QuarterTicks;
            _summerTicks = (zone.GetUtcOffset(utc) - zone.BaseUtcOffset).Ticks;
        }

        if (_firstSummerTicks is < -TimeSpan.TicksPerDay or > TimeSpan.TicksPerDay)
        {
            _firstSummerTicks = _summerTicks;
        }

        return Math.Max(0, utc.UtcTicks + _summerTicks - _firstSummerTicks);
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state) => state.Number(ref _firstSummerTicks);
}
