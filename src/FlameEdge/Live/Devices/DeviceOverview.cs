using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>What the devices of a monitor show at present, for metrics and replies. Thread-safe.</summary>
/// <param name="gate">Guards the devices.</param>
/// <param name="devices">The devices.</param>
/// <param name="blind">What the monitor does not see.</param>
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

    /// <summary>How many devices are in which condition, and how many have which kind of alarm.</summary>
    public (IReadOnlyDictionary<string, int> Devices, IReadOnlyDictionary<string, int> Alarms) Count()
    {
        lock (gate)
        {
            var kinds = devices.All.Select(static device => device.Alarm?.Kind).OfType<string>();
            return (
                devices.All.CountBy(static device => device.Condition).ToDictionary(StringComparer.Ordinal),
                kinds.CountBy(static kind => kind).ToDictionary(StringComparer.Ordinal)
            );
        }
    }

    /// <summary>All devices, as topics' levels.</summary>
    public IReadOnlyList<string> Levels()
    {
        lock (gate)
        {
            return [.. devices.All.Select(static device => device.Level)];
        }
    }

    /// <summary>What is usual for a device, value by value; nothing while that is not known.</summary>
    public IReadOnlyList<UsualRange> UsualOf(string level)
    {
        lock (gate)
        {
            return devices.At(level)?.Usual ?? [];
        }
    }
}
