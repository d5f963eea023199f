using System.Globalization;

namespace FlameEdge.Live;

/// <summary>The clock of an agent's alarms. It notices when a gateway gets its time after the start. Thread-safe.</summary>
/// <remarks>
/// After such a jump it goes on with the wrong date until <see cref="TakeJump"/>, so that all stored times can be corrected together.
/// </remarks>
/// <param name="uptime">The time since the machine's start, with its sleep; null for that of Linux.</param>
internal sealed class RunClock(TimeProvider system, Func<TimeSpan?>? uptime = null) : TimeProvider
{
    /// <summary>A clock that shows a date before this release was never set.</summary>
    public static readonly DateTimeOffset Released = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly TimeSpan s_leastJump = TimeSpan.FromMinutes(1);

    // A clock with a later date is trusted after the first hour of a run, because a virtual machine that was paused jumps too.
    private static readonly TimeSpan s_doubted = TimeSpan.FromHours(1);

    // Stored times are cut to seconds, and an alarm begins with the window before it.
    private static readonly TimeSpan s_early = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly long _start = system.GetTimestamp();
    private readonly TimeSpan? _bootedFor = (uptime ?? UptimeOfLinux)();

    // The date of the start, by the clock in use.
    private DateTimeOffset _origin = system.GetUtcNow();
    private TimeSpan _slept;

    public override long TimestampFrequency => system.TimestampFrequency;

    public override TimeZoneInfo LocalTimeZone => system.LocalTimeZone;

    /// <summary>True if the system's clock was set, and this one has not followed yet.</summary>
    public bool HasJumped => Read().Jump != TimeSpan.Zero;

    /// <summary>True while a jump of the system's clock would correct the times of this run.</summary>
    public bool IsDoubted
    {
        get
        {
            lock (_gate)
            {
                return IsDoubtedAfter(system.GetElapsedTime(_start));
            }
        }
    }

    public override DateTimeOffset GetUtcNow() => Read().Now;

    public override long GetTimestamp() => system.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        system.CreateTimer(callback, state, dueTime, period);

    /// <summary>Follows the system's clock. Returns the correction for the earlier times of this run; null without a jump.</summary>
    public ClockJump? TakeJump()
    {
        lock (_gate)
        {
            var (now, jump) = Read();
            if (jump == TimeSpan.Zero)
            {
                return null;
            }

            var from = _origin - _slept - s_early;
            _origin += jump;
            return new(from, now, TimeSpan.FromSeconds(Math.Round(jump.TotalSeconds)));
        }
    }

    private static TimeSpan? UptimeOfLinux()
    {
        try
        {
            return TimeSpan.FromSeconds(double.Parse(File.ReadAllText("/proc/uptime").Split(' ')[0], CultureInfo.InvariantCulture));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or FormatException)
        {
            return null;
        }
    }

    private (DateTimeOffset Now, TimeSpan Jump) Read()
    {
        lock (_gate)
        {
            var now = system.GetUtcNow();
            var elapsed = system.GetElapsedTime(_start);
            if ((now - _origin - elapsed).Duration() >= s_leastJump && IsDoubtedAfter(elapsed))
            {
                AddSleep(elapsed);
                if (now - _origin - elapsed is var jump && jump.Duration() >= s_leastJump)
                {
                    return (_origin + elapsed, jump);
                }
            }

            _origin = now - elapsed;
            return (now, TimeSpan.Zero);
        }
    }

    private bool IsDoubtedAfter(TimeSpan elapsed) => elapsed < s_doubted || _origin < Released;

    // The monotonic clock stands still while a machine sleeps. The times before a sleep were right.
    private void AddSleep(TimeSpan elapsed)
    {
        if ((uptime ?? UptimeOfLinux)() - _bootedFor - elapsed - _slept is { TotalSeconds: >= 1 } sleep)
        {
            _origin += sleep;
            _slept += sleep;
        }
    }
}
