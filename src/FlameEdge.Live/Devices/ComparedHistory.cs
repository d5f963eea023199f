using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Adds the difference between measured and expected values to windows of the history. Thread-safe.</summary>
/// <remarks>Without a model that predicts values, the windows stay unchanged.</remarks>
/// <param name="gate">Guards the model and the devices.</param>
/// <param name="clock">Returns the time on the devices' clock and the date.</param>
internal sealed class ComparedHistory(Lock gate, ModelInUse model, WatchedDevices devices, Func<(TimeSpan Now, DateTimeOffset Utc)> clock)
{
    /// <summary>The age of the oldest window that affects the model's present prediction.</summary>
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
    /// <param name="rows">The windows, oldest first, preceded by those within <see cref="Reach"/>.</param>
    public IReadOnlyList<HistoryRow> Of(IReadOnlyList<HistoryRow> rows)
    {
        lock (gate)
        {
            return model.Numbers?.Compare(rows) ?? rows;
        }
    }

    /// <summary>Compares a device's whole history. If the model needs older values, later windows are compared with this history.</summary>
    public IReadOnlyList<HistoryRow> Recall(string level, IReadOnlyList<HistoryRow> rows)
    {
        lock (gate)
        {
            var (now, utc) = clock();
            return devices.At(level)?.Windows.Numbers.Recall(rows, now, utc) ?? rows;
        }
    }
}
