using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Running;

/// <summary>Decides what a device's backup file beside the database contains, and when it is rewritten.</summary>
/// <remarks>A file wears flash memory more than a database row, so it may be up to a day older than the row.</remarks>
internal static class DeviceCopies
{
    // The end of a pause is calculated again for each stored state, so it may differ slightly.
    private static readonly TimeSpan s_samePause = TimeSpan.FromMinutes(1);

    /// <summary>The state without the parts that are out of date within hours. What only these know of an alarm is kept.</summary>
    public static DeviceMemory Of(DeviceMemory memory) =>
        (memory.Alarm?.Causes.Any(static cause => AlarmPeriod.IdOf(cause) is null) == true ? memory : memory.WithoutPresent()) with
        {
            Usual = memory.Usual is { } usual ? usual with { Held = null } : null,
            Question = null,
        };

    /// <summary>True after an answer, a change of the alarm, a limit or the pause, and each day of watching.</summary>
    public static bool IsOutdated(DeviceMemory copy, DeviceMemory memory) =>
        EssenceOf(copy) != EssenceOf(memory)
        || copy.Alarm?.Acknowledged != memory.Alarm?.Acknowledged
        || (copy.IncidentLimit is null) != (memory.IncidentLimit is null)
        || (copy.GivenName, copy.GivenPlace) != (memory.GivenName, memory.GivenPlace)
        || !(copy.GivenFields?.AsEnumerable() ?? []).SequenceEqual(memory.GivenFields?.AsEnumerable() ?? [])
        || copy.Causes?.Length != memory.Causes?.Length
        || !(copy.Limits ?? []).SequenceEqual(memory.Limits ?? [])
        || (copy.Paused - memory.Paused)?.Duration() > s_samePause;

    private static (string, bool, bool, int, string?, DateTimeOffset?, string?, bool, int, bool?) EssenceOf(DeviceMemory memory) =>
        (
            memory.Name,
            memory.IsPosted,
            memory.IsAnnounced,
            memory.Lessons,
            memory.Alarm?.Kind,
            memory.Alarm?.Time,
            memory.CorrectedClass,
            memory.Paused is null,
            TimeSpan.FromSeconds(memory.WatchedSeconds).Days,
            memory.Usual?.IsProvisional
        );
}
