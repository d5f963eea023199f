using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Adds to windows of the history how much measured values differ from what a model expects. Without such a model they stay as they are. Thread-safe.</summary>
/// <param name="gate">Guards the model and the devices.</param>
/// <param name="model">The model.</param>
/// <param name="devices">The devices.</param>
/// <param name="clock">Now, on the clock of the devices and as a date.</param>
internal sealed class ComparedHistory(Lock gate, ModelInUse model, WatchedDevices devices, Func<(TimeSpan Now, DateTimeOffset Utc)> clock)
{
    /// <summary>How far back windows matter to what the model expects now.</summary>
    public TimeSpan Reach
    {
        get
        {
            lock (gate)
            {
                return model.Numbers?.Model is { } numbers ? WindowComparison.ReachOf(numbers) : TimeSpan.Zero;
            }
        }
    }

    /// <summary>Compares windows of one device.</summary>
    /// <param name="rows">The oldest first, with those of <see cref="Reach"/> before.</param>
    public IReadOnlyList<HistoryRow> Of(IReadOnlyList<HistoryRow> rows)
    {
        lock (gate)
        {
            return model.Numbers?.Compare(rows) ?? rows;
        }
    }

    /// <summary>Compares all that is known of a device. What comes next is compared with it where a model needs older values.</summary>
    public IReadOnlyList<HistoryRow> Recall(string level, IReadOnlyList<HistoryRow> rows)
    {
        lock (gate)
        {
            var (now, utc) = clock();
            return devices.At(level)?.Recall(rows, now, utc) ?? rows;
        }
    }
}
