using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.History;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The things that an answer for one device can refer to: its alarm, its open question, or its last window.</summary>
/// <param name="level">The device's topic level.</param>
/// <param name="faultOf">Gives <see cref="GivenAnswer.Fault"/> for the period of an alarm.</param>
internal sealed class AnswerTargets(
    string level,
    AlarmPeriods periods,
    ChangeWatch changes,
    LevelAcceptance acceptance,
    Func<AlarmPeriod, (string, DateTimeOffset)?> faultOf
)
{
    // An answer to an alarm always covers the newest windows, including those from before the alarm was raised.
    private const int MaxRecentWindows = 16;
    private readonly Queue<HistoryRow> _recent = [];

    /// <summary>The open question; null for none.</summary>
    public OpenQuestion? Question { get; set; }

    /// <summary>The last window since the agent's start; null for none.</summary>
    public HistoryRow? Last { get; private set; }

    /// <summary>The newest window, also of an earlier run; null for none.</summary>
    public HistoryRow? Newest => Last ?? _recent.FirstOrDefault();

    /// <inheritdoc cref="AlarmPeriods.Behaviour"/>
    public AlarmPeriod? Behaviour => periods.Behaviour;

    /// <summary>True without an open question, or if it is too old: a day, or a week for an accepted level that is gone.</summary>
    public bool CanBeAsked(DateTimeOffset utc) =>
        Question is not { Text: var open } || ((utc - open.Time).Duration() >= LifeOf(open) && !acceptance.StillHolds(open));

    /// <summary>When the open question may be replaced; null without one, and while its accepted level lasts.</summary>
    public DateTimeOffset? QuestionExpiresAt =>
        Question is { Text: var open } && !acceptance.StillHolds(open) ? open.Time + LifeOf(open) : null;

    /// <summary>Takes the newest window.</summary>
    public void Add(HistoryRow row)
    {
        Last = row;
        if (_recent.Count == MaxRecentWindows)
        {
            _recent.Dequeue();
        }

        _recent.Enqueue(row);
    }

    /// <summary>Takes the question and the last window of an earlier run. On a slow sensor that may be an alarm's only window.</summary>
    public void Restore(DeviceMemory? memory, MonitorRules terms)
    {
        // The values of a stored window have other places after a change of the fields.
        if (memory is null || memory.Usual?.Values?.SequenceEqual(terms.Values) == false)
        {
            return;
        }

        Question = terms.QuestionsPerDay > 0 ? memory.Question : null;
        if (memory.Unusual is { Window: { } window, Time: { } time } && window.Length >= terms.Values.Count)
        {
            _recent.Enqueue(new(time, window[..terms.Values.Count], IsUnusual: false));
        }
    }

    /// <summary>The time of the newest window at or before the given time; the given time if no such window is known.</summary>
    /// <remarks>In whole milliseconds, as the history stores it.</remarks>
    public DateTimeOffset WindowTimeAt(DateTimeOffset time) =>
        _recent.LastOrDefault(row => row.Time <= time) is { } window
            ? DateTimeOffset.FromUnixTimeMilliseconds(window.Time.ToUnixTimeMilliseconds())
            : time;

    /// <summary>Closes the question if a person's answer is about its time.</summary>
    public void Close(GivenAnswer answer)
    {
        if (
            !answer.IsByTime
            && Question is { Text: var asked }
            && (ChangeOf(asked.Id)?.Overlaps(answer) ?? (asked.Time >= answer.From && asked.Time <= answer.To))
        )
        {
            Question = null;
        }
    }

    /// <summary>Resolves an answer's id to the open question, the last change or the last alarm; null if none has this id.</summary>
    public GivenAnswer? Asked(string id, bool isUsual, DateTimeOffset utc)
    {
        // The windows since an acceptance were learned as usual, so taking it back covers them too.
        if (acceptance.Last is { Series: var series } accepted && accepted.Id == id)
        {
            return new(level, series.From, isUsual ? series.To : utc, []);
        }

        if (ChangeOf(id) is { } change)
        {
            return About(change, utc);
        }

        if (Question is { } open && id == open.Text.Id)
        {
            return About(open);
        }

        return periods.Find(id) is { } period ? About(period, isUsual, utc) : null;
    }

    /// <summary>Resolves an answer without a time: to the alarm, else to the open question, else to the last window.</summary>
    public GivenAnswer Present(bool isUsual, DateTimeOffset utc)
    {
        if (periods.Present is { } period)
        {
            return About(period, isUsual, utc);
        }

        return (Question is { } open ? Asked(open.Text.Id, isUsual, utc) : null)
            ?? new(level, Last?.Time ?? utc, utc, Last is null ? [] : [Last]);
    }

    private AskedChange? ChangeOf(string id) => changes.Last is { } last && last.Id == id ? last : null;

    // After a restart, the question's window may be the only one that is left of a brief change.
    private GivenAnswer About(AskedChange change, DateTimeOffset utc)
    {
        var to = change.To < utc ? change.To : utc;
        var rows =
            Question is { } open && open.Text.Id == change.Id && open.Window.Length == Newest?.Values.Length
                ? _recent.Append(new(change.AskedAt[^1], open.Window, false))
                : _recent;
        return new(level, change.From, to, [.. rows.Where(row => row.Time >= change.From && row.Time <= to)]);
    }

    private GivenAnswer About(OpenQuestion open) =>
        new(level, open.Text.Time, open.Until ?? open.Text.Time, [new(open.Until ?? open.Text.Time, open.Window, false)]);

    // An alarm outlasts its cause. Those healthy windows must not get a fault's label, but they are usual.
    private GivenAnswer About(AlarmPeriod period, bool isUsual, DateTimeOffset utc)
    {
        var to = isUsual && periods.Present is not null ? utc : period.To;
        var answer = new GivenAnswer(level, period.From, to, [.. _recent.Where(row => row.Time >= period.From && row.Time <= to)])
        {
            IsAboutClass = period.IsOfClass,
            Fault = faultOf(period),
        };

        // A model may detect a fault long after it began. The earlier part of the fault must not count as healthy time.
        return changes.Last is { } change && change.From < period.From && change.Overlaps(answer)
            ? answer with
            {
                CauseFrom = change.From,
            }
            : answer;
    }

    private TimeSpan LifeOf(LiveQuestion open) => open.Id == acceptance.Last?.Id ? LiveHistory.Remembered : TimeSpan.FromDays(1);
}
