using System.Globalization;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Alarms;

namespace FlameEdge.Live.Notifying;

/// <summary>Formats a notification as two lines: the alarm, then the agent and further notes.</summary>
internal static class NotificationText
{
    // Slack accepts 3000 characters in a block, and escaping makes five characters of '&'. ntfy accepts 4096 bytes.
    private const int LongestLine = 500;
    private static readonly TimeSpan s_lateAfter = TimeSpan.FromMinutes(1);

    /// <summary>The text, as it is sent at this time.</summary>
    public static string Of(Notification message, DateTimeOffset now)
    {
        var isNew = message.State is Notification.Began or Notification.Changed;
        var happened = isNew ? message.Alarm.Causes.Max(static cause => cause.Renewed ?? cause.Time) : message.Time;
        string?[] notes =
        [
            message.Source.Dataset is null ? null : $"Agent {message.Source.Agent}.",
            now - happened >= s_lateAfter ? $"This was {TimeWords.Of(now - happened)} ago." : null,
            message.Reason == "accepted" ? "Answer 'unusual' to take this back." : null,
            message.Skipped switch
            {
                0 => null,
                1 => "1 other alarm since the last message.",
                var count => string.Create(CultureInfo.InvariantCulture, $"{count} other alarms since the last message."),
            },
        ];
        return $"{HeadOf(message)}\n{string.Join(' ', notes.OfType<string>())}".TrimEnd();
    }

    /// <summary>The first line.</summary>
    public static string HeadOf(Notification message)
    {
        var name = message.Source.Name;
        var alarm = message.Alarm;
        var others = string.Concat((alarm.Others ?? []).Select(other => $"; also {other.TextWithout(name)}"));
        var bare = LevelAcceptance.WithoutNotice(alarm.TextWithout(name)) + others;
        var ending = message.Ending ?? "the alarm has ended";
        return Plain(
            message.State switch
            {
                Notification.Ended when message.Source.Dataset is null => $"{name}: {ending}",
                Notification.Ended => $"{name}: {ending}. It was: {bare}",
                Notification.Resumed => $"{name}: {message.Ending ?? "sends values again"}. Its earlier alarm goes on: {bare}",
                _ when message.Ending is { } earlier => $"{WithFirstValue(alarm)}{others}. About the earlier alarm: {earlier}",
                _ => WithFirstValue(alarm) + others,
            }
        );
    }

    /// <summary>Reduces a text to one short line, without control characters or broken surrogate pairs.</summary>
    public static string Plain(string text)
    {
        var letters = text.EnumerateRunes().Select(static letter => Rune.IsControl(letter) ? " " : letter.ToString());
        return RetainedForm.Cut(string.Concat(letters), LongestLine) ?? string.Empty;
    }

    // Only a class alarm needs the value added. Other kinds have their value in the text already, or have none.
    private static string WithFirstValue(LiveAlarm alarm) =>
        alarm is { Kind: "class", Because: [var first, ..] } && !alarm.Text.Contains(first.Value, StringComparison.Ordinal)
            ? $"{alarm.Text}: {AlarmWords.Reason(first)}"
            : alarm.Text;
}
