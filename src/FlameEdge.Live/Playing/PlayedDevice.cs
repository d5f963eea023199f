using FlameEdge.Live.Devices;

namespace FlameEdge.Live.Playing;

/// <summary>Follows one device of a replay, and collects its alarms.</summary>
/// <param name="place">The device's index among the recording's devices.</param>
/// <param name="takeWindow">Receives each window, once the next one has come.</param>
internal sealed class PlayedDevice(int place, string name, Action<PlayedWindow> takeWindow)
{
    private readonly List<PlayedAlarm> _ended = [];
    private readonly List<LiveAlarm> _open = [];
    private PlayedWindow? _window;

    public string Name => name;

    /// <summary>The time of its last row so far.</summary>
    public DateTimeOffset LastRow { get; set; }

    /// <summary>The number of the device's windows since the last turn.</summary>
    public int NewWindows { get; set; }

    /// <summary>True once one of its windows has had a score: the monitor has learned a limit for alarms.</summary>
    public bool HasLimit { get; private set; }

    /// <summary>True if its last window had a score. The monitor forgets a device after a long gap.</summary>
    public bool StillHasLimit { get; private set; }

    /// <summary>Records the device's state after a turn. The state is empty if the monitor does not know the device.</summary>
    public void Update(DeviceSnapshot glance, DateTimeOffset now)
    {
        for (; NewWindows > 0; NewWindows--)
        {
            PassWindow();
            StillHasLimit = glance.Unusual is not null;
            HasLimit |= StillHasLimit;
            _window = new(place, now, glance.Unusual, Array.Exists(glance.Causes, static cause => cause.Is(CauseKind.Behaviour)), null);
        }

        if (_open.Count + glance.Causes.Length > 0)
        {
            Follow(glance, now);
        }
    }

    /// <summary>
    /// Passes on the last window, and returns all alarms. The time after the device's last row does not count as silence.
    /// </summary>
    public IEnumerable<PlayedAlarm> End()
    {
        PassWindow();
        var all = _ended.Concat(_open.Select(cause => new PlayedAlarm(name, cause, DateTimeOffset.MaxValue)));
        return all.Where(alarm => alarm.IsUnusual || alarm.From <= LastRow)
            .Select(alarm => alarm.To <= LastRow ? alarm : alarm with { To = alarm.From > LastRow ? alarm.From : LastRow, IsOpen = true });
    }

    private static bool IsSamePost(LiveAlarm? one, LiveAlarm? other) =>
        (one?.Time, one?.Renewed, one?.Kind) == (other?.Time, other?.Renewed, other?.Kind);

    // A cause whose text has changed is still the same one.
    private void Follow(DeviceSnapshot glance, DateTimeOffset now)
    {
        foreach (var cause in _open.FindAll(open => !Array.Exists(glance.Causes, one => IsSamePost(one, open))))
        {
            _open.Remove(cause);
            _ended.Add(new(name, cause, now) { End = glance.Ended.FirstOrDefault(ended => ended.Cause.Kind == cause.Kind)?.Why });
        }

        foreach (var cause in Array.FindAll(glance.Causes, one => !_open.Exists(open => IsSamePost(one, open))))
        {
            _open.Add(cause);
            if (cause.Is(CauseKind.Behaviour) && _window is { } window)
            {
                // An alarm that goes on after a silence is still the same one.
                var last = _ended.FindLastIndex(static ended => ended.IsUnusual);
                var goesOn = last >= 0 && IsSamePost(_ended[last].Alarm, cause);
                if (goesOn)
                {
                    _ended.RemoveAt(last);
                }

                _window = window with { IsInAlarm = true, Posted = window.Posted ?? (goesOn ? null : now) };
            }
        }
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
