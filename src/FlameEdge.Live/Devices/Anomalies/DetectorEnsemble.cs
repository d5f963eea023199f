using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Live.Detecting.Points;

namespace FlameEdge.Live.Devices.Anomalies;

/// <summary>Passes a device's windows to its three anomaly detectors, and returns their assessments. Not thread-safe.</summary>
/// <remarks>Each <c>now</c> is a time of <see cref="DeviceClock.Seen"/>.</remarks>
internal sealed class DetectorEnsemble
{
    private readonly TimeSpan _hour;
    private readonly SingleKnocks _knocks = new();
    private bool _isResting;

    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    public DetectorEnsemble(MonitorRules terms, DeviceMemory? memory, TimeSpan now)
    {
        var settings = terms.Detector with { Zone = terms.Zone };
        var last = memory?.Unusual ?? new(memory?.Alarm?.Kind == "unusual" ? HeldMemory.On : null);
        _hour = settings.Hour;
        Windows = new(terms, memory?.Usual, memory?.Usual?.Values?.SequenceEqual(terms.Values) == false ? [] : last.Window ?? [], now);
        Latest = new(Windows.Of(Windows.Whole), last.OfLimit);
        var judged = Windows.Values;
        string[] names = [.. judged.Names, .. memory?.Usual?.Differences ?? []];
        var learned = memory?.Usual?.For(judged.Names, TimeSpan.FromSeconds(memory.WatchedSeconds));
        var range = new UsualBehaviour(settings, names.Length, learned);
        var homes = (learned?.Homes ?? HomeRanges.None).With(names.Length, names.Length);
        Hold = new(settings, range, homes, learned?.Hold, now) { Kinds = judged.HasSpectrum ? ValueKind.Of(judged.Names) : [] };
        if (learned?.Homes is null)
        {
            Hold.Follow([], TimeSpan.Zero);
        }

        var alarms = new CheckAlarms(
            settings,
            last.Checks ?? (last.Held is { } held ? [new(CheckSet.NameOf(Check.Range), held)] : []),
            now
        );
        Checks = new(settings, range, alarms, new(TimeSpan.FromSeconds(last.StepSeconds)));
        Checks.Restore(names, terms.Form.Sampling, memory?.Checks);
        Checks.Rule.Review(Hold.Hide(Latest.Values));
        if (last.IsSuspended)
        {
            alarms.Suspend(now);
        }

        Baseline = new(terms, names, range, this);
        Feedback = new(this) { IsFaultConfirmed = last.IsConfirmed };
        Explainer = new(terms, this);
    }

    /// <summary>The detector of the checks that people choose, such as <c>range</c>.</summary>
    public CheckDetector Checks { get; }

    /// <summary>The detector of gross changes.</summary>
    public LevelHold Hold { get; }

    /// <summary>The detector for the operating points that the checks do not see.</summary>
    public RiseRule Rise => Windows.Rise;

    public JudgedWindows Windows { get; }

    public LatestWindow Latest { get; }

    public Baseline Baseline { get; }

    public BaselineFeedback Feedback { get; }

    public AnomalyExplainer Explainer { get; }

    /// <summary>The same as <see cref="Assessments.IsOn"/>, but cheaper. Each tick asks this several times.</summary>
    public bool IsOn => Checks.Alarms.IsOn || Hold.Alarm.IsOn || Rise.Alarm.IsOn;

    /// <summary>The anomaly score of the last window: 1 is the threshold; null while that is not known.</summary>
    public double? Score =>
        Latest.RestoredScore
        ?? (
            Latest.IsPresent && Hold.Furthest(Latest.Values) is { } held
                ? Math.Max(held.Widths, Checks.Rule.OfLimit ?? 0)
                : Checks.Rule.OfLimit
        )
        ?? (Latest.IsPresent && Windows is { IsReady: true, IsStanding: false } ? Rise.OfLimit : null);

    /// <inheritdoc cref="WindowPace.Step"/>
    public TimeSpan Step => Checks.Step;

    /// <summary>Grows with each window, and when a check goes on.</summary>
    public int Version { get; private set; }

    /// <summary>The time of the last <see cref="Tick"/>.</summary>
    public TimeSpan TickedAt { get; private set; }

    /// <summary>When the next assessment changes without a further window; null if none does.</summary>
    public TimeSpan? ChangesAt =>
        Earlier(Earlier(Checks.News.ChangesAt, Hold.Alarm.ChangesAt), Earlier(Checks.Alarms.ChangesAt, Rise.Alarm.ChangesAt));

    /// <summary>When the next timer ends, also one that changes no alarm; <see cref="TimeSpan.MaxValue"/> for none.</summary>
    public TimeSpan TicksAt => Soonest.Of(ChangesAt, Checks.News.TicksAt);

    public Assessments Assess() =>
        new(Checks.Assess(), Hold.Assess(Latest.IsPresent), Rise.Assess(Windows.Point), Windows.Values.HasSpectrum);

    /// <summary>Scores a window.</summary>
    /// <param name="peers">The peers' median of each mean; empty without peers.</param>
    /// <param name="age">How long the device has been watched.</param>
    /// <param name="facts">What the device's alarms and classes say about the window.</param>
    public void Take(float[] features, ReadOnlySpan<float> peers, TimeSpan age, DateTimeOffset utc, WindowFacts facts = default)
    {
        var hasAlarm = (facts & (WindowFacts.Alarm | WindowFacts.KnownFault | WindowFacts.Resting)) != WindowFacts.None;
        features = Windows.Take(features, Step, age, Baseline.Range, hasAlarm);
        var isKnock = Windows.Values.HasSpectrum && Checks.Rule.IsSlow && _knocks.Hides(Baseline.Range.OfLimit(features), hasAlarm);
        Latest.Take(isKnock ? Row.Unknown<float>(features.Length) : features, utc);
        Version++;
        _isResting = (facts & WindowFacts.Resting) != WindowFacts.None;
        if (isKnock || !Windows.IsChecked)
        {
            Checks.Skip(age);
            return;
        }

        Hold.Take(features, Step);
        Checks.Take(Hold.Hide(features), peers, age, utc, Feedback.IsFaultConfirmed ? facts | WindowFacts.KnownFault : facts);
        Latest.LastNormal =
            Checks.Rule.IsCalm ? features
            : TickedAt - Checks.Alarms.Since > _hour ? []
            : Latest.LastNormal;
    }

    /// <summary>Discards the last window, because it is out of date.</summary>
    /// <param name="isPause">True ends the alarm. After a silence, the alarm continues if the next window shows its cause.</param>
    public void Drop(bool isPause, TimeSpan now)
    {
        Hold.Drop(isPause, now);
        Checks.Alarms.Suspend(now);
        Rise.Suspend(now);
        if (isPause)
        {
            Checks.Alarms.Clear();
            Rise.Clear();
        }

        Latest.Drop();
        Rescore();
    }

    /// <summary>Scores the last window again, because the baseline has changed.</summary>
    public void Rescore()
    {
        Latest.IsRestored = false;
        Checks.Rule.Review(Latest.IsPresent ? Hold.Hide(Latest.Values) : []);
    }

    /// <summary>Advances the detectors' timers.</summary>
    public void Tick(TimeSpan now)
    {
        if (Checks.Alarms.IsSuspended && Latest.IsPresent)
        {
            Checks.Alarms.Resume(Checks.Rule.Keeps, now);
        }

        TickedAt = now;
        Rise.Tick(Latest.IsPresent, Step, now);
        Hold.Tick(Latest.IsPresent, Checks.Alarms.IsOn || _isResting, Step, now);
        Checks.Tick(hasScores: !Latest.IsRestored, now);
        Version += Checks.Begun.Bits == 0 ? 0 : 1;

        // After a rest, a known fault may show for hours before a check goes on. The checks must not learn it meanwhile.
        Feedback.IsFaultConfirmed &= IsOn || Checks.Alarms.IsSuspended || Checks.Rule.IsBeyondRange;
    }

    /// <summary>The last window and the checks' timers, to restore after a restart.</summary>
    public UnusualMemory Save(TimeSpan now)
    {
        var checks = Checks.Alarms.Save(now);
        var longest = Checks.Alarms.IsSuspended ? null : checks.MaxBy(static check => check.Held.OnSeconds)?.Held;
        return new(longest, Latest.IsPresent ? Windows.Whole : null)
        {
            Checks = checks.Length == 0 ? null : checks,
            IsSuspended = Checks.Alarms.IsSuspended,
            IsConfirmed = Feedback.IsFaultConfirmed,
            OfLimit = Score,
            StepSeconds = Step.TotalSeconds,
        };
    }

    private static TimeSpan? Earlier(TimeSpan? one, TimeSpan? other) => one is null || other < one ? other : one;
}
