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

    /// <summary>Why the alarm has ended, if not by itself, such as <c>the device is paused</c>.</summary>
    public string? Ending { get; init; }

    /// <summary>The <see cref="LiveAlarmEnd.Reason"/> of <see cref="Ending"/>.</summary>
    public string? Reason { get; init; }

    /// <summary>Alarms since the last message that had no message of their own.</summary>
    public int Skipped { get; init; }

    /// <summary>A message with a new id.</summary>
    public static Notification Of(AlarmSource source, string state, LiveAlarm alarm, DateTimeOffset now) =>
        new(Guid.NewGuid().ToString("N"), source, state, alarm, now);

    /// <summary>A message that only shows that messages arrive.</summary>
    public static Notification TestOf(string agent, DateTimeOffset now) =>
        Of(new(agent), Test, new($"{agent}: this is a test message of FlameEdge", AlarmWords.Warning, now, Test, []), now);
}
