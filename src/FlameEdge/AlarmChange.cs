using FlameEdge.Live.Journal;

namespace FlameEdge;

/// <summary>The beginning, a change or the end of an alarm, or a notice that such changes are missing.</summary>
/// <remarks>A device has at most one alarm of each <see cref="Kind"/> at a time.</remarks>
public sealed record AlarmChange
{
    /// <summary>What has happened.</summary>
    public required AlarmChangeType Type { get; init; }

    /// <summary>When it has happened, by the monitor's clock. A notice has the time at which the stream has found it.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>The name of the agent.</summary>
    public required string Agent { get; init; }

    /// <summary>The device's telemetry dataset. Null for a notice, and for an alarm of the agent about itself.</summary>
    public string? Dataset { get; init; }

    /// <summary>The device's name as people see it, or the dataset's name for an alarm of all devices. Null without a dataset.</summary>
    public string? Device { get; init; }

    /// <summary>The device's identifier, as in <see cref="LiveDevice.Id"/>. It stays when people rename the device.</summary>
    public string? DeviceId { get; init; }

    /// <summary>The cause, such as <c>state</c>, <c>limit</c>, <c>silent</c>, <c>class</c> or <c>unusual</c>. Null for a notice.</summary>
    public string? Kind { get; init; }

    /// <summary>The alarm's severity, such as <c>major</c>. Null for a notice.</summary>
    public string? Severity { get; init; }

    /// <summary>The event in words, without the device's name.</summary>
    public required string Text { get; init; }

    /// <summary>The identifier of the device's incident, which alarms that belong together share. Null without one.</summary>
    public string? IncidentId { get; init; }

    /// <summary>When the alarm began. Null for a notice.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Why an alarm has ended, if the device was not found normal; otherwise null.</summary>
    public string? Reason { get; init; }

    /// <summary>Converts an entry of an agent's journal; null if it is about something else.</summary>
    internal static AlarmChange? Of(string agent, JournalEntry entry) =>
        entry.Event switch
        {
            "alarm" => Of(AlarmChangeType.Began, agent, entry),
            "changed" => Of(AlarmChangeType.Changed, agent, entry),
            "ended" => Of(AlarmChangeType.Ended, agent, entry),
            "lost" => Notice(AlarmChangeType.Missed, agent, entry.Text, entry.Time),
            _ => null,
        };

    internal static AlarmChange Notice(AlarmChangeType type, string agent, string text, DateTimeOffset time) =>
        new()
        {
            Type = type,
            Time = time,
            Agent = agent,
            Text = text,
        };

    /// <summary>Cuts a time to the second, as a journal does.</summary>
    internal static DateTimeOffset SecondOf(DateTimeOffset time) => DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds());

    private static AlarmChange Of(AlarmChangeType type, string agent, JournalEntry entry) =>
        Notice(type, agent, entry.Text, entry.Time) with
        {
            Dataset = entry.Dataset,
            Device = entry.Name ?? entry.Device,
            DeviceId = entry.Device,
            Kind = entry.Kind,
            Severity = entry.Severity,
            IncidentId = entry.IncidentId,
            Since = entry.Since ?? entry.Time,
            Reason = entry.Reason,
        };
}
