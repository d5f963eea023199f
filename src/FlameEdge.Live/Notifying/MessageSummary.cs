using System.Text.Json.Serialization;
using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>The counts and first lines of many messages. Its size does not depend on their number.</summary>
/// <param name="Messages">All messages.</param>
/// <param name="Alarms">New alarms, also those that a message has only counted.</param>
/// <param name="Ends">Alarms and causes that have ended.</param>
/// <param name="Urgency">That of the most urgent message.</param>
/// <param name="Lines">Some of the messages, the oldest first. Empty if the server refuses their text.</param>
internal sealed record MessageSummary(
    int Messages,
    int Alarms,
    int Ends,
    int Reminders,
    int Questions,
    Urgency Urgency,
    IReadOnlyList<MessageSummary.Line> Lines
)
{
    // With three bytes for a letter, these lines stay below the 4096 bytes of ntfy.
    private const int MaxLines = 8;

    /// <summary>The number of alarms that are on when the summary is sent.</summary>
    [JsonIgnore]
    public int AlarmsOn { get; init; }

    /// <summary>One message in place of several, which may be summaries themselves.</summary>
    /// <param name="hasLines">False to leave out all text of the messages.</param>
    public static Notification Of(string sender, IReadOnlyList<Notification> messages, bool hasLines = true)
    {
        List<MessageSummary> parts = [.. messages.Select(static message => message.Contents ?? OfOne(message))];
        var sum = new MessageSummary(
            parts.Sum(static part => part.Messages),
            parts.Sum(static part => part.Alarms),
            parts.Sum(static part => part.Ends),
            parts.Sum(static part => part.Reminders),
            parts.Sum(static part => part.Questions),
            parts.Max(static part => part.Urgency),
            hasLines ? Choose([.. parts.SelectMany(static part => part.Lines)]) : []
        );
        var since = messages[0].Time;
        var severity = sum.Urgency == Urgency.High ? AlarmWords.Major : AlarmWords.Warning;
        var alarm = new LiveAlarm($"{sender}: {sum.Counts()}", severity, since, Notification.Summary, []);
        return Notification.Of(new(sender), Notification.Summary, alarm, since) with { Contents = sum, Skipped = sum.Alarms };
    }

    private static MessageSummary OfOne(Notification message) =>
        new(
            1,
            message.Skipped
                + (message.State is Notification.Began or Notification.Changed or Notification.Missed or Notification.Notice ? 1 : 0),
            message.State is Notification.Ended or Notification.Resumed ? 1 : 0,
            message.State == Notification.Reminder ? 1 : 0,
            message.State == Notification.Question ? 1 : 0,
            message.Urgency,
            [new($"{message.State} {message.Alarm.Kind}", message.Urgency, NotificationText.Brief(NotificationText.HeadOf(message)))]
        );

    // Each kind gets a line before any gets a second, so that a thousand silent devices do not hide one leak.
    private static List<Line> Choose(List<Line> lines) =>
        [
            .. Enumerable
                .Range(0, lines.Count)
                .GroupBy(at => lines[at].Kind, StringComparer.Ordinal)
                .SelectMany(kind => kind.OrderByDescending(at => lines[at].Urgency).Index())
                .OrderBy(static place => place.Index)
                .ThenByDescending(place => lines[place.Item].Urgency)
                .Take(MaxLines)
                .OrderBy(static place => place.Item)
                .Select(place => lines[place.Item]),
        ];

    private string Counts()
    {
        string?[] counts =
        [
            NotificationText.Counted(Alarms, "new alarm", "new alarms"),
            NotificationText.Counted(Ends, "alarm has ended", "alarms have ended"),
            NotificationText.Counted(Reminders, "reminder", "reminders"),
            NotificationText.Counted(Questions, "question", "questions"),
        ];
        return string.Join(", ", counts.OfType<string>());
    }

    /// <summary>The start of one message.</summary>
    /// <param name="Kind">The message's state and the kind of its alarm.</param>
    internal sealed record Line(string Kind, Urgency Urgency, string Text);
}
