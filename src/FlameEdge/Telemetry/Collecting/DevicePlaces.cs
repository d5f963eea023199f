namespace FlameEdge.Telemetry.Collecting;

/// <summary>The devices of a dataset, of which there are at most 256. Times are seconds on the clock of arrivals.</summary>
/// <param name="create">Makes a device of its name.</param>
/// <param name="removed">Takes a device that has lost its place.</param>
internal sealed class DevicePlaces(Func<string, TelemetryDevice> create, Action<TelemetryDevice> removed)
{
    /// <summary>Devices of one dataset; further ones are dropped.</summary>
    public const int Most = 256;

    /// <summary>Longer than the pause of a sensor that reports once a day.</summary>
    public const double GoneAfter = 25 * 3600;

    private readonly Dictionary<string, TelemetryDevice> _devices = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> _refused = new(StringComparer.Ordinal);

    /// <summary>The monitor, which decides when a device is forgotten; null for none.</summary>
    public IWindowObserver? Observer { get; set; }

    /// <summary>All devices that have a place.</summary>
    public IReadOnlyCollection<TelemetryDevice> All => _devices.Values;

    /// <summary>True if any device has had the fields, also before a restart.</summary>
    public bool HasAny => _devices.Count > 0 || Observer?.KnowsAny == true;

    /// <summary>True while a device that was refused has not got a place, and has not been silent for long.</summary>
    public bool HasRefused => _refused.Count > 0;

    /// <summary>True for a device that has had the fields, also before a restart.</summary>
    public bool Knows(string name) => _devices.ContainsKey(name) || Observer?.Knows(name) == true;

    /// <summary>The devices that a topic with this name is about: the device of that name, and those that messages name under it.</summary>
    public IEnumerable<TelemetryDevice> Under(string name) =>
        _devices.Values.Where(device => device.Name == name || device.TopicName == name);

    /// <summary>The device of this name, known or new; null if there is no place for it.</summary>
    public TelemetryDevice? Admit(string name, double now)
    {
        if (!_devices.TryGetValue(name, out var device))
        {
            if (_devices.Count >= Most && !TryFreePlace(now))
            {
                Refuse(name, now);
                return null;
            }

            _devices[name] = device = create(name);
            _refused.Remove(name);
        }

        device.HeardAt = now;
        return device;
    }

    /// <summary>Gives a device from before the agent's start its place again.</summary>
    public void Restore(TelemetryDevice device) => _devices[device.Name] = device;

    /// <summary>Notes a device that has no place here, or none in the monitor.</summary>
    public void Refuse(string name, double now)
    {
        if (_devices.Remove(name, out var device))
        {
            removed(device);
        }

        if (_refused.Count < Most || _refused.ContainsKey(name))
        {
            _refused[name] = now;
        }
    }

    /// <summary>Forgets refused devices that have long been silent.</summary>
    public void Expire(double now)
    {
        foreach (var name in _refused.Where(refused => now - refused.Value > GoneAfter).Select(static refused => refused.Key).ToList())
        {
            _refused.Remove(name);
        }
    }

    private bool TryFreePlace(double now)
    {
        var gone = _devices.Values.FirstOrDefault(one => Observer is null ? now - one.HeardAt > GoneAfter : !Observer.Knows(one.Name));
        if (gone is not null)
        {
            _devices.Remove(gone.Name);
            removed(gone);
        }

        return gone is not null;
    }
}
