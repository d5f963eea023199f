using FlameEdge.Live.Samples;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Passes stored history and answers to the devices, which learn their usual behaviour from them. Thread-safe.</summary>
/// <param name="gate">Guards the devices.</param>
/// <param name="clock">The monitor's clock.</param>
internal sealed class UsualLessons(Lock gate, WatchedDevices devices, Func<TimeSpan> clock)
{
    /// <summary>The topic level of a device that is due to learn its usual behaviour; null for none.</summary>
    public string? Due()
    {
        lock (gate)
        {
            return devices.Queue.Unfitted(clock())?.Level;
        }
    }

    /// <summary>Makes a device due to learn, because its history has changed.</summary>
    public void Hurry(string level)
    {
        lock (gate)
        {
            devices.At(level)?.Lessons.Fits.Hurry();
        }
    }

    /// <summary>Fits a device's usual behaviour to its windows without an alarm, given oldest first.</summary>
    public void Learn(string level, IReadOnlyList<HistoryRow> rows)
    {
        lock (gate)
        {
            if (devices.At(level) is { } device && device.Lessons.Learn(rows, clock()))
            {
                devices.Note(device);
            }
        }
    }

    /// <summary>All devices, each with the number of its windows since the start that had no alarm.</summary>
    public IReadOnlyList<(string Level, long Windows)> QuietWindows()
    {
        lock (gate)
        {
            return [.. devices.All.Select(static device => (device.Level, device.Windows.QuietWindows))];
        }
    }

    /// <summary>The periods of all present alarms and open questions.</summary>
    public IReadOnlyList<OpenPeriod> OpenPeriods(DateTimeOffset utc)
    {
        lock (gate)
        {
            return [.. devices.All.SelectMany(device => device.Lessons.OpenPeriods(utc))];
        }
    }

    /// <inheritdoc cref="DeviceLessons.Contradict"/>
    public string? Contradict(GivenAnswer answer)
    {
        lock (gate)
        {
            return devices.At(answer.Level)?.Lessons.Contradict(answer);
        }
    }
}
