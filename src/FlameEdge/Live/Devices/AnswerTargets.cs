using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>What an answer under one device can be about: its alarm, its open question, or its last window.</summary>
/// <param name="level">The device as a topic's level.</param>
/// <param name="alarm">Its alarm.</param>
internal sealed class AnswerTargets(string level, DeviceAlarm alarm)
{
    // An answer to an alarm is about its newest windows for sure, also about those from before it was raised.
    private const int MostRecent = 16;
    private readonly Queue<HistoryRow> _recent = [];

    /// <summary>What people are asked; null for nothing.</summary>
    public OpenQuestion? Question { get; set; }

    /// <summary>The last window since the agent's start; null for none.</summary>
    public HistoryRow? Last { get; private set; }

    /// <summary>The time of the newest window, also of an earlier run; null for none.</summary>
    public DateTimeOffset? NewestTime => (Last ?? _recent.FirstOrDefault())?.Time;

    /// <summary>Takes the newest window.</summary>
    public void Add(HistoryRow row)
    {
        Last = row;
        _recent.Enqueue(row);
        if (_recent.Count > MostRecent)
        {
            _recent.Dequeue();
        }
    }

    /// <summary>Takes the last window of an earlier run. On a slow sensor it may be the only one of an alarm.</summary>
    public void Restore(HistoryRow row) => _recent.Enqueue(row);

    /// <summary>When the window came that was the newest at a time; that time itself if the window is not known.</summary>
    /// <remarks>In whole milliseconds, as the history stores it.</remarks>
    public DateTimeOffset WindowTimeAt(DateTimeOffset time) =>
        _recent.LastOrDefault(row => row.Time <= time) is { } window
            ? DateTimeOffset.FromUnixTimeMilliseconds(window.Time.ToUnixTimeMilliseconds())
            : time;

    /// <summary>Closes the question if the answer is about its time.</summary>
    public void Close(GivenAnswer answer) =>
        Question = Question is { Text.Time: var asked } && asked >= answer.From && asked <= answer.To ? null : Question;

    /// <summary>What an answer with a mark is about: the open question or the last alarm. Null if neither has this mark.</summary>
    public GivenAnswer? Asked(string id, bool isUsual, DateTimeOffset utc)
    {
        if (Question is { } open && id == open.Text.Id)
        {
            return About(open);
        }

        return alarm.Period is { } period && id == period.Id ? About(period, isUsual, utc) : null;
    }

    /// <summary>What an answer without a time is about: the alarm, else the open question, else the last window.</summary>
    public GivenAnswer Present(bool isUsual, DateTimeOffset utc)
    {
        if (alarm is { IsForBehaviour: true, Period: { } period })
        {
            return About(period, isUsual, utc);
        }

        return Question is { } open ? About(open) : new(level, Last?.Time ?? utc, utc, Last is null ? [] : [Last]);
    }

    private GivenAnswer About(OpenQuestion open) => new(level, open.Text.Time, open.Text.Time, [new(open.Text.Time, open.Window, false)]);

    // An alarm outlasts its cause. Those healthy windows must not get a fault's label, but they are usual.
    private GivenAnswer About(AlarmPeriod period, bool isUsual, DateTimeOffset utc)
    {
        var to = isUsual && alarm.IsForBehaviour ? utc : period.To;
        return new(level, period.From, to, [.. _recent.Where(row => row.Time >= period.From && row.Time <= to)]);
    }
}
