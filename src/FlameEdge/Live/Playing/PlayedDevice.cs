using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Playing;

/// <summary>Follows one device of a replay, and collects its alarms.</summary>
/// <param name="place">Its place among the recording's devices.</param>
/// <param name="name">Its name.</param>
/// <param name="takeWindow">Receives each window, once the next one has come.</param>
internal sealed class PlayedDevice(int place, string name, Action<PlayedWindow> takeWindow)
{
    private readonly List<PlayedAlarm> _ended = [];
    private LiveAlarm? _alarm;
    private PlayedWindow? _window;

    /// <summary>Its name.</summary>
    public string Name => name;

    /// <summary>The time of its last row so far.</summary>
    public DateTimeOffset LastRow { get; set; }

    /// <summary>Its windows that no turn has seen yet.</summary>
    public int NewWindows { get; set; }

    /// <summary>True once one of its windows has had a score: the monitor has learned a limit for alarms.</summary>
    public bool HasLimit { get; private set; }

    /// <summary>Takes what the device shows after a turn. One that the monitor does not know shows nothing.</summary>
    public void Look(DeviceGlance glance, DateTimeOffset now)
    {
        for (; NewWindows > 0; NewWindows--)
        {
            PassWindow();
            HasLimit |= glance.Unusual is not null;
            _window = new(place, now, glance.Unusual, glance.Alarm?.Kind == PlayedAlarm.Unusual, null);
        }

        // A changed text of silence is the same alarm.
        if (glance.Alarm?.Time == _alarm?.Time && glance.Alarm?.Kind == _alarm?.Kind)
        {
            return;
        }

        if (_alarm is not null)
        {
            _ended.Add(new(name, _alarm, now));
        }

        _alarm = glance.Alarm;
        if (_alarm?.Kind == PlayedAlarm.Unusual && _window is { } window)
        {
            _window = window with { IsInAlarm = true, Posted = window.Posted ?? now };
        }
    }

    /// <summary>Passes on the last window, and returns all alarms. The end of its rows is no silence.</summary>
    public IEnumerable<PlayedAlarm> End()
    {
        PassWindow();
        var all = _alarm is null ? _ended : _ended.Append(new(name, _alarm, DateTimeOffset.MaxValue));
        return all.Where(alarm => alarm.IsUnusual || alarm.From <= LastRow)
            .Select(alarm => alarm.To <= LastRow ? alarm : alarm with { To = alarm.From > LastRow ? alarm.From : LastRow, IsOpen = true });
    }

    private void PassWindow()
    {
        if (_window is { } window)
        {
            takeWindow(window);
        }

        _window = null;
    }
}
