namespace FlameEdge.Live.Devices;

/// <summary>Knows which devices a turn must take. All others sleep until their next deadline. Not thread-safe.</summary>
/// <remarks>A device that wakes without need costs only time. So whatever may change a device wakes it first.</remarks>
/// <param name="isPlayed">True if a replay or a backlog may ask for <see cref="UntilDue"/>.</param>
internal sealed class DeviceQueue(bool isPlayed)
{
    private static readonly Comparer<Place> s_byOrder = Comparer<Place>.Create(static (one, other) => one.Order.CompareTo(other.Order));

    private readonly List<Place> _awake = [];
    private readonly DeadlineHeap<WatchedDevice> _byTick = new();
    private readonly DeadlineHeap<WatchedDevice> _byDue = new();
    private readonly SortedSet<Place> _unfitted = new(s_byOrder);
    private long _count;

    /// <summary>The time of the last turn, on the monitor's clock and as a date.</summary>
    public (TimeSpan Now, DateTimeOffset Utc) LastTurn { get; set; }

    /// <summary>Adds a device, which is awake.</summary>
    public void Add(WatchedDevice device)
    {
        device.Place = new(device, _count++) { IsAwake = true };
        _awake.Add(device.Place);
    }

    /// <summary>Removes a device.</summary>
    public void Remove(WatchedDevice device)
    {
        if (device.Place is { } place)
        {
            _byTick.Remove(place.Tick);
            _byDue.Remove(place.Due);
            _unfitted.Remove(place);
            place.IsAwake = false;
            device.Place = null;
        }
    }

    /// <summary>Lets the next turn take a device. Call it before the device changes.</summary>
    public void Wake(WatchedDevice device)
    {
        if (device.Place is { IsAwake: false } place)
        {
            _byTick.Remove(place.Tick);
            _byDue.Remove(place.Due);
            place.IsAwake = true;
            if (!place.IsListed)
            {
                place.IsListed = true;
                _awake.Add(place);
            }

            device.CatchUp(LastTurn.Now, LastTurn.Utc);
        }

        device.Timers.Unsettle();
    }

    /// <summary>Lets a device sleep after its tick, unless the next turn must take it again.</summary>
    /// <param name="latest">It sleeps for this time at most.</param>
    public void Sleep(WatchedDevice device, TimeSpan now, DateTimeOffset utc, TimeSpan latest)
    {
        if (device.Place is not { IsAwake: true } place)
        {
            return;
        }

        if (device.Lessons.IsFitDue(now))
        {
            _unfitted.Add(place);
        }

        var untilTick = Soonest.Of(latest, device.UntilTick(now, utc));
        var untilDue = untilTick > TimeSpan.Zero ? device.Timers.UntilDue(now) : TimeSpan.Zero;
        if (untilDue > TimeSpan.Zero)
        {
            place.IsAwake = false;
            _byTick.Add(place.Tick, After(now, Soonest.Of(untilTick, untilDue)));
            if (isPlayed)
            {
                _byDue.Add(place.Due, After(now, untilDue));
            }
        }
    }

    /// <summary>The devices that are awake or have reached their deadline, in the order in which they were added.</summary>
    public WatchedDevice[] Due(TimeSpan now)
    {
        while (_byTick.First is { } first && first.At <= now)
        {
            Wake(first.Item);
        }

        _awake.RemoveAll(static place => !(place.IsListed = place.IsAwake));
        _awake.Sort(s_byOrder);
        WatchedDevice[] due = _awake.Count == 0 ? [] : new WatchedDevice[_awake.Count];
        for (var at = 0; at < due.Length; at++)
        {
            due[at] = _awake[at].Device;
        }

        return due;
    }

    /// <summary>The shortest <see cref="DeviceTimers.UntilDue"/> of all devices.</summary>
    public TimeSpan UntilDue(TimeSpan now)
    {
        var until = _byDue.First is { } first && first.At != TimeSpan.MaxValue ? first.At - now : TimeSpan.MaxValue;
        foreach (var place in _awake)
        {
            until = place.IsAwake ? Soonest.Of(until, place.Device.Timers.UntilDue(now)) : until;
        }

        return until;
    }

    /// <summary>The first device that was due to learn at its last tick, and still is; null for none.</summary>
    public WatchedDevice? Unfitted(TimeSpan now)
    {
        while (_unfitted.Count > 0 && _unfitted.Min is { } first)
        {
            if (first.Device.Lessons.IsFitDue(now))
            {
                return first.Device;
            }

            _unfitted.Remove(first);
        }

        return null;
    }

    private static TimeSpan After(TimeSpan now, TimeSpan wait) => wait < TimeSpan.MaxValue - now ? now + wait : TimeSpan.MaxValue;

    /// <summary>A device's place in the queue. Only the queue changes it.</summary>
    internal sealed class Place(WatchedDevice device, long order)
    {
        public WatchedDevice Device => device;

        public long Order => order;

        public bool IsAwake { get; set; }

        // A device that sleeps leaves the list of those awake only at the next turn.
        public bool IsListed { get; set; } = true;

        public DeadlineHeap<WatchedDevice>.Deadline Tick { get; } = new(device, order);

        public DeadlineHeap<WatchedDevice>.Deadline Due { get; } = new(device, order);
    }
}
