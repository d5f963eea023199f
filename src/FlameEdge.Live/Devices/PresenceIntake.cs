using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Receives the signs of life of a dataset's devices, and knows which devices there are. Thread-safe.</summary>
/// <param name="gate">Guards the devices.</param>
internal sealed class PresenceIntake(
    Lock gate,
    MonitorClock clock,
    WatchedDevices devices,
    BlindSpots blind,
    DeviceTurns deviceTurns,
    MonitorTurns turns
)
{
    /// <inheritdoc cref="IWindowObserver.KnowsAny"/>
    public bool KnowsAny
    {
        get
        {
            lock (gate)
            {
                return devices.KnowsAny;
            }
        }
    }

    /// <inheritdoc cref="IWindowObserver.Impair"/>
    public void Impair(string? why)
    {
        lock (gate)
        {
            blind.Impair(why);
        }

        turns.HurryAll();
    }

    /// <inheritdoc cref="IWindowObserver.NoteMessage"/>
    public void NoteMessage(string device, FieldSigns fields)
    {
        lock (gate)
        {
            // A sender that has never sent a value is another kind of device, such as a lamp among thermometers.
            var now = clock.Now;
            var sender = devices.Named(device) ?? (fields.Valued == 0 ? null : blind.Admit(device, now, clock.Utc));
            var wasBlind = sender?.IsBlind == true;
            sender?.NoteMessage(fields, now);
            if (!wasBlind || sender is not { IsBlind: false })
            {
                return;
            }

            deviceTurns.Note(sender);
        }

        turns.Hurry();
    }

    /// <inheritdoc cref="IWindowObserver.Preview"/>
    public bool Preview(string device, int field, double value)
    {
        lock (gate)
        {
            return devices.Named(device)?.Status.Preview(field, value, clock.Now) ?? true;
        }
    }

    /// <inheritdoc cref="IWindowObserver.NoteAvailability"/>
    public void NoteAvailability(string device, Availability state)
    {
        lock (gate)
        {
            var sender = devices.Named(device);
            sender?.Silence.NoteAvailability(state, clock.Now);
            if (sender is null || state is Availability.Online or Availability.Reachable)
            {
                return;
            }

            deviceTurns.Note(sender);
        }

        turns.Hurry();
    }

    /// <inheritdoc cref="IWindowObserver.Knows"/>
    public bool Knows(string device)
    {
        lock (gate)
        {
            return devices.Named(device) is not null;
        }
    }

    /// <inheritdoc cref="IWindowObserver.LevelOf"/>
    public string LevelOf(string device)
    {
        lock (gate)
        {
            return devices.Named(device)?.Level ?? devices.FreeLevel(device);
        }
    }
}
