using FlameEdge.Channels;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Checks readings against fixed limits and states, and holds a receipt until its fault is stored. Thread-safe.</summary>
/// <param name="gate">Guards the devices.</param>
internal sealed class RuleIntake(
    Lock gate,
    MonitorRules terms,
    MonitorClock clock,
    WatchedDevices devices,
    BlindSpots blind,
    DeviceTurns deviceTurns,
    MonitorTurns turns
)
{
    /// <inheritdoc cref="IWindowObserver.TryBegin"/>
    public bool TryBegin(TopicMessage message)
    {
        lock (gate)
        {
            if (message.IsBacklog)
            {
                turns.Backlog.Begin(clock.Now);
            }

            return message.Receipt is not { } receipt || !turns.Receipts.IsKnown(receipt);
        }
    }

    /// <inheritdoc cref="IWindowObserver.End"/>
    public void End(TopicMessage message)
    {
        lock (gate)
        {
            turns.Backlog.End();
            if (message.Receipt is { } receipt)
            {
                turns.Receipts.Add(receipt);
            }
        }
    }

    /// <inheritdoc cref="IWindowObserver.NoteState"/>
    public void NoteState(string device, int state, string text, bool isNews)
    {
        lock (gate)
        {
            var isValue = isNews && !StateText.IsMissing(text);
            var sender = devices.Named(device) ?? (isValue ? blind.Admit(device, clock.Now, clock.Utc) : null);
            if (isValue)
            {
                sender?.NoteState(clock.Now);
            }

            // A new fault must not replace one that the journal does not have yet, or hide its end.
            for (var step = 0; step < 2 && sender?.States.WouldHide(terms.States[state], text) == true; step++)
            {
                deviceTurns.TickAtOnce(sender, clock.Now, clock.Utc);
            }

            if (sender?.States.Take(terms.States[state], text, isNews) != true)
            {
                return;
            }

            sender.Record.Follow(sender.States.Values, clock.Utc);

            // A fault during a pause changes no alarm, and the device may not send it again.
            if (sender.States.Faults.IsChanged)
            {
                NoteFault(sender);
            }

            deviceTurns.Note(sender);
        }

        turns.Hurry();
    }

    /// <inheritdoc cref="IWindowObserver.BreaksLimit"/>
    public bool BreaksLimit(string device, int field, double value)
    {
        lock (gate)
        {
            return devices.Named(device)?.Limits.IsBrokenBy(field, value) == true;
        }
    }

    /// <inheritdoc cref="IWindowObserver.NoteSamples"/>
    public void NoteSamples(string device, int field, ReadOnlySpan<double> samples)
    {
        if (!devices.HasLimits)
        {
            return;
        }

        lock (gate)
        {
            var sender = devices.Named(device);
            sender?.Limits.Take(field, samples, clock.Now, turns.Backlog.IsReading);
            if (sender is not { Limits.Faults.IsChanged: true })
            {
                return;
            }

            NoteFault(sender);
            deviceTurns.Note(sender);
        }

        turns.Hurry();
    }

    /// <summary>Checks the limits of a whole window. The caller holds the lock.</summary>
    public void CheckLimits(WatchedDevice device, float[] window)
    {
        if (device.Limits.TakeWindow(window, clock.Now, turns.Backlog.IsReading))
        {
            NoteFault(device);
        }
    }

    private void NoteFault(WatchedDevice device)
    {
        devices.Note(device);
        turns.Receipts.NoteChange();
        turns.Backlog.NoteChange(clock.Now);
    }
}
