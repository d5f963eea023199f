using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Whether a device behaves as it usually does: its detector, with people's answers and what outlasts a restart.</summary>
internal sealed class UsualWatch
{
    private readonly MonitorTerms terms;
    private readonly DetectorSettings settings;
    private readonly UsualBehaviour usual;
    private readonly CheckAlarms alarms;
    private readonly WindowPace pace;
    private readonly Detector detector;
    private float[] window;
    private bool isJudged;
    private bool isConfirmed;
    private bool isChanged;

    // False from a start until a window, silence or an answer: so long the device counts as it did before the start.
    private bool hasNews;
    private double? restoredOfLimit;

    // Until a model is open they are those of an earlier run.
    private string[] differences;

    /// <param name="terms">What the device is watched for.</param>
    /// <param name="memory">What an earlier run knew; null for a new device.</param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public UsualWatch(MonitorTerms terms, DeviceMemory? memory, TimeSpan now)
    {
        this.terms = terms;
        settings = terms.Detector;
        differences = memory?.Usual?.Differences ?? [];
        usual = new(settings, Names.Length, memory?.Usual?.For(terms.Values, TimeSpan.FromSeconds(memory.WatchedSeconds)));
        var last = memory?.Unusual ?? new(memory?.Alarm?.Kind == "unusual" ? HeldMemory.On : null);
        alarms = new(settings, last.Checks ?? (last.Held is { } held ? [new(CheckSet.NameOf(Check.Range), held)] : []), now);
        pace = new(TimeSpan.FromSeconds(last.StepSeconds));
        detector = new(settings, usual, alarms, pace) { Daily = DailyOf(memory?.Checks) };
        window = memory?.Usual?.Values?.SequenceEqual(terms.Values) == false ? [] : last.Window ?? [];
        isJudged = window.Length > 0;
        isConfirmed = last.IsConfirmed;
        restoredOfLimit = isJudged ? last.OfLimit : null;
        detector.Review(window);
        if (last.IsSuspended)
        {
            alarms.Suspend(now);
        }
    }

    /// <summary>True if unusual behaviour has lasted.</summary>
    public bool IsOn => alarms.IsOn;

    /// <inheritdoc cref="CheckAlarms.IsSuspended"/>
    public bool IsSuspended => alarms.IsSuspended;

    /// <summary>The checks that have gone on at the last <see cref="Tick"/>.</summary>
    public CheckSet Begun { get; private set; }

    /// <summary>How unusual the last window was: 1 is the limit; null while that is not known.</summary>
    public double? OfLimit => restoredOfLimit ?? detector.OfLimit;

    /// <inheritdoc cref="CheckAlarms.ChangingSince"/>
    public TimeSpan? ChangingSince => alarms.ChangingSince;

    /// <inheritdoc cref="CheckAlarms.ChangesAt"/>
    public TimeSpan? ChangesAt => alarms.ChangesAt;

    /// <summary>True while windows are above a settled limit, and during the alarm that follows.</summary>
    public bool IsInDoubt => usual.IsSettled && detector.IsInDoubt;

    /// <summary>True if the daily checks should be stored: after a day, an answer, and a check that has gone on or off.</summary>
    public bool IsSaveDue => detector.Daily is { } daily && (isChanged || daily.IsSaveDue);

    /// <inheritdoc cref="WindowPace.Step"/>
    public TimeSpan Step => pace.Step;

    /// <summary>True until the check <c>range</c> has its limit.</summary>
    public bool IsLearning => usual.Limit is null;

    /// <summary>The age at which that is expected. Zero for a device so slow that its history never holds enough windows.</summary>
    public TimeSpan LearnedAt => Step * (HistorySpan.FewestRows - 1) > LiveHistory.Remembered ? TimeSpan.Zero : usual.ExpectedAt(Step);

    /// <summary>The names of the checks that can raise an alarm.</summary>
    public IReadOnlyList<string> ReadyChecks => [.. CheckSet.All.Each().Where(detector.IsReady).Select(CheckSet.NameOf)];

    private string[] Names => [.. terms.Values, .. differences];

    /// <summary>Judges these values too from now on, which follow those of a window.</summary>
    /// <param name="names">What they are called.</param>
    /// <param name="age">How long the device has been watched. If a value is new, <c>range</c> learns its limit anew from then on.</param>
    public void Compare(IReadOnlyList<string> names, TimeSpan age)
    {
        if (!names.SequenceEqual(differences))
        {
            usual.Change(terms.Values.Count, terms.Values.Count + names.Count, names.Except(differences).Any() ? age : null);
            differences = [.. names];
            detector.Daily = DailyOf(detector.Daily?.Save());
            isChanged = true;
        }
    }

    /// <summary>Judges a window.</summary>
    /// <param name="features">Its values.</param>
    /// <param name="peers">The peers' median of each mean; empty without peers.</param>
    /// <param name="age">How long the device has been watched.</param>
    /// <param name="utc">The date.</param>
    /// <param name="isKnownFault">True for a class that raises an alarm: no check learns such a window.</param>
    public void Take(float[] features, ReadOnlySpan<float> peers, TimeSpan age, DateTimeOffset utc, bool isKnownFault)
    {
        window = features;
        hasNews = true;
        isJudged = true;
        restoredOfLimit = null;
        detector.Take(features, peers, age, utc, isLearned: !isKnownFault && !isConfirmed);
    }

    /// <summary>The last window no longer shows how the device is.</summary>
    /// <param name="isPause">True ends the alarm. After a silence it goes on if the next window shows its cause.</param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public void Drop(bool isPause, TimeSpan now)
    {
        alarms.Suspend(now);
        if (isPause)
        {
            alarms.Clear();
        }

        isJudged = false;
        Review();
    }

    /// <summary>Looks at the clock of <see cref="DeviceClock.Seen"/>.</summary>
    public void Tick(TimeSpan now)
    {
        if (alarms.IsSuspended && isJudged)
        {
            alarms.Resume(detector.Keeps, now);
        }

        var before = alarms.On;
        if (hasNews)
        {
            detector.Tick(now);
        }
        else
        {
            for (var check = Check.Stuck; check <= Check.Range; check++)
            {
                alarms.Update(check, alarms[check].IsSo, pace.Step, now);
            }
        }

        Begun = new(alarms.On.Bits & ~before.Bits);
        isChanged |= alarms.On != before;
        isConfirmed &= alarms.IsOn || alarms.IsSuspended;
    }

    /// <summary>How long it has been unusual.</summary>
    public TimeSpan Lasted(TimeSpan now) => now - (alarms.Since ?? now);

    /// <inheritdoc cref="UsualBehaviour.Learn"/>
    public void Learn(IReadOnlyList<HistoryRow> rows, TimeSpan age) =>
        usual.Learn(differences.Length == 0 ? rows : [.. rows.Select(row => row with { Values = Whole(row.Values) })], age);

    /// <inheritdoc cref="UsualBehaviour.UntilSettling"/>
    public TimeSpan? UntilSettling(TimeSpan age) => usual.UntilSettling(age);

    /// <summary>People, or the time that was set, call some windows usual.</summary>
    /// <param name="answer">Has their time.</param>
    /// <param name="windows">The windows.</param>
    /// <param name="wasAlarm">Whether there was an alarm in that time.</param>
    /// <param name="isPresent">True if that is the present alarm. It ends at once.</param>
    public void Accept(GivenAnswer answer, IReadOnlyList<float[]> windows, bool wasAlarm, bool isPresent)
    {
        // What is usual already needs no mode of its own.
        if (windows.Any(shown => usual.Judge(Whole(shown)) is not { Score: <= 1 }))
        {
            usual.Accept([.. windows.Select(Whole)]);
        }

        if (wasAlarm)
        {
            detector.Daily?.Accept(answer.From, answer.To, isRelationOn: isPresent && alarms[Check.Relation].IsOn);
            isChanged = true;
        }

        if (isPresent)
        {
            alarms.Clear();
        }

        if (isPresent || !alarms.IsOn)
        {
            Review();
        }
    }

    /// <summary>People call some windows unusual.</summary>
    /// <param name="answer">Has their time.</param>
    /// <param name="windows">The windows.</param>
    /// <param name="isPresent">True for those of the present alarm. No check learns until it ends.</param>
    public void Reject(GivenAnswer answer, IReadOnlyList<float[]> windows, bool isPresent)
    {
        usual.Reject([.. windows.Select(Whole)]);
        detector.Daily?.Reject(answer.From, answer.To, windows);
        isChanged = true;
        isConfirmed |= isPresent;
        if (hasNews && !alarms.IsInDoubt)
        {
            Review();
        }
    }

    /// <summary>What is usual for each value, in the mode that the last window was in.</summary>
    /// <remarks>None on the first day, before <see cref="UsualBehaviour.FewestForRange"/> windows are learned.</remarks>
    public IReadOnlyList<UsualRange> Ranges() =>
        usual.Limit is null && usual.Windows < UsualBehaviour.FewestForRange ? [] : usual.Ranges(window);

    /// <summary>The values that the checks which are on find unusual. Without any, those furthest from their usual range.</summary>
    public IReadOnlyList<LiveReason> Reasons() => new AlarmReasons(Names, Ranges(), detector.Daily).Of(alarms.On, Begun);

    /// <summary>What is usual for each value, and what would raise an alarm of <c>range</c> now.</summary>
    public IReadOnlyList<LiveReason> Limits() => new AlarmReasons(Names, Ranges(), null).Limits();

    /// <summary>What must be known after a restart.</summary>
    public (UsualMemory Learned, UnusualMemory Last) Save(TimeSpan now)
    {
        var checks = alarms.Save(now);
        var longest = alarms.IsSuspended ? null : checks.MaxBy(static check => check.Held.OnSeconds)?.Held;
        var last = new UnusualMemory(longest, isJudged ? window : null)
        {
            Checks = checks.Length == 0 ? null : checks,
            IsSuspended = alarms.IsSuspended,
            IsConfirmed = isConfirmed,
            OfLimit = OfLimit,
            StepSeconds = pace.Step.TotalSeconds,
        };
        return (usual.Save() with { Values = [.. terms.Values], Differences = differences.Length == 0 ? null : differences }, last);
    }

    /// <summary>The state of the daily checks; null without them. From this call on it counts as stored.</summary>
    public byte[]? SaveChecks()
    {
        isChanged = false;
        return detector.Daily?.Save();
    }

    private DailyChecks? DailyOf(byte[]? state) =>
        settings.Checks.HasDaily ? DailyChecks.Of(settings, Names, terms.Form.Sampling, state) : null;

    private void Review()
    {
        hasNews = true;
        restoredOfLimit = null;
        detector.Review(isJudged ? window : []);
    }

    // Without a model the last values are missing.
    private float[] Whole(float[] shown)
    {
        var missing = terms.Values.Count + differences.Length - shown.Length;
        return missing <= 0 ? shown : [.. shown, .. Enumerable.Repeat(float.NaN, missing)];
    }
}
