using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Vibration;

namespace FlameEdge.Live.Devices;

/// <summary>The present state of a monitor's devices, for metrics and replies. Thread-safe.</summary>
/// <param name="gate">Guards the devices.</param>
internal sealed class DeviceOverview(Lock gate, WatchedDevices devices, BlindSpots blind)
{
    /// <inheritdoc cref="BlindSpots.Summary"/>
    public string? Blind
    {
        get
        {
            lock (gate)
            {
                return blind.Summary;
            }
        }
    }

    /// <inheritdoc cref="BlindSpots.IsEmpty"/>
    public bool IsEmpty
    {
        get
        {
            lock (gate)
            {
                return blind.IsEmpty;
            }
        }
        set
        {
            lock (gate)
            {
                blind.IsEmpty = value;
            }
        }
    }

    /// <summary>Counts the devices by condition, and their alarms by kind.</summary>
    public (IReadOnlyDictionary<string, int> Devices, IReadOnlyDictionary<string, int> Alarms) Count()
    {
        lock (gate)
        {
            var kinds = devices.All.SelectMany(static device => device.Causes.Causes).Select(static cause => cause.Kind);
            return (
                devices.All.CountBy(static device => device.Status.Condition).ToDictionary(StringComparer.Ordinal),
                kinds.CountBy(static kind => kind).ToDictionary(StringComparer.Ordinal)
            );
        }
    }

    /// <summary>Counts the open incidents by state.</summary>
    public IReadOnlyDictionary<string, int> CountIncidents()
    {
        lock (gate)
        {
            var open = devices.All.Select(static device => device.Causes.Incident).OfType<LiveIncident>().Where(static one => one.IsOpen);
            return open.CountBy(static one => one.State).ToDictionary(StringComparer.Ordinal);
        }
    }

    /// <summary>The topic levels of all devices.</summary>
    public IReadOnlyList<string> Levels()
    {
        lock (gate)
        {
            return [.. devices.All.Select(static device => device.Level)];
        }
    }

    /// <summary>The operating modes of a device; empty until its usual ranges are learned.</summary>
    public OperatingMode[] ModesOf(string level)
    {
        lock (gate)
        {
            return devices.At(level)?.Status.Modes ?? [];
        }
    }

    /// <summary>The false alarms that a device remembers.</summary>
    public IReadOnlyList<LiveFalseAlarm> FalseAlarmsOf(string level, DateTimeOffset utc)
    {
        lock (gate)
        {
            return devices.At(level)?.Sources.FalseAlarms.Shown(utc) ?? [];
        }
    }

    /// <summary>The names and units of a device's fields.</summary>
    public IReadOnlyList<KeyValuePair<string, LiveField>> CaptionsOf(string level, MonitorRules terms)
    {
        lock (gate)
        {
            return devices.At(level)?.Captions.Of([.. terms.Values, .. terms.Described.Names])?.ToList() ?? [];
        }
    }

    /// <inheritdoc cref="SpectrumParts.Of"/>
    public SpectrumParts? BurstOf(string level)
    {
        lock (gate)
        {
            return SpectrumParts.Of(devices.At(level));
        }
    }

    /// <summary>The periods of all devices in which the lines showed a race, and which people have labelled.</summary>
    public IReadOnlyList<RacePeriod> LabelledRaces()
    {
        lock (gate)
        {
            return [.. devices.All.SelectMany(static device => device.Bearing?.Periods.Labelled ?? [])];
        }
    }

    /// <summary>The usual range of each value of a device; empty until it is learned.</summary>
    public IReadOnlyList<UsualRange> UsualOf(string level)
    {
        lock (gate)
        {
            return devices.At(level)?.Status.Ranges ?? [];
        }
    }
}
