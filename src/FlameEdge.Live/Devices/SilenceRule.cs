namespace FlameEdge.Live.Devices;

/// <summary>
/// Decides when a device counts as silent. The default limit is twice its longest pause in the last seven days with messages, and one hour
/// on the first day.
/// </summary>
internal sealed class SilenceRule(TimeSpan? fixedLimit, SilenceMemory? memory = null)
{
    private const int MaxDays = 8; // Seven whole days and the present one.

    // An outage of up to an hour becomes a usual pause when there were three of about that length, as on a weak radio link.
    private const int OutagesOfHabit = 3;
    private const double AboutAsLong = 1.5;
    private const int OutageDays = 28;
    private const int MaxOutages = 12;
    private static readonly TimeSpan s_least = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_firstDay = TimeSpan.FromHours(1);
    private readonly List<double> _longest = [.. memory?.LongestSeconds is { Length: > 0 } known ? known : [0]];
    private readonly List<Outage> _outages = [.. memory?.Outages ?? []];
    private readonly Rests _rests = new(memory?.Rests);
    private int _day = memory?.Day ?? 0;
    private double _lastLong = memory?.LastLongSeconds ?? 0;
    private TimeSpan _awake;

    // Each turn asks several times for the limit of each device.
    private double? _highest;
    private TimeSpan? _known;
    private TimeSpan? _limit;

    /// <summary>The longest usual pause; zero while none is known.</summary>
    public TimeSpan Longest => _known ??= TimeSpan.FromSeconds(Math.Min(_longest.Max(), int.MaxValue));

    /// <summary>How long a device may send no value.</summary>
    public TimeSpan Limit =>
        _limit ??= fixedLimit
            ?? Longest switch
            {
                var longest when First is { } first => 2 * longest > first ? 2 * longest : first,
                var longest when longest == TimeSpan.Zero || (_day == 0 && longest <= s_firstDay) => s_firstDay,
                var longest => 2 * longest > s_least ? 2 * longest : s_least,
            };

    /// <summary>The first and shortest limit; null for the default.</summary>
    public TimeSpan? First
    {
        get;
        set
        {
            _limit = field == value ? _limit : null;
            field = value;
        }
    }

    /// <inheritdoc cref="Rests.ExpectedAt"/>
    public TimeSpan RestAt(DateTimeOffset from, bool isSending) => fixedLimit is null ? _rests.ExpectedAt(from, isSending) : TimeSpan.Zero;

    /// <summary>The state to restore after a restart.</summary>
    public SilenceMemory Save() =>
        new(_day, [.. _longest])
        {
            Outages = _outages.Count == 0 ? null : [.. _outages],
            Rests = _rests.All,
            LastLongSeconds = _lastLong > 0 ? _lastLong : null,
        };

    /// <summary>Records the time between two values.</summary>
    /// <param name="today">The day of watching, from 0.</param>
    public void Note(SendingPause pause, int today)
    {
        var seconds = pause.Length.TotalSeconds;
        var longest = _highest ??= _longest.Max();
        var before = _lastLong;

        // The values of one waking may come in several messages.
        _awake += pause.Length;
        _lastLong = _awake < s_least ? before : 0;
        if (pause.HasAlarm || pause.Length > Limit || (pause.IsInterrupted && seconds > 2 * longest))
        {
            _lastLong = seconds;
            _awake = TimeSpan.Zero;
            seconds = AreAlike(before, seconds) ? Math.Max(before, seconds) : NoteOutage(pause, today);
        }
        else if (pause.IsInterrupted)
        {
            // A message may have been lost in this pause, so the pause can maintain the limit but not raise it.
            seconds = Math.Min(seconds, longest);
        }

        if (seconds <= 0 || (today <= _day && seconds <= _longest[^1]))
        {
            return;
        }

        if (today > _day)
        {
            _day = today;
            _longest.Add(0);
            _longest.RemoveRange(0, Math.Max(0, _longest.Count - MaxDays));
        }

        _longest[^1] = Math.Max(_longest[^1], seconds);
        _highest = null;
        _known = null;
        _limit = null;
    }

    private static bool AreAlike(double one, double other) => one <= other * AboutAsLong && other <= one * AboutAsLong;

    // Returns the seconds that count as a usual pause.
    private double NoteOutage(SendingPause pause, int today)
    {
        var isExpected = pause.Rest is { } last && pause.Length <= _rests.ExpectedAt(last.From, last.IsSending);
        if (pause.Rest is { } rest && pause.Length > Limit)
        {
            _rests.Add(rest);
        }

        return isExpected || pause.Length > s_firstDay ? 0 : HabitOf(pause.Length.TotalSeconds, today);
    }

    // If outages of this length recur, returns the longest of them; otherwise 0.
    private double HabitOf(double seconds, int today)
    {
        _outages.RemoveAll(outage => today - outage.Day > OutageDays);
        _outages.Add(new(today, seconds));
        _outages.RemoveRange(0, Math.Max(0, _outages.Count - MaxOutages));
        var alike = _outages.FindAll(outage => AreAlike(outage.Seconds, seconds));
        return alike.Count >= OutagesOfHabit ? alike.Max(static outage => outage.Seconds) : 0;
    }
}

/// <summary>The time between two values of a device, as far as the agent listened.</summary>
/// <param name="Length">The length of the pause.</param>
/// <param name="HasAlarm">True if it raised an alarm.</param>
/// <param name="IsInterrupted">True if the agent could not listen for a part of it.</param>
internal readonly record struct SendingPause(TimeSpan Length, bool HasAlarm, bool IsInterrupted)
{
    /// <summary>The pause by the date; null if that is not known.</summary>
    public Rest? Rest { get; init; }
}

/// <summary>The longest pause of each of the last days, the present one last.</summary>
internal sealed record SilenceMemory(int Day, double[] LongestSeconds)
{
    /// <summary>The last pauses that were too long to count, the oldest first; null for none.</summary>
    public Outage[]? Outages { get; init; }

    /// <inheritdoc cref="Devices.Rests.All"/>
    public Rest[]? Rests { get; init; }

    /// <summary>The last pause, if it was too long and the device has only reported once since; otherwise null.</summary>
    public double? LastLongSeconds { get; init; }

    /// <summary>In older agents three nights lifted the limit. This lowers it to an hour, so that they become rests.</summary>
    /// <param name="stepSeconds">The usual time between the device's windows. A slow sender keeps its limit.</param>
    public SilenceMemory WithoutNights(double? stepSeconds)
    {
        const double HalfHour = 1800;
        return stepSeconds is > 0 and <= HalfHour && Outages?.Count(static outage => outage.Seconds > 2 * HalfHour) >= 3
            ? new(Day, Array.ConvertAll(LongestSeconds, static seconds => Math.Min(seconds, HalfHour)))
            : this;
    }
}

/// <summary>A pause that was too long to count, with its day of watching.</summary>
internal sealed record Outage(int Day, double Seconds);
