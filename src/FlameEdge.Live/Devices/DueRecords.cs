using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Collects what the devices add to the history, also from those that sleep. Not thread-safe.</summary>
internal sealed class DueRecords
{
    // The devices whose rows wait for the end of the minute.
    private readonly HashSet<WatchedDevice> _waiting = [];
    private readonly List<(string, HistoryRow)> _rows = [];
    private long _minute;

    /// <summary>Removes and returns the changes of these devices' states.</summary>
    public static IReadOnlyList<(string, LiveStateChange)> TakeChanges(WatchedDevice[] due, DateTimeOffset utc)
    {
        List<(string, LiveStateChange)>? changes = null;
        foreach (var device in due)
        {
            if (device.Place is not null)
            {
                device.Record.Follow(device.States.Values, utc);
                if (device.Record.TakeChanges() is [_, ..] changed)
                {
                    AddTo(changes ??= [], device, changed);
                }
            }
        }

        return (IReadOnlyList<(string, LiveStateChange)>?)changes ?? [];
    }

    /// <summary>Looks at a device before it sleeps.</summary>
    public void Note(WatchedDevice device)
    {
        if (device.Record.HasRows)
        {
            _waiting.Add(device);
        }
    }

    /// <summary>Removes and returns the rows that are due. One turn takes all those of a minute, so that they share one write.</summary>
    /// <param name="due">The devices of the turn.</param>
    public (string, HistoryRow)[] TakeRows(WatchedDevice[] due, DateTimeOffset utc, bool isLast)
    {
        if (MinuteChoice.MinuteOf(utc) is var minute && minute != _minute)
        {
            _minute = minute;
            foreach (var device in _waiting)
            {
                if (device.Place is not null)
                {
                    AddTo(_rows, device, device.Record.TakeRows(utc, isLast));
                }

                if (device.Place is null || !device.Record.HasRows)
                {
                    _waiting.Remove(device);
                }
            }
        }

        foreach (var device in due)
        {
            AddTo(_rows, device, device.Record.TakeRows(utc, isLast));
        }

        var rows = _rows.ToArray();
        _rows.Clear();
        return rows;
    }

    private static void AddTo<T>(List<(string, T)> all, WatchedDevice device, IReadOnlyList<T> items)
    {
        for (var at = 0; at < items.Count; at++)
        {
            all.Add((device.Level, items[at]));
        }
    }
}
