using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Divides 64 MB among the windows, states and hourly figures of a dataset, and 64 MB more for each further 256 devices.</summary>
/// <remarks>
/// Alarms learn from the windows, so these come first. The hourly figures get what a week of windows leaves, and at least a third.
/// Spreads and changes of states may add a third to the whole, as base64 did up to release 0.5.0, so they displace no stored window.
/// </remarks>
/// <param name="valueCount">The number of values in a window.</param>
internal sealed class HistorySpace(int valueCount)
{
    private const long MaxBytes = 64L << 20;
    private const int SmallestShareOfHours = 3;
    private const int ShareOfSpreads = 3;

    /// <summary>The days that have hourly figures on disk. The windows give up space only for these.</summary>
    public int DaysStored { get; set; }

    /// <summary>The number of days whose hourly figures fit.</summary>
    public int DaysKept(int devices)
    {
        var room = RoomOfEach(devices);
        var share = Math.Max(room / SmallestShareOfHours, room - (LiveHistory.Parts * HistoryPart.BytesOfWindows(valueCount)));
        return (int)Math.Min(HourHistory.MaxDays, share / HoursOfDay.BytesOf(valueCount));
    }

    /// <summary>The number of ten-minute parts of windows that fit beside the hourly figures.</summary>
    public long PartsKept(int devices) => Math.Min(LiveHistory.Parts, RoomOfParts(devices) / HistoryPart.BytesOfWindows(valueCount));

    /// <summary>The minutes that one spread stands for. It is more than one if the parts would be too large otherwise.</summary>
    public int MinutesOfSpread(int devices) =>
        PartsKept(devices) * HistoryPart.BytesOf(valueCount)
        <= RoomOfParts(devices) + (RoomOfEach(devices) / ShareOfSpreads) - ChangeHistory.BytesOfDevice
            ? 1
            : HistoryPart.Minutes / 2;

    private long RoomOfParts(int devices)
    {
        // The day that has just ended is stored before the oldest one is removed.
        var days = DaysKept(devices) is > 0 and var kept ? Math.Min(DaysStored, kept + 1) : 0;
        return RoomOfEach(devices) - (days * HoursOfDay.BytesOf(valueCount));
    }

    private static long RoomOfEach(int devices) => (MaxBytes / Math.Clamp(devices, 1, DeviceLimit.Few)) - StateHistory.MaxBytes;
}
