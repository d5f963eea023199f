namespace FlameEdge.Live.Devices;

/// <summary>What a replay or a backlog reads after a turn. Thread-safe.</summary>
/// <param name="gate">Guards the devices.</param>
/// <param name="clock">The monitor's clock.</param>
internal sealed class TurnOutlook(Lock gate, WatchedDevices devices, DeviceTurns turns, Func<TimeSpan> clock)
{
    /// <summary>The time until a turn can change a device without a further reading; zero while a device is due to learn.</summary>
    public TimeSpan UntilDue
    {
        get
        {
            lock (gate)
            {
                var now = clock();
                return devices.Queue.Unfitted(now) is null ? devices.Queue.UntilDue(now) : TimeSpan.Zero;
            }
        }
    }

    /// <summary>The devices of the last turn. Only the loop of the turns may read it, and only their names.</summary>
    public WatchedDevice[] Ticked => turns.Ticked;

    /// <inheritdoc cref="DeviceTurns.TakeSawAlarm"/>
    public bool TakeSawAlarm()
    {
        lock (gate)
        {
            return turns.TakeSawAlarm();
        }
    }

    /// <summary>The present state of a device; null for an unknown device.</summary>
    public DeviceSnapshot? Glance(string device)
    {
        lock (gate)
        {
            return devices.Peek(device) is { } one ? DeviceSnapshot.Take(one) : null;
        }
    }
}
