using FlameEdge.Live.Detecting;
using FlameEdge.Live.History;
using FlameEdge.Live.Numbers;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>One device of a monitor: what it shows, and whether it needs attention. Times are those of a clock that is never set.</summary>
internal sealed class WatchedDevice
{
    private const double MostShown = 999;
    private const int LongestShown = 100;
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);
    private readonly MonitorTerms terms;
    private readonly SilenceWatch silence;
    private readonly DeviceAlarm alarm;
    private readonly AnswerTargets targets;
    private readonly UsualWatch usual;
    private readonly ClassWatch classes;
    private readonly ChangeWatch changes;
    private readonly FirstReadings first;
    private readonly NumberWatch numbers = new();
    private readonly DeviceClock clock;
    private readonly FitSchedule fits;
    private readonly PendingAlarms pending;
    private readonly MinuteChoice minute;
    private readonly DateTimeOffset? heardBefore;
    private TimeSpan? heardAt;
    private OpenQuestion? savedQuestion;
    private TimeSpan? pausedUntil;
    private DateTimeOffset since;
    private string? shownClass;
    private int lessons;
    private bool isFitForAnswer;
    private (bool IsSilent, ulong BlindFields, LiveAlarm? Alarm, bool IsPaused, string? Corrected) ticked;

    /// <param name="name">Its own name; empty for the only one of a dataset.</param>
    /// <param name="level">The same as a topic's level.</param>
    /// <param name="terms">What it is watched for.</param>
    /// <param name="now">Now.</param>
    /// <param name="utc">The same as a date.</param>
    /// <param name="memory">What an earlier run knew of it; null for a new device.</param>
    public WatchedDevice(string name, string level, MonitorTerms terms, TimeSpan now, DateTimeOffset utc, DeviceMemory? memory = null)
    {
        Name = name;
Level = level;
this.terms = terms;
        clock = new(now, TimeSpan.FromSeconds(memory?.WatchedSeconds ?? 0));
        silence = new(terms, memory, now);
        usual = new(terms, memory, now);
        classes = new(terms, memory, now);
        alarm = new(terms, Shown, silence, classes, usual);
        if (memory is not null)
        {
            alarm.Restore(memory, utc);
        }

        changes = new(terms, memory?.Change);
        first = new(terms.Fields);
        targets = new(level, alarm, changes) { Question = terms.QuestionsPerDay > 0 ? memory?.Question : null };
        savedQuestion = Question;
        heardBefore = memory?.Heard ?? memory?.Unusual?.Time;
        if (memory?.Unusual is { Window: { } window, Time: { } time } && window.Length >= terms.Values.Count)
        {
            targets.Restore(new(time, window[..terms.Values.Count], IsUnusual: false));
        }

        pending = new(usual, classes, now);
        fits = new(memory?.FitSeconds, now);
        lessons = memory?.Lessons ?? 0;
        minute = new(level);
        since = memory?.Since ?? utc;
        pausedUntil = now + memory?.PauseLeft(utc);
        shownClass = classes.Class;
        ticked = Essence;
    }

    /// <summary>The device's own name.</summary>
    public string Name { get; }

    /// <summary>The same as a topic's level.</summary>
    public string Level { get; }

    /// <summary>Why it needs attention; null where it does not.</summary>
    public LiveAlarm? Alarm => alarm.Present;

    /// <inheritdoc cref="DeviceAlarm.Text"/>
    public string AlarmText => alarm.Text;

    /// <summary>True if it has an alarm for values that are still missing.</summary>
    public bool IsBlind => Alarm?.Kind == "silent" && silence.Cause is not null;

    /// <summary>True if it sends no values.</summary>
    public bool IsSilent => silence.IsSilent;

    /// <summary>True while people have paused it.</summary>
    public bool IsPaused => pausedUntil is not null;

    /// <summary>The other devices of its dataset; null if it is not compared with them.</summary>
    public PeerMeans? Peers { get; init; }

    /// <summary>Its condition in one word.</summary>
    public string Condition => IsPaused ? "paused" : IsSilent ? "silent" : Alarm is not null ? "alarm" : "normal";

    /// <summary>What people are asked about it; null for nothing.</summary>
    public OpenQuestion? Question => targets.Question;

    /// <summary>Its windows since the agent's start that had no alarm.</summary>
    public long QuietWindows { get; private set; }

    /// <summary>The last answer that was kept; null for none.</summary>
    public LiveAnswer? Answer { get; set; }

    /// <summary>How long the agent has listened since its last value, earlier runs included.</summary>
    public TimeSpan SilentFor(TimeSpan now) => silence.Lasted(now);

    /// <inheritdoc cref="SilenceWatch.Left"/>
    public TimeSpan UntilSilent(TimeSpan now) => silence.Left(now);

    /// <inheritdoc cref="DeviceGlance.UntilDue"/>
    public TimeSpan UntilDue(TimeSpan now)
    {
        var due = silence.Left(now);
        if (fits.SecondsLeft(now) is > 0 and var fit && fit < due.TotalSeconds)
{
due = TimeSpan.FromSeconds(fit);
}

        return usual.ChangesAt - clock.Seen(now) is { } change && change < due ? change : due;
    }

    /// <summary>The name in messages. A topic's level may be longer than a retained message.</summary>
    public string Shown => Name.Length == 0 ? terms.Dataset : Name[..Math.Min(Name.Length, LongestShown)];

    /// <summary>What is usual for each value, in the mode that it was last in.</summary>
    public IReadOnlyList<UsualRange> Usual => usual.Ranges();

    /// <summary>The values of the last window that are furthest from what is usual.</summary>
    public IReadOnlyList<LiveReason> Reasons => usual.Reasons();

    /// <summary>True if its state shows the values of its last window, or its readings before the first window.</summary>
    public bool ShowsValues =>
        terms is { IsMetered: false, SendsHistory: true } && !IsSilent && (targets.Newest is not null || first.AreShown);

    /// <summary>These values; null if it shows none.</summary>
    public IReadOnlyDictionary<string, double>? Values => !ShowsValues ? null
        : targets.Newest is { } last ? ShownValues.Of(terms, last.Values, Usual, changes.Changed)
        : first.Shown;

    /// <summary>Takes a single reading. Returns false once it has a window.</summary>
    public bool Preview(int field, double value, TimeSpan now)
    {
        first.Take(field, value, now);
        return targets.Newest is null;
    }

    /// <inheritdoc cref="SilenceWatch.Hear"/>
    public void Hear(FieldSigns fields, TimeSpan now)
    {
        if (fields.Valued != 0)
{
heardAt = now;
}

        silence.Hear(fields, now);
    }

    /// <inheritdoc cref="SilenceWatch.HearOffline"/>
    public void HearOffline() => silence.HearOffline();

    /// <summary>A window without the last values of fields that no longer have any; null if the device sends no values at all.</summary>
    public float[]? Visible(float[] window) => IsSilent ? null : terms.Without(window, silence.BlindFields);

    /// <summary>Classifies the last window if it came before the model was open.</summary>
    public void NameLast(ModelInUse model)
    {
        if (terms.Model is not null && classes.Named is null && targets.Last is { } last && !IsBlind)
        {
            classes.Take(model.ClassOf(last.Values, Level), model.SureAbove);
        }
    }

    /// <summary>Compares its windows with what this model expects from now on, and soon learns what differences are usual. Null while there is no model: what is usual stays.</summary>
    public void Use(NumbersInUse? model, TimeSpan now)
    {
        if (numbers.Use(model) && model is not null)
        {
            usual.Compare(model.Differences, clock.Age(now));
            if (model.Model is not null)
            {
                fits.Hurry();
            }
        }
    }

    /// <summary>A window of it is complete.</summary>
    /// <param name="features">Its values.</param>
    /// <param name="named">What a model makes of it; null without one.</param>
    /// <param name="sureAbove">The confidence above which its class counts.</param>
    /// <param name="now">Now.</param>
    /// <param name="utc">The same as a date.</param>
    /// <returns>The window as it is remembered; null during a pause.</returns>
    public HistoryRow? Take(float[] features, NamedClass? named, double sureAbove, TimeSpan now, DateTimeOffset utc)
    {
        clock.NoteWindow(now);
        classes.Take(named, sureAbove);
        var compared = numbers.Take(features, now);
        if (!IsPaused && changes.Take(features, usual.IsLearning, now, utc) is { } question && !classes.ShowsFault)
        {
            // A change that a model names as a fault has its alarm.
            Ask(new(question, features));
        }

        var last = new HistoryRow(utc, features, HasBehaviourAlarm || changes.ShowsFault);
        targets.Add(last);
        if (pausedUntil is not null)
        {
            return null;
        }

        var peers = Peers is null ? [] : Peers.Exchange(Level, features, now, usual.Step);
        usual.Take(compared, peers, clock.Age(now), utc, isKnownFault: Alarm?.Kind == "class" || classes.ShowsFault || changes.ShowsFault);
        minute.Offer(last);
        if (!last.IsUnusual)
        {
            QuietWindows++;
            fits.NoteWindow();
        }

        alarm.NoteWindow(utc);
        return last;
    }

    /// <summary>Lets the window that waits for the history count as unusual, or as usual, if it is of this time.</summary>
    public void Mark(DateTimeOffset from, DateTimeOffset to, bool isUnusual) => minute.Mark(from, to, isUnusual);

    /// <summary>The window to store for the last minute; null if none is due. At a stop, the open minute is due too.</summary>
    public HistoryRow? TakeRow(DateTimeOffset utc, bool isEnding) => minute.TakeDue(isEnding ? DateTimeOffset.MaxValue : utc);

    /// <summary>Whether what is usual should be learned anew.</summary>
    public bool IsFitDue(TimeSpan now) => fits.IsDue(now, usual.IsInDoubt);

    /// <summary>Looks back at what it has shown; the same windows with what <see cref="Use"/> compares.</summary>
    public IReadOnlyList<HistoryRow> Recall(IReadOnlyList<HistoryRow> rows, TimeSpan now, DateTimeOffset utc) => numbers.Recall(rows, now, utc);

    /// <summary>Learns what is usual from windows without an alarm, the oldest first. True if an answer has asked for it.</summary>
    public bool Learn(IReadOnlyList<HistoryRow> rows, TimeSpan now)
    {
        usual.Learn(rows, clock.Age(now));
        fits.NoteFit(now, rows.Count, rows.Count == 0 ? default : rows[^1].Time - rows[0].Time, usual.UntilSettling(clock.Age(now)));
        var wasForAnswer = isFitForAnswer;
        isFitForAnswer = false;
        lessons += wasForAnswer ? 1 : 0;
        return wasForAnswer;
    }

    /// <summary>How long the cause of its alarm for a class or for unusual behaviour has lasted.</summary>
    public TimeSpan CauseLasted(TimeSpan now) => Alarm?.Kind == "class" ? classes.Lasted(clock.Seen(now)) : usual.Lasted(clock.Seen(now));

    /// <summary>True where it has an alarm for what it does, which people can judge.</summary>
    public bool HasBehaviourAlarm => alarm.IsForBehaviour;

    /// <summary>True where unusual behaviour that nobody has judged has lasted so long that it becomes usual by itself.</summary>
    public bool IsAcceptDue(TimeSpan now) => Alarm?.Kind == "unusual" && !alarm.IsJudged && CauseLasted(now) >= terms.AcceptAfter;

    /// <summary>Whether it has no question that people may still answer. After a day nobody remembers.</summary>
    public bool CanBeAsked(DateTimeOffset utc) => Question is null || (utc - Question.Text.Time).Duration() >= Day;

    /// <summary>Asks people about it.</summary>
    public void Ask(OpenQuestion question) => targets.Question = question;

    /// <inheritdoc cref="AnswerTargets.Asked"/>
    public GivenAnswer? Asked(string id, bool isUsual, DateTimeOffset utc) => targets.Asked(id, isUsual, utc);

    /// <inheritdoc cref="AnswerTargets.Present"/>
    public GivenAnswer Present(bool isUsual, DateTimeOffset utc) => targets.Present(isUsual, utc);

    /// <inheritdoc cref="DeviceAlarm.Contradict"/>
    public string? Contradict(GivenAnswer answer) => alarm.Contradict(answer);

    /// <summary>People, or the time that was set, have judged what it showed.</summary>
    /// <param name="answer">What they say.</param>
    /// <param name="windows">What it showed.</param>
    /// <param name="isFitDue">Whether what is usual must be learned anew.</param>
    public void Judge(GivenAnswer answer, IReadOnlyList<float[]> windows, bool isFitDue)
    {
        var isPresent = alarm.Judge(answer);
        targets.Close(answer);
        changes.Judge(answer);
        if (answer.IsUsual == true)
        {
            usual.Accept(answer, windows, wasAlarm: isPresent || isFitDue || alarm.Period?.Overlaps(answer) == true, isPresent);
        }
        else if (answer.IsUsual == false)
        {
            usual.Reject(answer, windows, isPresent);
        }

        lessons++;
        if (isFitDue)
        {
            isFitForAnswer = true;
            fits.Hurry();
        }
    }

    /// <summary>The agent could not listen from one time until now. That time does not count as silence; the time before it does.</summary>
    public void Excuse(TimeSpan from, TimeSpan now)
    {
        silence.Excuse(from, now);
        clock.Excuse(from, now);
    }

    /// <summary>A time that has already counted was no silence.</summary>
    public void ExcuseSilence(TimeSpan from, TimeSpan to) => silence.Excuse(from, to);

    /// <summary>Holds alarms and learning until then.</summary>
    public void Pause(TimeSpan until) => pausedUntil = until;

    /// <summary>Ends a pause.</summary>
    public void Resume(TimeSpan now)
    {
        pausedUntil = null;
        silence.Resume(now);
    }

    /// <summary>Raises an alarm for a moment, to show that alarms arrive.</summary>
    public void Test(TimeSpan now) => alarm.Test(now);

    /// <summary>Looks at the clock; true if it is to be stored. Another class is no reason: that may change every second.</summary>
    public bool Tick(TimeSpan now, DateTimeOffset utc)
    {
        if (pausedUntil <= now)
        {
            Resume(now);
        }

        silence.Tick(now, (int)(clock.Age(now) / Day), IsPaused);
        var seen = clock.Seen(now);
        if (IsPaused || IsSilent || (silence.BlindFields & ~ticked.BlindFields) != 0)
        {
            usual.Drop(IsPaused, seen);
            classes.Drop();
        }

        usual.Tick(seen);
        classes.Tick(seen);
        if (IsPaused)
        {
            alarm.Hold();
        }
        else
        {
            UpdateAlarm(now, seen, utc);
        }

        if (Question is { Text.Text: not null } && CanBeAsked(utc))
        {
            // Without a model no other question would replace it.
            targets.Question = null;
        }

        first.Tick(now);
        var isOther = ticked != Essence;
        if (isOther || shownClass != classes.Class)
{
since = utc;
}

        shownClass = classes.Class;
        ticked = Essence;
        return isOther || silence.IsSaveDue(now) || pending.IsSaveDue(seen) || usual.IsSaveDue || Question != savedQuestion;
    }

    /// <summary>What it shows, but for the time.</summary>
    public LiveState State(TimeSpan now, DateTimeOffset utc) => new()
    {
        Device = Name.Length == 0 ? Channels.LiveTopic.All : Shown,
        Class = classes.Class,
        Confidence = classes.Confidence is { } sure ? Math.Round(sure, 2) : null,
        From = classes.From,
        Unusual = usual.OfLimit is { } share && pausedUntil is null ? Math.Round(Math.Min(share, MostShown), 2) : null,
        Numbers = IsSilent ? null : numbers.Shown,
        LearningUntil = usual.IsLearning ? utc + (usual.LearnedAt - clock.Age(now)) : null,
        Heard = HeardAt(now, utc),
        Silent = IsSilent,
        Alarm = Alarm is not null,
        Text = alarm.Text,
        Answer = Answer,
        Since = since,
        Paused = pausedUntil is { } until ? utc + (until - now) : null,
    };

    /// <summary>What must be known after a restart. From this call on it counts as stored.</summary>
    public DeviceMemory Save(TimeSpan now, DateTimeOffset utc, bool isLast)
    {
        var seen = clock.Seen(now);
        var (sight, habit) = silence.Save(now);
        var (learned, last) = usual.Save(seen);
        pending.NoteSave(seen);
        savedQuestion = Question;
        return new()
        {
            Name = Name,
            OwnLevel = Level == DeviceName.LevelOf(Name) ? null : Level,
            Dataset = terms.Dataset,
            IsAnnounced = terms.IsAnnounced,
            WatchedSeconds = clock.Age(now).TotalSeconds,
            SilentSeconds = IsSilent ? sight.QuietSeconds : 0,
            Sight = sight,
            Silence = habit,
            Usual = learned,
            Checks = isLast || usual.IsSaveDue ? usual.SaveChecks() : null,
            Lessons = lessons,
            FitSeconds = fits.SecondsLeft(now),
            Unusual = last with { Time = targets.Newest?.Time },
            Classes = classes.Save(seen),
            Alarm = Alarm,
            AlarmFrom = HasBehaviourAlarm ? alarm.Period?.From : null,
            AlarmClass = alarm.Class,
            CorrectedClass = classes.Corrected,
            Question = Question,
            Change = changes.Last,
            Heard = HeardAt(now, utc),
            IsJudged = alarm.IsJudged,
            Since = since,
            Paused = utc + (pausedUntil - now),
            PausedSeconds = (pausedUntil - now)?.TotalSeconds,
        };
    }

    private DateTimeOffset? HeardAt(TimeSpan now, DateTimeOffset utc) => utc - (now - heardAt) ?? heardBefore;

    // The window that showed the cause raiseAfter ago came before that time. On a slow sensor it is the only one.
    private void UpdateAlarm(TimeSpan now, TimeSpan seen, DateTimeOffset utc)
    {
        var before = alarm.Period;
        alarm.Update(now, seen, utc);
        if (alarm.Period is { } period && period != before)
        {
            alarm.BeginPeriod(targets.WindowTimeAt(period.From));
        }
    }

    // A change of these is stored at once.
    private (bool, ulong, LiveAlarm?, bool, string?) Essence => (IsSilent, silence.BlindFields, Alarm, IsPaused, classes.Corrected);
}
