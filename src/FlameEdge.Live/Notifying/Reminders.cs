using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Notifying;

/// <summary>Decides when a major alarm that is not acknowledged is sent again.</summary>
internal static class Reminders
{
    /// <summary>True if the record's alarm needs reminders. Only the alarm of a device can be acknowledged.</summary>
    public static bool AreNeeded(AlarmRecord? record) =>
        record is { Source.Dataset: not null, Reported: not null, Present: { Acknowledged: null } alarm, HasNews: false, IsResting: false }
        && alarm.Causes.Any(static cause => cause.Severity == AlarmWords.Major && !cause.Is(CauseKind.Test));

    /// <summary>The time until the next reminder, zero if it is due; null for none.</summary>
    /// <remarks>Periods count from the alarm's message, so one stored time serves webhooks with different intervals.</remarks>
    public static TimeSpan? DueIn(AlarmRecord record, TimeSpan? interval, DateTimeOffset now)
    {
        if (interval is not { } every || record.ReportedAt is not { } first || !AreNeeded(record))
        {
            return null;
        }

        var period = Math.Floor((now - first) / every);
        var reminded = Math.Floor(((record.RemindedAt ?? first) - first) / every);
        return period == reminded ? first + (every * (period + 1)) - now : TimeSpan.Zero;
    }
}
