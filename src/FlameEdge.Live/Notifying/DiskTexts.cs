using System.Globalization;
using FlameEdge.State;

namespace FlameEdge.Live.Notifying;

/// <summary>The words of the alarms about a program's disk.</summary>
internal static class DiskTexts
{
    /// <summary>The text for a disk that stores nothing; null if it works.</summary>
    public static CauseText? OfFault(DiskState disk) =>
        disk.Fault is { } fault
            ? new($"nothing is stored, because {fault}. Alarms go on, but a restart loses what has changed. {DiskState.RemedyOf(fault)}")
            : null;

    /// <summary>The text for a disk that is nearly full; null if it has room.</summary>
    /// <param name="isOn">True while the alarm is on. It then takes more room to end it, so that it does not flicker.</param>
    public static CauseText? OfSpace(DiskState disk, bool isOn) =>
        disk.FreeBytes < disk.ReserveBytes * (isOn ? 1.5 : 1)
            ? new(
                string.Create(CultureInfo.InvariantCulture, $"the disk is nearly full: less than {disk.ReserveBytes / 1e6:0.#} MB are free")
            )
            : null;
}
