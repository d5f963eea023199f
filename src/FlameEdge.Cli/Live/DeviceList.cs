using FlameEdge.Channels;
using FlameEdge.Client.Devices;

namespace FlameEdge.Cli.Live;

/// <summary>The list of devices on the screen, with alarms first. The selection follows its device when the order changes.</summary>
internal sealed class DeviceList
{
    private readonly Dictionary<DeviceId, DeviceReading> _devices = [];
    private List<DeviceReading> _order = [];
    private int _first;
    private int _shownCount = 1;
    private bool _hasMoved;

    /// <summary>All devices, those that need attention first.</summary>
    public IReadOnlyList<DeviceReading> All => _order;

    /// <summary>The device that keys act on; null if there is none.</summary>
    public DeviceReading? Selected { get; private set; }

    /// <summary>True if the selected device was visible when the list was last shown.</summary>
    public bool IsSelectedShown => SelectedIndex is var index && index >= _first && index < _first + _shownCount;

    private int SelectedIndex => Selected is { } device ? _order.FindIndex(other => other.Id == device.Id) : -1;

    /// <summary>Devices in the order in which people should look at them.</summary>
    public static IEnumerable<DeviceReading> Sorted(IEnumerable<DeviceReading> devices) =>
        devices
            .OrderBy(static device => device.Condition != DeviceCondition.Alarm)
            .ThenBy(static device => device.Alarm?.Value.Severity == "warning")
            .ThenBy(static device => device.Question is null)
            .ThenBy(static device => device.Condition)
            .ThenBy(static device => device.Id.Agent.Value, StringComparer.Ordinal)
            .ThenBy(static device => device.Id.Dataset, StringComparer.Ordinal)
            .ThenBy(static device => device.Id.Device, StringComparer.Ordinal);

    /// <summary>Applies the latest states of the given devices.</summary>
    public void Update(IEnumerable<DeviceReading> changed)
    {
        var at = SelectedIndex;
        foreach (var device in changed)
        {
            if (device.Condition == DeviceCondition.Gone)
            {
                _devices.Remove(device.Id);
            }
            else
            {
                _devices[device.Id] = device;
            }
        }

        _order = [.. Sorted(_devices.Values)];
        if (!_hasMoved && Selected is null or { Id.Device: LiveTopic.All })
        {
            // Prefer a single device, so that the user does not answer for all devices by accident.
            Selected = _order.Find(static device => device.Id.Device != LiveTopic.All) ?? _order.FirstOrDefault();
            return;
        }

        Selected =
            Selected is { } selected && _devices.TryGetValue(selected.Id, out var same)
                ? same
                : _order.ElementAtOrDefault(Math.Clamp(at, 0, Math.Max(0, _order.Count - 1)));
    }

    /// <summary>Moves the selection down by the given number of lines, and scrolls to it.</summary>
    public void Move(int lines)
    {
        _hasMoved = true;
        if (_order.Count > 0)
        {
            var index = (int)Math.Clamp((long)SelectedIndex + lines, 0, _order.Count - 1);
            Selected = _order[index];
            _first = Math.Clamp(_first, index - _shownCount + 1, index);
        }
    }

    /// <summary>The devices that fit into the given lines. Only keys scroll the list, so that new alarms appear at the top.</summary>
    public IReadOnlyList<DeviceReading> Show(int lines)
    {
        _shownCount = Math.Max(1, lines);
        _first = Math.Clamp(_first, 0, Math.Max(0, _order.Count - _shownCount));
        return _order.GetRange(_first, Math.Min(_shownCount, _order.Count - _first));
    }
}
