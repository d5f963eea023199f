namespace FlameEdge.Telemetry.Collecting;

/// <summary>Counts how many of a dataset's recent readings were lost: those of the last two periods.</summary>
/// <remarks>A period lasts a minute and has 20 readings at least, so that neither a short burst nor a single reading decides.</remarks>
internal sealed class RecentLosses
{
    /// <summary>The minimum number of readings for a meaningful share.</summary>
    public const int Enough = 20;

    private const double LeastPeriodSeconds = 60;
    private (long Used, long Lost) _before;
    private long _used;
    private long _lost;
    private double _since;

    /// <summary>Recent readings.</summary>
    public long Count => _before.Used + _used + Lost;

    /// <summary>The number of recent readings that were lost.</summary>
    public long Lost => _before.Lost + _lost;

    /// <summary>The reason of the latest loss.</summary>
    public DropReason Reason { get; private set; } = DropReason.Malformed;

    /// <summary>Begins a new period if it is time.</summary>
    /// <param name="now">Seconds on the clock of arrivals.</param>
    public void Advance(double now)
    {
        if (_used + _lost >= Enough && now - _since >= LeastPeriodSeconds)
        {
            _before = (_used, _lost);
            _used = 0;
            _lost = 0;
        }

        if (_used + _lost == 0)
        {
            _since = now;
        }
    }

    /// <summary>Counts readings that were accepted.</summary>
    public void Use(long count) => _used += count;

    /// <summary>Counts readings that were rejected.</summary>
    public void Lose(DropReason reason, long count = 1)
    {
        _lost += count;
        if (count > 0)
        {
            Reason = reason;
        }
    }

    /// <summary>Counts readings as lost that were counted as used before.</summary>
    public void TakeBack(DropReason reason, long count = 1)
    {
        _before.Used = Math.Max(0, _before.Used - Math.Max(0, count - _used));
        _used = Math.Max(0, _used - count);
        Lose(reason, count);
    }
}
