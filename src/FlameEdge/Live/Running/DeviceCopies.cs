using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Running;

/// <summary>What the file of a device beside the database holds, and when it is written again.</summary>
/// <remarks>A file costs more of a flash memory than a row, so it may be a day older than the row.</remarks>
internal static class DeviceCopies
{
    // The end of a pause is calculated anew for each memory.
    private static readonly TimeSpan s_samePause = TimeSpan.FromMinutes(1);

    /// <summary>A memory without what is wrong some hours later. A silence that has raised an alarm goes on.</summary>
    public static DeviceMemory Of(DeviceMemory memory) =>
        (memory.Alarm?.Kind == "silent" ? memory : memory.WithoutPresent()) with
        {
            Usual = memory.Usual is { } usual ? usual with { Held = null } : null,
            Question = null,
        };

    /// <summary>True after an answer, a change of the alarm or the pause, and each day of watching.</summary>
    public static bool IsOutdated(DeviceMemory copy, DeviceMemory memory) =>
        EssenceOf(copy) != EssenceOf(memory) || (copy.Paused - memory.Paused)?.Duration() > s_samePause;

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
