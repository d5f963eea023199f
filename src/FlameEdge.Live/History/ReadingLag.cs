namespace FlameEdge.Live.History;

/// <summary>Finds when a device's readings were taken, by the agent's clock.</summary>
/// <remarks>A lag that stays the same or keeps growing comes from a wrong clock, and is subtracted. That of a backlog shrinks.</remarks>
/// <param name="remembered">The <see cref="Steady"/> of an earlier run.</param>
internal sealed class ReadingLag(double? remembered)
{
    // A reading that is less late than this has the time of its arrival.
    private const double JitterSeconds = 5;

    // For this long after a device's first reading, the next ones can show that it was part of a backlog.
    private static readonly TimeSpan s_doubted = TimeSpan.FromSeconds(10);

    // A larger lag is a wrong clock once it has stayed the same for this long.
    private static readonly TimeSpan s_steady = TimeSpan.FromMinutes(1);

    // The seconds that the device's clock is behind; null before its first reading.
    private double? _behind = remembered;
    private double _newest;
    private bool _isCatchingUp;
    private DateTimeOffset? _doubtedUntil;
    private (double Lag, DateTimeOffset Since)? _late;

    // A recent reading, and how many of them in a row have found the device's clock far too slow.
    private (double Seconds, DateTimeOffset Arrival, int Stalls) _checked;

    /// <summary>The seconds that the device's clock is known to be behind; null if it is right. Jitter does not change it.</summary>
    public double? Steady { get; private set; } = remembered;

    /// <summary>The time of a reading that has just arrived.</summary>
    /// <param name="seconds">Its time by the device's clock, since 1970.</param>
    /// <param name="firstWereLate">How late the device's first readings were, if this one shows that; otherwise zero.</param>
    public DateTimeOffset TimeOf(double seconds, DateTimeOffset arrival, out TimeSpan firstWereLate)
    {
        var lag = LagOf(seconds, arrival);
        firstWereLate = TimeSpan.Zero;
        var wasSetBack = seconds < _newest - JitterSeconds;
        _newest = seconds;
        if (_behind is not { } behind)
        {
            _checked = (seconds, arrival, 0);
            _behind = lag;
            _doubtedUntil = IsBacklog(lag) ? arrival + s_doubted : null;
            return arrival;
        }

        var beganLate = arrival < _doubtedUntil && lag < behind - JitterSeconds;
        if (beganLate || wasSetBack)
        {
            firstWereLate = beganLate ? TimeSpan.FromMilliseconds(Math.Floor(behind * 1000)) : TimeSpan.Zero;
            _doubtedUntil = null;
            _behind = behind = 0;
        }

        _late = _late is { } late && Math.Abs(lag - late.Lag) <= JitterSeconds ? late : (lag, arrival);
        if (!IsStuck(seconds, arrival) && IsBacklog(lag - behind) && arrival - _late.Value.Since < s_steady)
        {
            // A clock that shows the present has been corrected, unless a backlog is only passing that time.
            _isCatchingUp |= Math.Abs(lag) > JitterSeconds;
            return _isCatchingUp ? TimeAt(seconds + behind) : arrival;
        }

        _isCatchingUp = false;
        if (arrival < _doubtedUntil)
        {
            return arrival;
        }

        _behind = Math.Abs(lag - behind) > JitterSeconds ? lag : Math.Min(lag, behind);
        if (arrival - _late.Value.Since >= s_doubted && Math.Abs(lag - (Steady ?? 0)) > JitterSeconds)
        {
            Steady = Math.Abs(lag) > JitterSeconds ? Math.Round(lag) : null;
        }

        return arrival;
    }

    /// <summary>The time of a reading that is known to be late; its arrival if it lies in the future, or is too old.</summary>
    public DateTimeOffset TimeOfLate(double seconds, DateTimeOffset arrival)
    {
        var age = LagOf(seconds, arrival) - (_behind ?? 0);
        return age > 0 && age < LiveHistory.Remembered.TotalSeconds ? TimeAt(seconds + (_behind ?? 0)) : arrival;
    }

    // The first reading after an outage looks like a stuck clock too, but the next one does not.
    private bool IsStuck(double seconds, DateTimeOffset arrival)
    {
        if ((arrival - _checked.Arrival).TotalSeconds is > JitterSeconds and var passed)
        {
            _checked = (seconds, arrival, seconds - _checked.Seconds < passed / 2 ? _checked.Stalls + 1 : 0);
        }

        return _checked.Stalls > 1;
    }

    private static double LagOf(double seconds, DateTimeOffset arrival) => (arrival - DateTimeOffset.UnixEpoch).TotalSeconds - seconds;

    private static DateTimeOffset TimeAt(double seconds) => DateTimeOffset.FromUnixTimeMilliseconds((long)Math.Round(seconds * 1000));

    // An age beyond the history comes from a clock that was never set.
    private static bool IsBacklog(double age) => age > JitterSeconds && age < LiveHistory.Remembered.TotalSeconds;
}
