using FlameEdge.Parameters;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>
/// The devices of a site, with their usual windows. Scales and limits are calculated when they are needed. Not thread-safe.
/// </summary>
/// <param name="rows">The site's labelled rows.</param>
/// <param name="classes">Its specialists.</param>
internal sealed class RelativeDevices(RelativeRows rows, IReadOnlyList<RelativeClass> classes)
{
    private readonly SortedDictionary<string, Device> _devices = new(StringComparer.Ordinal);

    /// <summary>The names of the devices, as topic levels.</summary>
    public IEnumerable<string> Names => _devices.Keys;

    /// <summary>Adds a device; true if it is new.</summary>
    public bool Meet(string device) => _devices.TryAdd(device, new());

    /// <summary>Removes a device.</summary>
    public void Forget(string device) => _devices.Remove(device);

    /// <summary>Replaces a device's usual windows, which are ordered oldest first.</summary>
    public void SetUsual(string device, IReadOnlyList<UsualWindow> windows) => _devices[device] = new() { Windows = windows };

    /// <summary>Makes every device choose its usual windows again. Call it after the labelled rows have changed.</summary>
    public void ChooseAgain()
    {
        foreach (var device in _devices.Values)
        {
            device.IsChosen = false;
            device.Fitted = null;
        }
    }

    /// <summary>Makes every device calculate its limits again. Call it after the specialists have changed.</summary>
    public void FitAgain()
    {
        foreach (var device in _devices.Values)
        {
            device.Fitted = null;
        }
    }

    /// <summary>The device of a row. A stored row without one can only be placed at a site with a single device.</summary>
    public string? DeviceOf(DeviceRow row) => row.Device ?? (_devices.Count == 1 ? _devices.Keys.First() : null);

    /// <summary>A device's usual windows; null while it has too few.</summary>
    public UsualChoice? UsualOf(string? name)
    {
        if (name is null || !_devices.TryGetValue(name, out var device))
        {
            return null;
        }

        if (!device.IsChosen)
        {
            var faults = Enumerable.Range(1, classes.Count - 1).Select(label => RowsOf(label, name)).Where(static found => found.Count > 0);
            device.Usual = UsualChoice.Of(device.Windows, RowsOf(0, name), [.. faults]);
            device.IsChosen = true;
        }

        return device.Usual;
    }

    /// <summary>Returns the specialists fitted to a device, or null while it has too few usual windows.</summary>
    public FittedDevice? Fitted(string? name) =>
        name is not null && UsualOf(name) is { } usual ? _devices[name].Fitted ??= FittedDevice.Of(name, usual, classes) : null;

    /// <summary>A class's rows of one device.</summary>
    public IReadOnlyList<float[]> RowsOf(int label, string device) =>
        [.. rows.Of(label).Where(row => DeviceOf(row) == device).Select(static row => row.Values)];

    /// <summary>Up to 80 rows of a class, from devices that have usual windows.</summary>
    public IReadOnlyList<(string Device, float[] Values)> Usable(int label)
    {
        // The query keeps only devices with usual windows, so the device is not null.
        var usable = from row in rows.Of(label) let device = DeviceOf(row) where UsualOf(device) is not null select (device!, row.Values);
        return Quantiles.Thinned([.. usable], RelativeRows.MaxRows);
    }

    private sealed class Device
    {
        public IReadOnlyList<UsualWindow> Windows { get; init; } = [];

        public bool IsChosen { get; set; }

        public UsualChoice? Usual { get; set; }

        public FittedDevice? Fitted { get; set; }
    }
}
