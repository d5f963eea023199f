using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>Formats a notification as two lines: the alarm, then the agent and further notes. A summary has more.</summary>
internal static class NotificationText
{
    // Slack accepts 3000 characters in a block, and escaping makes five characters of '&'. ntfy accepts 4096 bytes.
    private const int LongestLine = 500;
    private const int LongestNotice = 1200;
    private const int LongestBrief = 110;
    private static readonly TimeSpan s_lateAfter = TimeSpan.FromMinutes(1);

    /// <summary>The text, as it is sent at this time.</summary>
    public static string Of(Notification message, DateTimeOffset now)
    {
        if (message.Contents is { } summary)
        {
            return OfSummary(message, summary, now);
        }

        var isNew = message.State is Notification.Began or Notification.Changed;
        var happened = isNew ? message.Alarm.Causes.Max(static cause => cause.Renewed ?? cause.Time) : message.Time;
        string?[] notes =
        [
            message.Source.Place is { } place ? $"Place: {Plain(place)}." : null,
            message.Source.Dataset is null ? null : $"Agent {message.Source.Agent}.",
            now - happened >= s_lateAfter ? $"This was {TimeWords.Of(now - happened)} ago." : null,
            message.Reason == "accepted" ? "Answer 'unusual' to take this back." : null,
            Counted(message.Skipped, "other alarm since the last message.", "other alarms since the last message."),
            message is { LongestMissed: { } missed, State: not Notification.Missed }
                ? $"One lasted {TimeWords.Of(missed.Lasted)}: {Brief(missed.Alarm.TextOf(message.Source.Name).Timeless)}"
                : null,
            message.State == Notification.Question ? "Answer on the dashboard, or in 'flame-edge live'." : null,
        ];
        return $"{HeadOf(message)}\n{string.Join(' ', notes.OfType<string>())}".TrimEnd();
    }

    /// <summary>The first line.</summary>
    public static string HeadOf(Notification message)
    {
        var name = message.Source.Name;
        var alarm = message.Alarm;
        var others = string.Concat((alarm.Others ?? []).Select(other => $"; also {other.TextOf(name)}"));
        var past = string.Join("; also ", alarm.Causes.Select(cause => cause.TextOf(name).Words));
        var bare = string.Join("; also ", alarm.Causes.Select(cause => cause.TextOf(name).Timeless));
        var ending = message.Ending ?? "the alarm has ended";
        return Plain(
            message.State switch
            {
                Notification.Ended when message.Source.Dataset is null => $"{name}: {ending}",
                Notification.Ended => $"{name}: {ending}. It was: {(message.Ending == LiveAlarmEnd.Unwatched.Text ? bare : past)}",
                Notification.Resumed => $"{name}: {message.Ending ?? "sends values again"}. Its earlier alarm goes on: {bare}",
                Notification.Missed when message.LongestMissed is { } missed =>
                    $"{name}: a further alarm lasted {TimeWords.Of(missed.Lasted)} and has ended. It was: {bare}",
                Notification.Reminder => $"{name}: not acknowledged after {TimeWords.Of((message.Time - alarm.Time).Duration())}: {bare}",
                _ when message.Ending is { } earlier => $"{WithFirstValue(alarm)}{others}. About the earlier alarm: {earlier}",
                _ => WithFirstValue(alarm) + others,
            },
            message.State == Notification.Notice ? LongestNotice : LongestLine
        );
    }

    /// <summary>Reduces a text to one short line, without control characters or broken surrogate pairs.</summary>
    public static string Plain(string text, int longest = LongestLine) =>
        RetainedForm.Cut(PlainText.Of(text, ' '), longest) ?? string.Empty;

    /// <summary>The start of a text, for a title or a list.</summary>
    public static string Brief(string text) => RetainedForm.Cut(Plain(text), LongestBrief) ?? string.Empty;

    /// <summary>A number with its words; null for 0.</summary>
    public static string? Counted(int count, string one, string many) =>
        count == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"{count} {(count == 1 ? one : many)}");

    private static string OfSummary(Notification message, MessageSummary summary, DateTimeOffset now)
    {
        string?[] notes =
        [
            summary.Lines.Count == 0
                ? "This receiver has refused the details. See the dashboard, or 'flame-edge live'."
                : Counted(summary.Messages - summary.Lines.Count, "more is not listed.", "more are not listed."),
            now - message.Time >= s_lateAfter ? $"The first was {TimeWords.Of(now - message.Time)} ago." : null,
            Counted(summary.AlarmsOn, "alarm is on now.", "alarms are on now.") ?? "No alarm is on now.",
        ];
        string[] lines = [HeadOf(message), .. summary.Lines.Select(static line => line.Text), string.Join(' ', notes.OfType<string>())];
        return string.Join('\n', lines);
    }

    // Only a class alarm needs the value added. Other kinds have their value in the text already, or have none.
    private static string WithFirstValue(LiveAlarm alarm) =>
        alarm is { Kind: "class", Race: null, Because: [var first, ..] } && !alarm.Text.Contains(first.Value, StringComparison.Ordinal)
            ? $"{alarm.Text}: {AlarmWords.Reason(first)}"
            : alarm.Text;
}
