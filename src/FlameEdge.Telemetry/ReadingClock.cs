namespace FlameEdge.Telemetry;

/// <summary>
/// The clock of a dataset that a program feeds. During a backlog it shows the time of the last reading, and otherwise the present. After
/// <see cref="Begin"/> it only runs forward. Its timers are those of the system. Thread-safe.
/// </summary>
internal sealed class ReadingClock(TimeProvider system) : TimeProvider
{
    // The clock stands for this long after a reading of a backlog, so that the results do not depend on how fast the program writes.
    private static readonly TimeSpan s_rest = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly long _start = system.GetTimestamp();

    // The length of all jumps, less the time that the clock has stood.
    private TimeSpan _gained;

    // While the clock is behind: the date and the monotonic time of its last step, and when it began to rest. Null while it is held.
    private (DateTimeOffset Date, TimeSpan Elapsed, TimeSpan? RestsSince)? _behind;

    /// <summary>The present by the system's clock.</summary>
    public DateTimeOffset Present => system.GetUtcNow();

    /// <summary>True after the first reading of this run.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>The time of the newest reading of earlier runs. <see cref="Begin"/> does not go back further.</summary>
    public DateTimeOffset Earliest { get; set; }

    /// <summary>True while the clock shows an earlier time than the present.</summary>
    public bool IsBehind
    {
        get
        {
            lock (_gate)
            {
                return _behind is not null;
            }
        }
    }

    /// <inheritdoc/>
    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    /// <inheritdoc/>
    public override TimeZoneInfo LocalTimeZone => system.LocalTimeZone;

    private TimeSpan Real => system.GetElapsedTime(_start);

    /// <inheritdoc/>
    public override DateTimeOffset GetUtcNow()
    {
        lock (_gate)
        {
            return _behind is { } behind ? behind.Date + Since(behind.RestsSince) : Present;
        }
    }

    /// <inheritdoc/>
    public override long GetTimestamp()
    {
        lock (_gate)
        {
            return Elapsed().Ticks;
        }
    }

    /// <inheritdoc/>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        system.CreateTimer(callback, state, dueTime, period);

    /// <summary>Sets the date to that of the run's first reading. No time passes.</summary>
    /// <param name="first">The reading's time; null for the present.</param>
    public void Begin(DateTimeOffset? first)
    {
        lock (_gate)
        {
            HasBegun = true;
            if (first is { } date && Earliest < Present)
            {
                _behind = (date > Earliest ? date : Earliest, Elapsed(), Real);
            }
        }
    }

    /// <summary>Moves a clock that is behind forward, and stops it until <see cref="Release"/>. An earlier time only stops it.</summary>
    public void Hold(DateTimeOffset time)
    {
        lock (_gate)
        {
            var now = GetUtcNow();
            var step = time > now ? time - now : TimeSpan.Zero;
            _behind = _behind is null ? null : (now + step, Elapsed() + step, null);
        }
    }

    /// <summary>Lets the clock run again.</summary>
    /// <param name="hasCaughtUp">True to show the present from now on.</param>
    public void Release(bool hasCaughtUp)
    {
        lock (_gate)
        {
            if (_behind is { } behind)
            {
                _gained = Elapsed() - Real;
                _behind = hasCaughtUp ? null : behind with { RestsSince = behind.RestsSince ?? Real };
            }
        }
    }

    private TimeSpan Elapsed() => _behind is { } behind ? behind.Elapsed + Since(behind.RestsSince) : Real + _gained;

    private TimeSpan Since(TimeSpan? restsSince) => Real - restsSince - s_rest is { Ticks: > 0 } passed ? passed : TimeSpan.Zero;
}
