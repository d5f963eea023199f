namespace FlameEdge.Telemetry.Collecting;

/// <summary>The devices of a dataset. Times are seconds on the clock of arrivals.</summary>
/// <param name="most">The maximum number of devices. Further devices are dropped.</param>
/// <param name="create">Creates a device from its name.</param>
/// <param name="removed">Called when a device loses its place.</param>
internal sealed class DevicePlaces(int most, Func<string, TelemetryDevice> create, Action<TelemetryDevice> removed)
{
    /// <summary>
    /// The seconds of silence after which a device counts as gone. This is longer than the pause of a sensor that reports once a day.
    /// </summary>
    public const double GoneAfter = 25 * 3600;

    // A message from a device without a place checks at most this many places. The next such message continues the search.
    private const int MaxChecked = 256;

    private readonly Dictionary<string, TelemetryDevice> _devices = new(StringComparer.Ordinal);
    private readonly Dictionary<string, double> _refused = new(StringComparer.Ordinal);
    private readonly Queue<string> _unchecked = new();

    // Only devices whose own name is not that of their topic.
    private readonly Dictionary<string, HashSet<TelemetryDevice>> _byTopic = new(StringComparer.Ordinal);

    /// <summary>The number of places.</summary>
    public int Capacity => most;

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

    /// <summary>
    /// The devices that belong to a name from a topic: the device of that name, and those that the topic's messages name.
    /// </summary>
    public IEnumerable<TelemetryDevice> Under(string name)
    {
        IEnumerable<TelemetryDevice> named = _byTopic.GetValueOrDefault(name) ?? [];
        return _devices.TryGetValue(name, out var own) ? named.Prepend(own) : named;
    }

    /// <summary>Notes the name that the topic of a device's message gives.</summary>
    public void NoteTopic(TelemetryDevice device, string topicName)
    {
        if (device.TopicName != topicName)
        {
            Unlist(device);
            device.TopicName = topicName;
            List(device);
        }
    }

    /// <summary>The device of this name, known or new; null if there is no place for it.</summary>
    public TelemetryDevice? Admit(string name, double now)
    {
        if (!_devices.TryGetValue(name, out var device))
        {
            if (_devices.Count >= most && !TryFreePlace(now))
            {
                Refuse(name, now);
                return null;
            }

            _devices[name] = device = create(name);
            _refused.Remove(name);
        }

        device.LastMessageAt = now;
        return device;
    }

    /// <summary>Restores a device from an earlier run of the agent, if a place is free.</summary>
    public void Restore(TelemetryDevice device)
    {
        if (_devices.Count < most && _devices.TryAdd(device.Name, device))
        {
            List(device);
        }
    }

    /// <summary>Records a device that was refused because the dataset or the monitor is full.</summary>
    public void Refuse(string name, double now)
    {
        if (_devices.TryGetValue(name, out var device))
        {
            Remove(device);
        }

        if (_refused.Count < DeviceLimit.Few || _refused.ContainsKey(name))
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
        for (var left = Math.Min(MaxChecked, _devices.Count); left > 0; left--)
        {
            if (
                _devices.TryGetValue(NextUnchecked(), out var device)
                && (Observer is null ? now - device.LastMessageAt > GoneAfter : !Observer.Knows(device.Name))
            )
            {
                Remove(device);
                return true;
            }
        }

        return false;
    }

    private string NextUnchecked()
    {
        if (_unchecked.Count == 0)
        {
            foreach (var name in _devices.Keys)
            {
                _unchecked.Enqueue(name);
            }
        }

        return _unchecked.Dequeue();
    }

    private void Remove(TelemetryDevice device)
    {
        _devices.Remove(device.Name);
        Unlist(device);
        removed(device);
    }

    private void List(TelemetryDevice device)
    {
        if (device.TopicName != device.Name)
        {
            (_byTopic.GetValueOrDefault(device.TopicName) ?? (_byTopic[device.TopicName] = [])).Add(device);
        }
    }

    private void Unlist(TelemetryDevice device)
    {
        if (_byTopic.TryGetValue(device.TopicName, out var others) && others.Remove(device) && others.Count == 0)
        {
            _byTopic.Remove(device.TopicName);
        }
    }
}
