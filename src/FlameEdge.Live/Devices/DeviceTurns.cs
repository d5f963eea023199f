using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Advances the timers of a dataset's devices, and collects what must be stored and published. Not thread-safe.</summary>
internal sealed class DeviceTurns(
    MonitorRules terms,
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
    private readonly DueRecords _records = new();

    // The devices whose alarm, question or class has changed in this turn.
    private readonly List<WatchedDevice> _news = [];
    private (long Day, int Known) _shared;
    private bool _wasPlayed;
    private bool _sawAlarm;
    private TimeSpan _savedAt;
    private TimeSpan _turnedAt;
    private TimeSpan? _askedAt;
    private bool _isExcused;

    // The last period that counted as silence.
    private (TimeSpan From, TimeSpan To) _counted;

    /// <summary>The devices of the last <see cref="Take"/>.</summary>
    public WatchedDevice[] Ticked { get; private set; } = [];

    /// <summary>When the last <see cref="Take"/> was.</summary>
    public TimeSpan TakenAt { get; private set; }

    /// <summary>Marks a device as changed for the next turn.</summary>
    public void Note(WatchedDevice device) => _fresh.Add(device);

    /// <summary>True if any turn since the last call has left a device with an alarm. That device may sleep by now.</summary>
    public bool TakeSawAlarm()
    {
        var sawAlarm = _sawAlarm;
        _sawAlarm = false;
        return sawAlarm;
    }

    /// <summary>Evaluates a device before the next turn. The frame after a bad part must not hide it.</summary>
    public void TickAtOnce(WatchedDevice device, TimeSpan now, DateTimeOffset utc)
    {
        Tick(device, now, utc, isPlayed: false);
        Note(device);
    }

    /// <summary>Excludes the time since the last turn, because the agent could not listen.</summary>
    public void Excuse(TimeSpan now)
    {
        foreach (var device in devices.WakeAll())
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

        foreach (var device in devices.WakeAll())
        {
            device.Silence.Excuse(from, _counted.To);
        }

        _counted.To = from;
    }

    /// <summary>
    /// True while a device has passed its silence limit but the broker has sent nothing since. That time does not count as silence.
    /// </summary>
    public bool WaitsForBroker(TimeSpan now, TimeSpan lastByteAt)
    {
        if (_askedAt is { } askedAt ? lastByteAt >= askedAt : !devices.Queue.Due(now).Any(IsUnproven))
        {
            _askedAt = null;
            return false;
        }

        _askedAt ??= now;
        Excuse(now);
        return true;

        bool IsUnproven(WatchedDevice device) => device.Silence.Left(now) is var left && left < TimeSpan.Zero && now + left > lastByteAt;
    }

    /// <summary>Evaluates the devices that are due. The last turn before a stop evaluates and stores all.</summary>
    /// <param name="isBacklog">True to store and publish only the devices with news. The next other turn catches up with the rest.</param>
    public LiveOutput Take(TimeSpan now, DateTimeOffset utc, bool isLast, bool isBacklog = false)
    {
        if (!_isExcused)
        {
            _counted = (_counted.To == _turnedAt ? _counted.From : _turnedAt, now);
        }

        _isExcused = false;
        _turnedAt = now;
        TakenAt = now;
        var isPlayed = terms.IsReplayed || isBacklog;
        var isAll = isLast || (!isPlayed && now - _savedAt >= s_savedEvery);
        _savedAt = isAll ? now : _savedAt;
        var due = Due(now, utc, isAll || (!isPlayed && (_wasPlayed || !terms.HasDevices)));
        _wasPlayed = isPlayed;
        var rows = _records.TakeRows(due, utc, isLast);
        var causes = Tick(due, now, utc, isPlayed);
        if (questions.Ask(utc) is { } asked)
        {
            rows = [.. rows, asked];
            due = [.. due.Union(devices.MeantBy(asked.Level))];
            _news.AddRange(devices.MeantBy(asked.Level));
        }

        blind.Tick(now);
        if (!terms.IsReplayed && (!isBacklog || _news.Count > 0))
        {
            posts.Update(devices, [.. (isBacklog ? _news.Distinct() : due).Where(IsWatched)], now, utc);
        }

        var memories = devices.TakeMemories(isAll, isLast, now, utc);
        var memory = questions.TakeMemory();
        var changes = DueRecords.TakeChanges(due, utc);
        var added = devices.TakeNew();
        var output =
            memory is null && memories.Count + rows.Length + causes.Length + changes.Count + added.Length == 0
                ? LiveOutput.Nothing
                : new(memories, rows, [])
                {
                    Questions = memory,
                    Causes = causes,
                    Changes = changes,
                    New = added,
                };
        Ticked = due;
        Sleep(due, now, utc, isPlayed);
        return OutputOf(output);
    }

    /// <summary>Takes a turn of the devices with a new window or state. What concerns the whole dataset waits for the next turn.</summary>
    public LiveOutput TakeFresh(TimeSpan now, DateTimeOffset utc)
    {
        WatchedDevice[] fresh = [.. _fresh.Where(IsWatched)];
        var causes = Tick(fresh, now, utc, isPlayed: false);
        posts.UpdateOnly(fresh.Where(IsWatched), now, utc);
        var memories = devices.TakeMemories(isAll: false, isLast: false, now, utc);
        Sleep(fresh, now, utc, isPlayed: false);
        return OutputOf(new(memories, [], []) { Causes = causes });
    }

    private static bool IsWatched(WatchedDevice device) => device.Place is not null;

    private LiveOutput OutputOf(LiveOutput output)
    {
        _news.Clear();
        var (journal, dataset) = (devices.Journal.Take(), posts.Impaired.TakeMemory());
        return posts.MoveTo(journal.Count == 0 && dataset is null ? output : output with { Journal = journal, Dataset = dataset });
    }

    // Each day's history begins with all states. A state names the fields that no device has had, and the dataset's classes.
    private WatchedDevice[] Due(TimeSpan now, DateTimeOffset utc, bool isAll)
    {
        var shared = (ChangeHistory.DayOf(utc), devices.KnownCount);
        if (isAll || shared != _shared || posts.HasOtherClasses)
        {
            devices.WakeAll();
        }

        _shared = shared;
        var due = devices.Queue.Due(now);
        devices.Queue.LastTurn = (now, utc);
        return due;
    }

    private void Sleep(WatchedDevice[] ticked, TimeSpan now, DateTimeOffset utc, bool isPlayed)
    {
        foreach (var device in ticked)
        {
            _records.Note(device);

            // Any other device may turn out to be the successor of a silent one.
            var latest =
                device.IsSilent && Successors.IsPossible(device) ? TimeSpan.Zero
                : isPlayed ? TimeSpan.MaxValue
                : Soonest.Of(posts.UntilDue(device, now), device.Timers.UntilSave(now));
            devices.Queue.Sleep(device, now, utc, latest);
        }
    }

    private (string, DateTimeOffset, DateTimeOffset)[] Tick(WatchedDevice[] due, TimeSpan now, DateTimeOffset utc, bool isPlayed)
    {
        _fresh.Clear();
        List<(string, DateTimeOffset, DateTimeOffset)>? causes = null;
        foreach (var device in due)
        {
            if (Tick(device, now, utc, isPlayed) is { } from)
            {
                devices.Mark(device, from, utc, isUnusual: true);
                (causes ??= []).Add((device.Level, from, utc));
            }

            if (device.Lessons.TakeAcceptance(now, utc) is { } acceptance)
            {
                answers.TryAdd(acceptance);
            }

            if (device.IsSilent && device.Silence.Lasted(now) > ForgottenAfter)
            {
                devices.Forget(device, $"it was silent for {TimeWords.Of(ForgottenAfter)}");
            }
        }

        return causes?.ToArray() ?? [];
    }

    // Returns the start of the windows that led to a new alarm for a class. These windows are not usual either.
    private DateTimeOffset? Tick(WatchedDevice device, TimeSpan now, DateTimeOffset utc, bool isPlayed)
    {
        var silence = device.Causes[CauseKind.Silence];
        var before = device.Causes[CauseKind.Class];
        device.Silence.Successor =
            device.IsSilent || device.Silence.Left(now) < TimeSpan.Zero ? devices.SuccessorOf(device, now)?.Shown : null;
        var since = device.Transitions.Since;
        var isChanged = device.Tick(now, utc);
        _sawAlarm |= device.Alarm is not null;
        if (!terms.IsReplayed && (isChanged || (!isPlayed && device.Checkpoint.IsDue(now))))
        {
            devices.Note(device);
        }

        if (isChanged || since != device.Transitions.Since)
        {
            _news.Add(device);
        }

        if (device.IsBlind && device.Causes[CauseKind.Silence] != silence)
        {
            blind.Report(device);
        }

        return device.Causes[CauseKind.Class] is { } alarm && alarm.Time != before?.Time
            ? utc - device.Classes.Lasted(device.Clock.Seen(now)) - s_longestDelay
            : null;
    }
}
