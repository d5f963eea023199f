using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Advances the timers of a dataset's devices, and collects what must be stored and published. Not thread-safe.</summary>
internal sealed class DeviceTurns(
    WatchedDevices devices,
    DevicePosts posts,
    Questioner questions,
    RequestQueue<LabelOrder> answers,
    BlindSpots blind
)
{
    /// <summary>A device that is silent for longer is forgotten.</summary>
    public static readonly TimeSpan ForgottenAfter = TimeSpan.FromDays(30);

    private static readonly TimeSpan s_savedEvery = TimeSpan.FromMinutes(10);

    // The first window of a cause comes before the turn that sees it.
    private static readonly TimeSpan s_longestDelay = TimeSpan.FromSeconds(2);
    private readonly HashSet<WatchedDevice> _fresh = [];
    private TimeSpan _savedAt;
    private TimeSpan _turnedAt;
    private TimeSpan? _askedAt;
    private bool _isExcused;

    // The last period that counted as silence.
    private (TimeSpan From, TimeSpan To) _counted;

    /// <inheritdoc cref="MonitorRules.IsReplayed"/>
    public bool IsReplayed { get; init; }

    /// <summary>When the last turn of all devices was.</summary>
    public TimeSpan TakenAt { get; private set; }

    /// <summary>Marks a device as changed for the next turn.</summary>
    public void Note(WatchedDevice device) => _fresh.Add(device);

    /// <summary>Evaluates a device before the next turn. The frame after a bad part must not hide it.</summary>
    public void TickAtOnce(WatchedDevice device, TimeSpan now, DateTimeOffset utc)
    {
        Tick(device, now, utc);
        Note(device);
    }

    /// <summary>Excludes the time since the last turn, because the agent could not listen.</summary>
    public void Excuse(TimeSpan now)
    {
        foreach (var device in devices.All)
        {
            device.Excuse(_turnedAt, now);
        }

        blind.Excuse(now - _turnedAt);
        _isExcused = true;
        _turnedAt = now;
    }

    /// <summary>Excludes the time since the broker's last byte from silence. The ended connection may have been dead since then.</summary>
    public void ExcuseSince(TimeSpan lastByteAt)
    {
        var from = lastByteAt > _counted.From ? lastByteAt : _counted.From;
        if (from >= _counted.To)
        {
            return;
        }

        foreach (var device in devices.All)
        {
            device.ExcuseSilence(from, _counted.To);
        }

        _counted.To = from;
    }

    /// <summary>
    /// True while a device has passed its silence limit but the broker has sent nothing since. That time does not count as silence.
    /// </summary>
    public bool WaitsForBroker(TimeSpan now, TimeSpan lastByteAt)
    {
        if (_askedAt is { } askedAt ? lastByteAt >= askedAt : !devices.All.Any(IsUnproven))
        {
            _askedAt = null;
            return false;
        }

        _askedAt ??= now;
        Excuse(now);
        return true;

        bool IsUnproven(WatchedDevice device) => device.UntilSilent(now) is var left && left < TimeSpan.Zero && now + left > lastByteAt;
    }

    /// <summary>Evaluates all devices. The last turn before a stop stores all of them.</summary>
    public LiveOutput Take(TimeSpan now, DateTimeOffset utc, bool isLast)
    {
        if (!_isExcused)
        {
            _counted = (_counted.To == _turnedAt ? _counted.From : _turnedAt, now);
        }

        _isExcused = false;
        _turnedAt = now;
        TakenAt = now;
        var rows = TakeRows(utc, isLast);
        var causes = Tick([.. devices.All], now, utc);
        if (questions.Ask(utc) is { } asked)
        {
            rows.Add(asked);
        }

        blind.Tick(now);
        if (!IsReplayed)
        {
            posts.Update(devices.All, now, utc);
        }

        var isAll = isLast || (!IsReplayed && now - _savedAt >= s_savedEvery);
        if (isAll)
        {
            _savedAt = now;
        }

        return OutputOf(
            new(devices.TakeMemories(isAll, isLast, now, utc), rows, [])
            {
                Questions = questions.TakeMemory(),
                Causes = causes,
                Changes = TakeChanges(utc),
                New = devices.TakeNew(),
            }
        );
    }

    /// <summary>Takes a turn of the changed devices only. The cost does not depend on the number of other devices.</summary>
    public LiveOutput TakeFresh(TimeSpan now, DateTimeOffset utc)
    {
        List<WatchedDevice> fresh = [.. _fresh.Where(IsWatched)];
        var causes = Tick(fresh, now, utc);
        posts.UpdateOnly(fresh.Where(IsWatched), now, utc);
        return OutputOf(new(devices.TakeMemories(isAll: false, isLast: false, now, utc), [], []) { Causes = causes });
    }

    private LiveOutput OutputOf(LiveOutput output) =>
        posts.MoveTo(output with { Journal = devices.Journal.Take(), Dataset = posts.Impaired.TakeMemory() });

    private bool IsWatched(WatchedDevice device) => devices.At(device.Level) == device;

    // Only the turn of all devices takes the rows of a minute, so that they share one write.
    private List<(string, HistoryRow)> TakeRows(DateTimeOffset utc, bool isLast)
    {
        var rows = new List<(string, HistoryRow)>();
        foreach (var device in devices.All)
        {
            if (device.Record.TakeRows(utc, isLast) is [_, ..] due)
            {
                rows.AddRange(OfDevice(device, due));
            }
        }

        return rows;
    }

    private List<(string, LiveStateChange)> TakeChanges(DateTimeOffset utc)
    {
        var changes = new List<(string, LiveStateChange)>();
        foreach (var device in devices.All)
        {
            device.Record.Follow(device.States.Values, utc);
            if (device.Record.TakeChanges() is [_, ..] changed)
            {
                changes.AddRange(OfDevice(device, changed));
            }
        }

        return changes;
    }

    private static IEnumerable<(string, T)> OfDevice<T>(WatchedDevice device, IReadOnlyList<T> items) =>
        items.Select(item => (device.Level, item));

    private List<(string, DateTimeOffset, DateTimeOffset)> Tick(List<WatchedDevice> due, TimeSpan now, DateTimeOffset utc)
    {
        _fresh.Clear();
        var causes = new List<(string, DateTimeOffset, DateTimeOffset)>();
        foreach (var device in due)
        {
            if (Tick(device, now, utc) is { } from)
            {
                devices.Mark(device, from, utc, isUnusual: true);
                causes.Add((device.Level, from, utc));
            }

            if (device.Lessons.TakeAcceptance(now, utc) is { } acceptance)
            {
                answers.TryAdd(acceptance);
            }

            if (device.IsSilent && device.SilentFor(now) > ForgottenAfter)
            {
                devices.Forget(device, $"it was silent for {TimeWords.Of(ForgottenAfter)}");
            }
        }

        return causes;
    }

    // Returns the start of the windows that led to a new alarm for a class. These windows are not usual either.
    private DateTimeOffset? Tick(WatchedDevice device, TimeSpan now, DateTimeOffset utc)
    {
        var silence = device.Causes[CauseKind.Silence];
        var before = device.Causes[CauseKind.Class];
        device.Successor = device.IsSilent || device.UntilSilent(now) < TimeSpan.Zero ? devices.SuccessorOf(device, now)?.Shown : null;
        if (device.Tick(now, utc))
        {
            devices.Note(device);
        }

        if (device.IsBlind && device.Causes[CauseKind.Silence] != silence)
        {
            blind.Report(device);
        }

        return device.Causes[CauseKind.Class] is { } alarm && alarm.Time != before?.Time
            ? utc - device.ClassLasted(now) - s_longestDelay
            : null;
    }
}
