using System.Globalization;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The period in which a device showed the cause of an alarm. It begins and ends earlier than the alarm.</summary>
/// <param name="Id">The id by which answers refer to the alarm.</param>
/// <param name="From">When the cause began.</param>
/// <param name="To">The last window that showed it.</param>
internal sealed record AlarmPeriod(string Id, DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>The class of the alarm, until people contradict it; null for unusual behaviour.</summary>
    public string? Class { get; init; }

    /// <summary>True for the alarm of a class, also after people have contradicted it.</summary>
    public bool IsOfClass { get; init; }

    /// <summary>The id by which answers refer to an alarm for a class or for unusual behaviour; null for other kinds.</summary>
    public static string? IdOf(LiveAlarm alarm) =>
        alarm.Is(CauseKind.Class) || alarm.Is(CauseKind.Behaviour)
            ? string.Create(CultureInfo.InvariantCulture, $"a{alarm.Time.ToUnixTimeSeconds()}")
            : null;

    /// <summary>True if the answer's period overlaps this one.</summary>
    public bool Overlaps(GivenAnswer answer) => answer.From <= To && answer.To >= From;
}
