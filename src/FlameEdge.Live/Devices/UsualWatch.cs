using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Detecting.Points;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Detects unusual behaviour of one device. It combines the detector with people's answers and the stored state.</summary>
internal sealed class UsualWatch
{
    private readonly MonitorRules _terms;
    private readonly DetectorSettings _settings;
    private readonly JudgedWindows _windows;
    private readonly JudgedValues _judged;
    private readonly RiseRule _rise;
    private readonly SingleKnocks _knocks = new();
    private readonly UsualBehaviour _usual;
    private readonly CheckAlarms _alarms;
    private readonly WindowPace _pace;
    private readonly Detector _detector;
    private readonly GrossNews _news;
    private readonly LevelHold _hold;
    private float[] _window;
    private float[] _sound = [];
    private bool _isJudged;
    private bool _isConfirmed;
    private bool _isChanged;
    private bool _isResting;
    private TimeSpan _tickedAt;

    // False after a start until the first window, silence or answer. Until then, the device keeps its state from before the start.
    private bool _hasNews;
    private double? _restoredOfLimit;

    // The names of the differences from a model's predictions. Until a model is open, these are the names of an earlier run.
    private string[] _differences;

    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public UsualWatch(MonitorRules terms, DeviceMemory? memory, TimeSpan now)
    {
        _terms = terms;
        _settings = terms.Detector with { Zone = terms.Zone };
        var last = memory?.Unusual ?? new(memory?.Alarm?.Kind == "unusual" ? HeldMemory.On : null);
        _windows = new(terms, memory?.Usual, memory?.Usual?.Values?.SequenceEqual(terms.Values) == false ? [] : last.Window ?? [], now);
        _judged = _windows.Values;
        _rise = _windows.Rise;
        _differences = memory?.Usual?.Differences ?? [];
        var learned = memory?.Usual?.For(_judged.Names, TimeSpan.FromSeconds(memory.WatchedSeconds));
        _usual = new(_settings, Names.Length, learned);
        Comparer = new(_windows, _usual);
        var homes = (learned?.Homes ?? HomeRanges.None).With(Names.Length, Names.Length);
        _hold = new(_settings, _usual, homes, learned?.Hold, now) { Kinds = _judged.HasSpectrum ? ValueKind.Of(_judged.Names) : [] };
        if (learned?.Homes is null)
        {
            FollowHomes([], TimeSpan.Zero);
        }

        _alarms = new(_settings, last.Checks ?? (last.Held is { } held ? [new(CheckSet.NameOf(Check.Range), held)] : []), now);
        _news = new(_settings, _alarms.IsOn);
        _pace = new(TimeSpan.FromSeconds(last.StepSeconds));
        _detector = new(_settings, _usual, _alarms, _pace) { Rule = { Levels = LevelsOf(memory?.Checks) } };
        _window = _windows.Of(_windows.Whole);
        _isJudged = _window.Length > 0;
        _isConfirmed = last.IsConfirmed;
        _restoredOfLimit = _isJudged ? last.OfLimit : null;
        _detector.Rule.Review(_hold.Hide(_window));
        if (last.IsSuspended)
        {
            _alarms.Suspend(now);
        }
    }

    /// <summary>Compares windows with the device's modes.</summary>
    public WindowComparer Comparer { get; }

    /// <inheritdoc cref="WindowComparer.Ranges"/>
    public IReadOnlyList<UsualRange> Ranges => Comparer.Ranges(_window);

    /// <summary>True if unusual behaviour has lasted.</summary>
    public bool IsOn => _alarms.IsOn || _hold.Alarm.IsOn || _rise.Alarm.IsOn;

    /// <summary>True if the <see cref="RiseRule"/> finds a cause that no check finds.</summary>
    public bool IsOnlyRisen => _rise is { Alarm.IsOn: true, HasRisen: true } && !_alarms.IsOn;

    /// <summary>True while a gross change keeps the alarm on, and the checks do not see its value.</summary>
    public bool IsHolding => _hold.IsHiding;

    /// <summary>True if nothing but a gross change keeps the alarm on.</summary>
    public bool IsOnlyHolding => _hold.Alarm.IsOn && !_alarms.IsOn;

    /// <summary>True if the checks have found something else since the hold began.</summary>
    /// <remarks>One fault shows in many bands of a signal, so there a further band is no further fault.</remarks>
    public bool IsBesideHold => !_judged.HasSpectrum && _hold.IsHiding && _alarms.Since > _hold.Alarm.Since;

    /// <summary>True if a value is held, also while it is not gross.</summary>
    public bool HasHeldValue => _hold.Held.Any();

    /// <inheritdoc cref="LevelHold.IsGross"/>
    public bool HasGrossLevel => _isJudged && _hold.IsGross;

    /// <inheritdoc cref="LevelHold.WasGross"/>
    public bool HadGrossLevel => _hold.WasGross || _rise.Alarm.IsOn;

    /// <inheritdoc cref="CheckAlarms.IsEnding"/>
    public bool IsEnding => _alarms.IsEnding && !_hold.Alarm.IsConditionMet && !_rise.Alarm.IsConditionMet;

    /// <summary>True while the check <c>drift</c> is on.</summary>
    public bool IsDrifting => _alarms[Check.Drift].IsOn;

    /// <summary>True if <c>drift</c> is the only check that is on.</summary>
    public bool IsOnlyDrifting => _alarms.On.Bits == 1 << (int)Check.Drift;

    /// <inheritdoc cref="FarMisses.IsSpiky"/>
    public bool IsSpiky => _detector.Daily?.IsSpiky == true;

    /// <inheritdoc cref="DailyChecks.IsDamaged"/>
    public bool IsDamaged => _detector.Daily?.IsDamaged == true;

    /// <summary>The fields that have become gross at the last <see cref="Tick"/>, as bits.</summary>
    public ulong Joined { get; private set; }

    /// <summary>True if the last window is gross, and the device is past its first week, in which it shows new behaviour every day.</summary>
    public bool IsGross => _detector.Daily?.IsGross == true;

    /// <summary>True while the check <c>stuck</c> is on.</summary>
    public bool IsStuck => _alarms[Check.Stuck].IsOn;

    /// <summary>A drift that has ended at a new level during the present alarm; null for none.</summary>
    public LiveReason? Settled => _detector.Daily?.Settled is { } drift ? new AlarmReasons(_terms, Names, [], null).ReasonOf(drift) : null;

    /// <summary>True if no check is on but those that judge hours or days. They stay on long after a machine has stopped.</summary>
    public bool IsOnlyLagging =>
        !_hold.Alarm.IsOn
        && (!_rise.Alarm.IsOn || _windows.IsStanding)
        && _alarms.On.Each().All(static check => check is Check.Relation or Check.Week or Check.Drift);

    /// <summary>The device's modes, for <see cref="TakeBack"/>.</summary>
    public OperatingMode[] Modes => _usual.Save().Modes;

    /// <inheritdoc cref="UsualBehaviour.HasModes"/>
    public bool HasModes => _usual.HasModes;

    /// <summary>Grows with each window, and when a check goes on.</summary>
    public int Version { get; private set; }

    /// <summary>The time of the last window since the agent's start; null for none.</summary>
    public DateTimeOffset? WindowTime { get; private set; }

    /// <summary>The checks that have gone on at the last <see cref="Tick"/>.</summary>
    public CheckSet Begun { get; private set; }

    /// <summary>How unusual the last window was: 1 is the limit; null while that is not known.</summary>
    public double? OfLimit =>
        _restoredOfLimit
        ?? (_isJudged && _hold.Furthest(_window) is { } held ? Math.Max(held.Widths, _detector.Rule.OfLimit ?? 0) : _detector.Rule.OfLimit)
        ?? (_isJudged && _windows is { IsReady: true, IsStanding: false } ? _rise.OfLimit : null);

    /// <inheritdoc cref="CheckAlarms.ChangingSince"/>
    public TimeSpan? ChangingSince => _alarms.ChangingSince;

    /// <inheritdoc cref="CheckAlarms.ChangesAt"/>
    public TimeSpan? ChangesAt =>
        Earlier(Earlier(_news.ChangesAt, _hold.Alarm.ChangesAt), Earlier(_alarms.ChangesAt, _rise.Alarm.ChangesAt));

    /// <summary>When the next timer ends, also one that changes no alarm; <see cref="TimeSpan.MaxValue"/> for none.</summary>
    public TimeSpan TicksAt => Soonest.Of(ChangesAt, _news.TicksAt);

    /// <summary>True while windows are above a settled limit, and during the alarm that follows.</summary>
    public bool IsInDoubt => _usual.Days.IsSettled && _detector.Rule.IsInDoubt;

    /// <summary>True if the daily checks should be stored: after a day, an answer, and a check that has gone on or off.</summary>
    public bool IsSaveDue => _detector.Levels is { } levels && (_isChanged || levels.IsSaveDue);

    /// <inheritdoc cref="WindowPace.Step"/>
    public TimeSpan Step => _pace.Step;

    /// <summary>True until the check <c>range</c> has its limit, or the <see cref="RiseRule"/> is ready.</summary>
    public bool IsLearning => _usual.Limit is null && !_windows.IsReady;

    /// <summary>
    /// The age at which <c>range</c> is expected to have its limit. Zero for a device so slow that its history never holds enough windows.
    /// </summary>
    public TimeSpan LearnedAt =>
        Step * (HistorySpan.FewestRows - 1) > LiveHistory.Remembered ? TimeSpan.Zero : _usual.Days.ExpectedAt(Step);

    /// <summary>The names of the checks that can raise an alarm.</summary>
    public IReadOnlyList<string> ReadyChecks => [.. CheckSet.All.Each().Where(_detector.Rule.IsReady).Select(CheckSet.NameOf).Distinct()];

    private string[] Names => [.. _judged.Names, .. _differences];

    /// <summary>Also checks these values, which are appended to those of a window.</summary>
    /// <param name="names">The names of the values.</param>
    /// <param name="age">How long the device has been watched. If a value is new, <c>range</c> learns its limit again from then on.</param>
    public void Compare(IReadOnlyList<string> names, TimeSpan age)
    {
        if (!names.SequenceEqual(_differences))
        {
            _usual.Change(_judged.Names.Count, _judged.Names.Count + names.Count, names.Except(_differences).Any() ? age : null);
            _hold.Change(_judged.Names.Count, _judged.Names.Count + names.Count);
            _differences = [.. names];
            _detector.Rule.Levels = LevelsOf(_detector.Levels?.Save());
            _isChanged = true;
        }
    }

    /// <summary>Judges a window.</summary>
    /// <param name="peers">The peers' median of each mean; empty without peers.</param>
    /// <param name="age">How long the device has been watched.</param>
    /// <param name="facts">What the device's alarms and classes say about the window.</param>
    public void Take(float[] features, ReadOnlySpan<float> peers, TimeSpan age, DateTimeOffset utc, WindowFacts facts = default)
    {
        var hasAlarm = (facts & (WindowFacts.Alarm | WindowFacts.KnownFault | WindowFacts.Resting)) != WindowFacts.None;
        features = _windows.Take(features, _pace.Step, age, _usual, hasAlarm);
        var isKnock = _judged.HasSpectrum && _detector.Rule.IsSlow && _knocks.Hides(_usual.OfLimit(features), hasAlarm);
        _window = isKnock ? Row.Unknown<float>(features.Length) : features;
        WindowTime = utc;
        Version++;
        _hasNews = true;
        _isJudged = true;
        _restoredOfLimit = null;
        _isResting = (facts & WindowFacts.Resting) != WindowFacts.None;
        if (isKnock || !_windows.IsChecked)
        {
            _detector.Skip(age);
            return;
        }

        _hold.Take(features, _pace.Step);
        _detector.Take(_hold.Hide(features), peers, age, utc, _isConfirmed ? facts | WindowFacts.KnownFault : facts);
        _sound =
            _detector.Rule.IsCalm ? features
            : _alarms.IsOn && Lasted(_tickedAt) > _settings.Hour ? []
            : _sound;
    }

    /// <summary>Discards the last window, because it is out of date.</summary>
    /// <param name="isPause">
    /// True ends the alarm. False is for a silence, after which the alarm continues if the next window shows its cause.
    /// </param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public void Drop(bool isPause, TimeSpan now)
    {
        _hold.Drop(isPause, now);
        _alarms.Suspend(now);
        _rise.Suspend(now);
        if (isPause)
        {
            _alarms.Clear();
            _rise.Clear();
        }

        _isJudged = false;
        Review();
    }

    /// <summary>Advances the checks to a time of <see cref="DeviceClock.Seen"/>.</summary>
    public void Tick(TimeSpan now)
    {
        if (_alarms.IsSuspended && _isJudged)
        {
            _alarms.Resume(_detector.Rule.Keeps, now);
        }

        var before = _alarms.On;
        _rise.Tick(_isJudged, _pace.Step, now);
        _tickedAt = now;
        _hold.Tick(_isJudged, _alarms.IsOn || _isResting, _pace.Step, now);
        if (_hasNews)
        {
            _detector.Tick(now);
        }
        else
        {
            for (var check = Check.Stuck; check <= Check.Range; check++)
            {
                _alarms.Update(check, _alarms[check].IsConditionMet, _pace.Step, now);
            }
        }

        Joined = _hasNews ? _news.Update(_detector.Rule.Keeps(Check.Record) ? _detector.Daily?.Bands.HugeFields ?? 0 : 0, now) : 0;
        Begun = new(_alarms.On.Bits & ~before.Bits);
        Version += Begun.Bits == 0 ? 0 : 1;
        _isChanged |= _alarms.On != before;

        // After a rest, a known fault may show for hours before a check goes on. The checks must not learn it meanwhile.
        _isConfirmed &= IsOn || _alarms.IsSuspended || _detector.Rule.IsBeyondRange;
    }

    /// <summary>A value of the last window; null if it is missing.</summary>
    public double? ValueOf(string name) =>
        Array.IndexOf(Names, name) is >= 0 and var at && _windows.Narrow is var last && at < last.Length && !float.IsNaN(last[at])
            ? last[at]
            : null;

    /// <summary>True if the value of a reason still exists, and its check has a limit.</summary>
    public bool Watches(LiveReason reason) =>
        Names.Contains(reason.Value) && (reason.Check == RiseRule.Name || ChecksOf(reason).Any(_detector.Rule.IsReady));

    /// <summary>True if a present window was found normal, by the check and in the value of an alarm's first reason.</summary>
    /// <remarks>Also at a point that they do not see. The alarm then rests, by <see cref="WindowComparer.IsLike"/>.</remarks>
    public bool HasChecked(LiveReason? reason) =>
        _isJudged
        && !_alarms.IsSuspended
        && !_alarms.IsInDoubt
        && (
            reason is null or { Check: RiseRule.Name }
            || !_windows.IsChecked
            || !Watches(reason)
            || (ValueOf(reason.Value) is not null && ChecksOf(reason).Any(_detector.Rule.HasJudged))
        );

    /// <summary>Turns all checks off after a repair. Only new windows can turn them on again.</summary>
    public void Repair(TimeSpan now)
    {
        _detector.Daily?.Repair();
        _isChanged = true;
        Drop(isPause: true, now);
    }

    /// <summary>Keeps all checks from learning until the alarm ends, or lets them learn again.</summary>
    public void Confirm(bool isFault = true) => _isConfirmed = isFault;

    /// <summary>Returns to the modes from before an acceptance.</summary>
    public void TakeBack(OperatingMode[] modes)
    {
        _usual.Restore(modes);
        _detector.Levels?.TakeBack();
        _detector.Rule.TakeBack();
    }

    /// <summary>Returns the period of an accepted level that has just lapsed, once; otherwise null.</summary>
    public (DateTimeOffset From, DateTimeOffset To)? TakeLapsed()
    {
        var lapsed = _detector.Levels?.Lapsed;
        _detector.Levels?.Lapsed = null;
        return lapsed;
    }

    /// <summary>How long the checks have found the device unusual, or else how long a gross change has been held.</summary>
    public TimeSpan Lasted(TimeSpan now) => now - (_alarms.Since ?? _hold.Alarm.Since ?? _rise.Alarm.Since ?? now);

    /// <inheritdoc cref="LevelHold.IsOftenGross"/>
    public bool IsOftenGross(IEnumerable<HistoryRow> rows) => _hold.IsOftenGross([.. rows.Select(row => _windows.Of(row.Values))]);

    /// <inheritdoc cref="UsualBehaviour.Learn"/>
    public void Learn(IReadOnlyList<HistoryRow> rows, TimeSpan age)
    {
        // The history lacks the work of a machine that is gross in each shift. Its modes must not forget that.
        if (!HasHeldValue)
        {
            _usual.Learn(ForFit(rows), age);
            FollowHomes(_window, age);
        }
    }

    /// <inheritdoc cref="DailyLimit.UntilSettling"/>
    public TimeSpan? UntilSettling(TimeSpan age) => _usual.Days.UntilSettling(age);

    /// <summary>Accepts windows as usual, because of an answer or of <c>acceptAfter</c>.</summary>
    /// <param name="answer">Provides the period of the windows.</param>
    /// <param name="wasAlarm">True if there was an alarm in that period.</param>
    /// <param name="isPresent">True if that is the present alarm. It ends at once.</param>
    /// <param name="falseAlarm">The id under which the answer is remembered; null for none.</param>
    public void Accept(GivenAnswer answer, IReadOnlyList<float[]> windows, bool wasAlarm, bool isPresent, string? falseAlarm = null)
    {
        if (isPresent && !answer.IsByTime)
        {
            _windows.Accept(windows, _pace.Step);
            _rise.Clear();
        }

        // An answer to a further fault is not about the held change.
        var keepsGross = answer.IsByTime || (isPresent && IsBesideHold);
        windows = [.. Comparer.Seen(windows).Select(shown => keepsGross ? _hold.WithoutGross(shown, !answer.IsByTime) : shown)];
        _hold.NoteAccepted(windows);

        // Windows that are already usual need no new mode.
        if ((!keepsGross && _hold.IsGross) || windows.Any(shown => _usual.Judge(Comparer.Whole(shown)) is not { Score: <= 1 }))
        {
            _usual.Accept([.. windows.Select(Comparer.Whole)], isKept: !answer.IsByTime, falseAlarm);
        }

        if (wasAlarm)
        {
            var change = new AcceptedChange(answer.From, answer.To, windows, answer.IsByTime)
            {
                On = isPresent ? _alarms.On : default,
                SteadyFrom = answer.To - Lasted(_tickedAt),
            };
            _detector.Levels?.Accept(change, _detector.Age);
        }

        if (!keepsGross)
        {
            Release(windows, answer.To - answer.From);
        }

        if (isPresent)
        {
            _alarms.Clear();
        }

        if (isPresent || !_alarms.IsOn)
        {
            Review();
        }
    }

    /// <summary>Notes that a value's new level counts as usual, so that further changes add to it.</summary>
    public void NoteMoved(string value) => _hold.Homes.Moved.Add(Array.IndexOf(Names, value));

    /// <summary>Turns the checks off without a lesson, because people have called an alarm false whose cause is over.</summary>
    public void Dismiss()
    {
        _alarms.Clear();
        _rise.Clear();
        Review();
    }

    /// <inheritdoc cref="UsualBehaviour.Unlearn"/>
    public void Unlearn(string falseAlarm) => _usual.Unlearn(falseAlarm);

    /// <summary>Handles windows that people have marked as unusual.</summary>
    /// <param name="answer">Provides the period of the windows.</param>
    /// <param name="isPresent">True if the windows belong to the present alarm. No check learns until that alarm ends.</param>
    public void Reject(GivenAnswer answer, IReadOnlyList<float[]> windows, bool isPresent)
    {
        windows = [.. Comparer.Seen(windows)];
        _usual.Reject([.. windows.Select(Comparer.Whole)]);
        _detector.Daily?.Reject(answer.From, answer.To, windows);
        _isChanged = true;
        _isConfirmed |= isPresent;
        if (_hasNews && !_alarms.IsInDoubt)
        {
            Review();
        }
    }

    /// <summary>The values that the active checks find unusual. If there are none, the values furthest from their usual range.</summary>
    /// <param name="isBegunFirst">False to leave the checks that have just gone on in their usual order.</param>
    public IReadOnlyList<LiveReason> Reasons(bool isBegunFirst = true) =>
        new AlarmReasons(_terms, Names, Comparer.RangesOf(_hold.Hide(_window)), _detector.Daily)
        {
            Back = _windows.Back,
            Risen = _rise.Alarm.IsOn ? [.. _rise.Risen] : [],
            Sound = _sound,
            Joined = Joined,
            Held = _hold.Furthest(_window)?.Range,
            IsBesideHeld = IsBesideHold,
        }.Of(_alarms.On, isBegunFirst ? Begun : default);

    /// <inheritdoc cref="AlarmReasons.Beyond"/>
    public IEnumerable<Finding> Findings() =>
        new AlarmReasons(_terms, Names, Comparer.RangesOf(_hold.Hide(_window)), _detector.Daily).Beyond(_alarms.On);

    /// <summary>The usual range of each value, and the limits at which <c>range</c> would raise an alarm now.</summary>
    public IReadOnlyList<LiveReason> Limits() =>
        new AlarmReasons(_terms, Names, Comparer.RangesOf(_window), null) { Back = _windows.Back }.Limits();

    /// <summary>The state to restore after a restart.</summary>
    public (UsualMemory Learned, UnusualMemory Last) Save(TimeSpan now)
    {
        var checks = _alarms.Save(now);
        var longest = _alarms.IsSuspended ? null : checks.MaxBy(static check => check.Held.OnSeconds)?.Held;
        var last = new UnusualMemory(longest, _isJudged ? _windows.Whole : null)
        {
            Checks = checks.Length == 0 ? null : checks,
            IsSuspended = _alarms.IsSuspended,
            IsConfirmed = _isConfirmed,
            OfLimit = OfLimit,
            StepSeconds = _pace.Step.TotalSeconds,
        };
        var differences = _differences.Length == 0 ? null : _differences;
        var learned = _usual.Save() with { Values = [.. _terms.Values], Judged = _judged.Some, Differences = differences };
        return (
            learned with
            {
                Homes = _hold.Homes.With(Names.Length, Names.Length),
                Hold = _hold.Save(now),
                Points = _rise.Save(now),
            },
            last
        );
    }

    /// <summary>The state of the daily checks; null without them. From this call on it counts as stored.</summary>
    public byte[]? SaveChecks()
    {
        _isChanged = false;
        return _detector.Levels?.Save();
    }

    private static IEnumerable<Check> ChecksOf(LiveReason reason) =>
        CheckSet.Of([reason.Check ?? string.Empty]).Each().DefaultIfEmpty(Check.Range);

    private static TimeSpan? Earlier(TimeSpan? one, TimeSpan? other) => one is null || other < one ? other : one;

    private void FollowHomes(ReadOnlySpan<float> window, TimeSpan age)
    {
        if (_usual.Days.IsSettled)
        {
            _hold.Follow(window, age);
        }
    }

    private void Release(IReadOnlyList<float[]> answered, TimeSpan length)
    {
        int[] held = [.. _hold.Held];
        _hold.Answer(answered, length, _window);
        if (held.Except(_hold.Held).Select(place => Names[place]).ToList() is [_, ..] released)
        {
            _detector.Levels?.Forget(released);
        }
    }

    private LevelKeeper? LevelsOf(byte[]? state) =>
        _settings.Checks.HasDaily ? LevelKeeper.Of(_settings, Names, _terms.Form.Sampling, state) : null;

    private void Review()
    {
        _hasNews = true;
        _restoredOfLimit = null;
        _detector.Rule.Review(_isJudged ? _hold.Hide(_window) : []);
    }

    private static bool HasValue(float[] window) => window is [not float.NaN, ..] || window.AsSpan().ContainsAnyExcept(float.NaN);

    // A week has 10 080 rows, and most devices need none of them changed.
    private IReadOnlyList<HistoryRow> ForFit(IReadOnlyList<HistoryRow> rows)
    {
        var isReady = !_windows.Converts && _detector.Levels?.Spikes.HasSeenAny != true;
        return isReady && rows.All(row => row.Values.Length >= _usual.ValueCount && HasValue(row.Values))
            ? rows
            : [.. rows.Select(ForFit).Where(static row => HasValue(row.Values))];
    }

    private HistoryRow ForFit(HistoryRow row)
    {
        var whole = Comparer.Whole(_windows.Of(row.Values));
        var values = _detector.Levels?.Spikes.Without(whole) ?? whole;
        return values == row.Values ? row : row with { Values = values };
    }
}
