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

    // Below an hour's rows each few minutes add much.
    private const int EnoughRows = 60;
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);
    private static readonly TimeSpan Fits = TimeSpan.FromHours(1);
    private static readonly TimeSpan FirstFits = TimeSpan.FromMinutes(5);
    private readonly MonitorTerms terms;
    private readonly SilenceWatch silence;
    private readonly DeviceAlarm alarm;
    private readonly AnswerTargets targets;
    private readonly UsualWatch usual;
    private readonly ClassWatch classes;
    private readonly NumberWatch numbers = new();
    private readonly TimeSpan begunAt;
    private readonly TimeSpan watchedBefore;
    private readonly MinuteChoice minute;
    private TimeSpan fitAt;
    private TimeSpan? pausedUntil;
    private DateTimeOffset since;
    private string? shownClass;

    /// <param name="name">Its own name; empty for the only one of a dataset.</param>
    /// <param name="terms">What it is watched for.</param>
    /// <param name="now">Now.</param>
    /// <param name="utc">The same as a date.</param>
    /// <param name="memory">What an earlier run knew of it; null for a new device.</param>
    public WatchedDevice(string name, MonitorTerms terms, TimeSpan now, DateTimeOffset utc, DeviceMemory? memory = null)
    {
        (Name, this.terms, Level) = (name, terms, DeviceName.LevelOf(name));
        silence = new(terms, memory, now);
        usual = new(terms, memory?.Usual, memory?.Alarm?.Kind == "unusual" ? now : null);
        classes = new(terms, memory?.Alarm?.Kind == "class" ? memory.AlarmClass : null, memory?.CorrectedClass, now);
        alarm = new(terms, Shown, silence, classes, usual);
        if (memory is not null)
        {
            alarm.Restore(memory, utc);
        }

        targets = new(Level, alarm) { Question = terms.QuestionsPerDay > 0 ? memory?.Question : null };
        begunAt = now;
        minute = new(Level);
        fitAt = now + FirstFits;
        watchedBefore = TimeSpan.FromSeconds(memory?.WatchedSeconds ?? 0);
        since = memory?.Since ?? utc;
        pausedUntil = memory?.Paused is { } until && until > utc ? now + (until - utc) : null;
    }

    /// <summary>The device's own name.</summary>
    public string Name { get; }

    /// <summary>The same as a topic's level.</summary>
    public string Level { get; }

    /// <summary>Why it needs attention; null where it does not.</summary>
    public LiveAlarm? Alarm => alarm.Present;

    /// <summary>When the alarm was raised.</summary>
    public TimeSpan AlarmAt => alarm.RaisedAt;

    /// <summary>True where it sends nothing.</summary>
    public bool IsSilent => silence.IsSilent;

    /// <summary>True while people have paused it.</summary>
    public bool IsPaused => pausedUntil is not null;

    /// <summary>Its condition in one word.</summary>
    public string Condition => IsPaused ? "paused" : IsSilent ? "silent" : Alarm is not null ? "alarm" : "normal";

    /// <summary>What people are asked about it; null for nothing.</summary>
    public OpenQuestion? Question => targets.Question;

    /// <summary>Its windows since the agent's start that had no alarm.</summary>
    public long QuietWindows { get; private set; }

    /// <summary>The last answer that was kept; null for none.</summary>
    public LiveAnswer? Answer { get; set; }

    /// <summary>How long it has sent nothing in all, earlier runs included.</summary>
    public TimeSpan SilentFor(TimeSpan now) => silence.Lasted(now);

    /// <summary>The name in messages. A topic's level may be longer than a retained message.</summary>
    public string Shown => Name.Length == 0 ? terms.Dataset : Name[..Math.Min(Name.Length, LongestShown)];

    /// <summary>What is usual for each value, in the mode that it was last in.</summary>
    public IReadOnlyList<UsualRange> Usual => usual.Ranges();

    /// <summary>The values of the last window that are furthest from what is usual.</summary>
    public IReadOnlyList<LiveReason> Reasons => usual.Reasons();

    /// <summary>It has sent something.</summary>
    public void Hear(TimeSpan now) => silence.Hear(now, IsPaused ? null : (int)(WatchedFor(now) / Day));

    /// <summary>Compares its windows with what this model expects from now on, and soon learns what differences are usual. Null while there is no model: what is usual stays.</summary>
    public void Use(NumbersInUse? model, TimeSpan now)
    {
        if (numbers.Use(model) && model is not null)
        {
            usual.Compare(model.Differences, WatchedFor(now));
            fitAt = model.Model is null ? fitAt : now;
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
        classes.Take(named, sureAbove);
        var compared = numbers.Take(features, now);
        var last = new HistoryRow(utc, features, HasBehaviourAlarm);
        targets.Add(last);
        if (pausedUntil is not null)
        {
            return null;
        }

        usual.Take(compared, WatchedFor(now), hasClassAlarm: Alarm?.Kind == "class");
        minute.Offer(last);
        QuietWindows += last.IsUnusual ? 0 : 1;
        alarm.NoteWindow(utc);
        return last;
    }

    /// <summary>Lets the window that waits for the history count as unusual, or as usual, if it is of this time.</summary>
    public void Mark(DateTimeOffset from, DateTimeOffset to, bool isUnusual) => minute.Mark(from, to, isUnusual);

    /// <summary>The window that stands for the last minute; null where none is due.</summary>
    public HistoryRow? TakeRow(DateTimeOffset utc) => minute.TakeDue(utc);

    /// <summary>Whether what is usual should be learned anew.</summary>
    public bool IsFitDue(TimeSpan now) => now >= fitAt;

    /// <summary>Looks back at what it has shown; the same windows with what <see cref="Use"/> compares.</summary>
    public IReadOnlyList<HistoryRow> Recall(IReadOnlyList<HistoryRow> rows, TimeSpan now, DateTimeOffset utc) => numbers.Recall(rows, now, utc);

    /// <summary>Learns what is usual.</summary>
    public void Fit(IReadOnlyList<float[]> history, TimeSpan now)
    {
        usual.Fit(history);
        fitAt = now + (history.Count < EnoughRows ? FirstFits : Fits);
    }

    /// <summary>True where it has an alarm for what it does, which people can judge.</summary>
    public bool HasBehaviourAlarm => alarm.IsForBehaviour;

    /// <summary>True where unusual behaviour that nobody has judged has lasted so long that it becomes usual by itself.</summary>
    public bool IsAcceptDue(TimeSpan now) => Alarm?.Kind == "unusual" && !alarm.IsJudged && usual.Lasted(now) >= terms.AcceptAfter;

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
    /// <param name="now">Now.</param>
    public void Judge(GivenAnswer answer, IReadOnlyList<float[]> windows, bool isFitDue, TimeSpan now)
    {
        alarm.Judge(answer);
        targets.Close(answer);
        usual.Judge(windows, answer.IsUsual);
        fitAt = isFitDue ? now : fitAt;
    }

    /// <summary>The agent could not listen from one time until now. That time does not count as silence; the time before it does.</summary>
    public void Excuse(TimeSpan from, TimeSpan now) => silence.Excuse(from, now);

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

    /// <summary>Looks at the clock; true where something has changed that must outlive a restart. The class does not: it may change every second, and the next window shows it again.</summary>
    public bool Tick(TimeSpan now, DateTimeOffset utc)
    {
        if (pausedUntil <= now)
        {
            Resume(now);
        }

        var (before, classBefore) = ((IsSilent, Alarm, pausedUntil is null, classes.Corrected), shownClass);
        silence.Tick(now, IsPaused);
        usual.Tick(now, IsPaused || IsSilent);
        classes.Tick(now, IsPaused || IsSilent);
        if (IsPaused)
        {
            alarm.Hold();
        }
        else
        {
            alarm.Update(now, utc);
        }

        shownClass = classes.Class;
        var isOther = before != (IsSilent, Alarm, pausedUntil is null, classes.Corrected);
        since = isOther || classBefore != shownClass ? utc : since;
        return isOther;
    }

    /// <summary>What it shows, but for the time.</summary>
    public LiveState State(TimeSpan now, DateTimeOffset utc) => new()
    {
        Device = Name.Length == 0 ? Channels.LiveTopic.All : Shown,
        Class = classes.Class,
        Confidence = classes.Confidence is { } sure ? Math.Round(sure, 2) : null,
        From = classes is { Class: not null, Named.From: { } lender } ? lender : null,
        Unusual = usual.OfLimit is { } share && pausedUntil is null ? Math.Round(Math.Min(share, MostShown), 2) : null,
        Numbers = IsSilent ? null : numbers.Shown,
        Silent = IsSilent,
        Alarm = Alarm is not null,
        Text = alarm.Text,
        Answer = Answer,
        Since = since,
        Paused = pausedUntil is { } until ? utc + (until - now) : null,
    };

    /// <summary>What must be known after a restart.</summary>
    public DeviceMemory Save(TimeSpan now, DateTimeOffset utc) => new()
    {
        Name = Name,
        Dataset = terms.Dataset,
        IsAnnounced = terms.IsAnnounced,
        WatchedSeconds = WatchedFor(now).TotalSeconds,
        SilentSeconds = IsSilent ? SilentFor(now).TotalSeconds : 0,
        Silence = silence.Save(),
        Usual = usual.Save(),
        Alarm = Alarm,
        AlarmClass = alarm.Class,
        CorrectedClass = classes.Corrected,
        Question = Question,
        IsJudged = alarm.IsJudged,
        Since = since,
        Paused = pausedUntil is { } until ? utc + (until - now) : null,
    };

    private TimeSpan WatchedFor(TimeSpan now) => watchedBefore + (now - begunAt);
}
