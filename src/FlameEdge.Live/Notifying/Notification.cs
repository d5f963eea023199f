using System.Text.Json.Serialization;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>A message for people, as it is stored until a webhook confirms it.</summary>
/// <param name="Id">The same in each attempt, so that a receiver can recognise a repetition.</param>
/// <param name="Source">The device or agent that has the alarm.</param>
/// <param name="State">What has happened to the alarm: one of the constants.</param>
/// <param name="Alarm">The alarm.</param>
/// <param name="Time">When the message was made.</param>
internal sealed record Notification(string Id, AlarmSource Source, string State, LiveAlarm Alarm, DateTimeOffset Time)
{
    public const string Began = "began";
    public const string Changed = "changed";
    public const string Resumed = "resumed";
    public const string Ended = "ended";
    public const string Test = "test";
    public const string Missed = "missed";
    public const string Reminder = "reminder";
    public const string Question = "question";
    public const string Summary = "summary";
    public const string Notice = "notice";

    /// <summary>The incident of the alarm; null if it has none.</summary>
    public LiveIncident? Incident { get; init; }

    /// <summary>Why the alarm has ended, if not by itself, such as <c>the device is paused</c>.</summary>
    public string? Ending { get; init; }

    /// <summary>The <see cref="LiveAlarmEnd.Reason"/> of <see cref="Ending"/>.</summary>
    public string? Reason { get; init; }

    /// <summary>Alarms since the last message that had no message of their own.</summary>
    public int Skipped { get; init; }

    /// <summary>The longest alarm that ended before it was sent; null for none.</summary>
    public MissedAlarm? LongestMissed { get; init; }

    /// <summary>What a summary stands for; null in other messages.</summary>
    public MessageSummary? Contents { get; init; }

    /// <summary>How often the server has refused this message.</summary>
    public int Refusals { get; init; }

    /// <summary>True if the server has refused this message, and has accepted a summary that counts it.</summary>
    public bool IsCounted { get; init; }

    /// <summary>The number of messages that this one stands for.</summary>
    [JsonIgnore]
    public int Count => Contents?.Messages ?? 1;

    /// <summary>True if time has ended the alarm, so its fault may still be there.</summary>
    [JsonIgnore]
    public bool IsEndedByTime => Reason is "accepted" or "unchecked";

    /// <summary>How loud a phone should be.</summary>
    [JsonIgnore]
    public Urgency Urgency =>
        Contents?.Urgency
        ?? State switch
        {
            Ended or Resumed when Skipped == 0 && !IsEndedByTime => Urgency.Low,
            Began or Changed or Reminder when Alarm.Causes.Any(static cause => cause.Severity == AlarmWords.Major) => Urgency.High,
            _ => Urgency.Usual,
        };

    /// <summary>A message with a new id.</summary>
    public static Notification Of(AlarmSource source, string state, LiveAlarm alarm, DateTimeOffset now) =>
        new(Guid.NewGuid().ToString("N"), source, state, alarm, now);

    /// <summary>The message for a question.</summary>
    public static Notification Of(AlarmSource source, LiveQuestion question, DateTimeOffset now)
    {
        var words = question.Text is { } change ? $"{change}. What was it?" : $"is this {question.Guess}?";
        var asked = new LiveAlarm($"{source.Name}: {words}", AlarmWords.Warning, question.Time, Question, question.Because);
        return Of(source, Question, asked with { Id = question.Id, Classes = question.Classes }, now);
    }

    /// <summary>A message that only shows that messages arrive.</summary>
    public static Notification TestOf(string agent, DateTimeOffset now) =>
        Of(new(agent), Test, new($"{agent}: this is a test message of FlameEdge", AlarmWords.Warning, now, Test, []), now);
}
