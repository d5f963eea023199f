using System.Text;
using FlameEdge.Channels;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Live.Devices;

/// <summary>The devices of a dataset, and which of them have changed since they were written. Not thread-safe.</summary>
/// <param name="posts">Announces new devices, and deletes the retained messages of forgotten ones.</param>
/// <param name="recent">The devices' recent windows.</param>
internal sealed class WatchedDevices(MonitorRules terms, DevicePosts posts, RecentWindows recent, DatasetJournal journal)
{
    private readonly Dictionary<string, WatchedDevice> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, WatchedDevice> _byLevel = new(StringComparer.Ordinal);
    private readonly HashSet<string> _unsaved = new(StringComparer.Ordinal);
    private readonly HashSet<string> _forgotten = new(StringComparer.Ordinal);
    private readonly HashSet<string> _known = new(StringComparer.Ordinal);
    private readonly List<string> _new = [];
    private readonly FreedDevices _freed = new(terms, posts, journal);
    private readonly Successors _successors = new();
    private readonly PeerMeans? _peers = terms.Detector.HasPeers ? new(terms.Values) : null;

    /// <summary>True once any device has had a fixed limit. It may be read without the monitor's lock.</summary>
    public bool HasLimits { get; set; }

    /// <summary>The journal entries that belong to the changes.</summary>
    public DatasetJournal Journal => journal;

    /// <summary>Which devices a turn must take.</summary>
    public DeviceQueue Queue { get; } = new(terms.IsReplayed || terms.Filter == ProgramKeys.Topic);

    /// <summary>The number of fields and states that any device has had.</summary>
    public int KnownCount => _known.Count;

    /// <summary>All devices. They may sleep, so the caller must not change them.</summary>
    public IReadOnlyCollection<WatchedDevice> All => _byName.Values;

    /// <summary>True if the dataset has devices, even if a filter has excluded them all.</summary>
    public bool KnowsAny => _byName.Count + _freed.Count > 0;

    /// <summary>True if the monitor has reached its limit of devices.</summary>
    public bool IsFull => _byName.Count >= terms.MaxDevices;

    /// <summary>The device of this level, which wakes; null for none.</summary>
    public WatchedDevice? At(string level) => Woken(_byLevel.GetValueOrDefault(level));

    /// <summary>The device of this name, which wakes; null for none.</summary>
    public WatchedDevice? Named(string name) => Woken(Peek(name));

    /// <summary>The device of this name, in whichever Unicode form; null for none. It may sleep, so the caller must not change it.</summary>
    public WatchedDevice? Peek(string name) =>
        _byName.GetValueOrDefault(name) ?? (Ascii.IsValid(name) ? null : _byName.GetValueOrDefault(ComposedText.Of(name)));

    /// <summary>Wakes all devices, and returns them.</summary>
    public IReadOnlyCollection<WatchedDevice> WakeAll()
    {
        foreach (var device in _byName.Values)
        {
            Queue.Wake(device);
        }

        return All;
    }

    /// <summary>The level that a new device of this name gets: the usual one, or a longer one if another device has that.</summary>
    public string FreeLevel(string name) =>
        _freed.LevelOf(name) ?? DeviceName.LevelsOf(name).First(level => !_byLevel.ContainsKey(level) && !_freed.Has(level));

    /// <summary>The devices that a topic level refers to. <c>all</c> refers to every device.</summary>
    public List<WatchedDevice> MeantBy(string level) =>
        level == LiveTopic.All && terms.HasDevices ? [.. WakeAll()]
        : At(level) is { } device ? [device]
        : [];

    /// <summary>The error message for an unknown device.</summary>
    public string Unknown(string level) =>
        $"'{terms.Dataset}' has no device '{level}'"
        + (
            NearestName.Of(level, _byName.Values.Select(static device => device.Level)) is { } near
                ? $"; did you mean '{near}'?"
                : string.Empty
        );

    /// <summary>Restores the devices of an earlier run.</summary>
    public void Restore(IEnumerable<DeviceMemory> memories, TimeSpan now, DateTimeOffset utc)
    {
        // Older agents treated two Unicode forms of one name as two devices. The device that has sent last is kept.
        var ordered = memories.OrderBy(static memory => memory.SilentSeconds).ThenByDescending(static memory => memory.WatchedSeconds);
        foreach (var memory in ordered)
        {
            var name = ComposedText.Of(memory.Name);
            if (_byName.ContainsKey(name))
            {
                TakeDown(memory.Level);
            }
            else if (!_freed.TryAdd(memory) && !IsFull)
            {
                var level = _byLevel.ContainsKey(memory.Level) ? FreeLevel(name) : memory.Level;
                var device = Add(
                    new(name, level, terms, journal, now, utc, memory.IsPosted ? memory : memory.WithoutPresent())
                    {
                        Peers = _peers,
                        Known = _known,
                    }
                );
                _successors.Add(device, now);
                posts.Restore(device, memory.IsAnnounced);
                if (memory.Paused is { } until && !device.IsPaused)
                {
                    device.Journal.EndPause(until);
                    Note(device);
                }

                if (level != memory.Level)
                {
                    Note(device);
                }
            }
        }

        if (terms.HasDevices && KnowsAny)
        {
            posts.ClearShared();
        }
    }

    /// <summary>Gets or adds the device of this name; null if the dataset is full.</summary>
    public WatchedDevice? GetOrAdd(string name, TimeSpan now, DateTimeOffset utc)
    {
        var device = Named(name) ?? Identify(name, now, utc);
        if (device is null && !IsFull)
        {
            var composed = ComposedText.Of(name);
            var level = FreeLevel(composed);
            var memory = _freed.Take(composed);
            device = Add(new(composed, level, terms, journal, now, utc, memory) { Peers = _peers, Known = _known });
            _new.AddRange(memory is null ? [level] : []);
            _successors.Add(device, now);
            Note(device);
            posts.Announce(device);
        }

        return device;
    }

    /// <summary>Removes a device and its retained messages.</summary>
    /// <param name="why">The reason, for the journal.</param>
    public void Forget(WatchedDevice device, string why)
    {
        device.Journal.Remove(device.Causes.Causes, why, device.Causes.Incident);
        _byName.Remove(device.Name);
        _byLevel.Remove(device.Level);
        _successors.Remove(device);
        Queue.Remove(device);
        TakeDown(device.Level);
    }

    /// <inheritdoc cref="Successors.Of"/>
    public WatchedDevice? SuccessorOf(WatchedDevice silent, TimeSpan now) => _successors.Of(silent, now);

    /// <summary>Lets a new device continue an old one.</summary>
    /// <remarks>It takes over the old topic level, under which the history, the journal and Home Assistant's entities stay.</remarks>
    public void HandOver(WatchedDevice old, WatchedDevice successor, TimeSpan now, DateTimeOffset utc)
    {
        var memory = old.Checkpoint.Save(now, utc, isLast: true);
        memory = memory with
        {
            GivenName = memory.GivenName ?? memory.DescribedName ?? old.Shown,
            Predecessor = terms.Described.Of(old.Name)?.When is null ? memory.Predecessor : old.Name,
            GivenPlace = old.Captions.Place,
            GivenFields = DatasetCaptions.Join(memory.GivenFields, DatasetCaptions.FieldsOf(terms.Described.Of(old.Name)?.Shown)),
        };
        Forget(successor, $"it continues {old.Shown}");
        var device = Replace(old, successor.Name, memory, now, utc);
        device.Succeed(now);
        device.Journal.Note(new($"it now sends as {WatchedDevice.ShownOf(successor.Name, terms.Dataset)}", utc));
        Note(device);
        posts.Announce(device);
    }

    /// <summary>Marks a device's windows in memory as unusual or usual for a period.</summary>
    public void Mark(WatchedDevice device, DateTimeOffset from, DateTimeOffset to, bool isUnusual)
    {
        device.Record.Mark(from, to, isUnusual);
        recent.Mark(device.Level, from, to, isUnusual);
    }

    /// <summary>The levels of the devices that have appeared for the first time since the last call.</summary>
    public string[] TakeNew()
    {
        var levels = _new.ToArray();
        _new.Clear();
        return levels;
    }

    /// <summary>Marks a device as changed, so that its state is stored.</summary>
    public void Note(WatchedDevice device)
    {
        Queue.Wake(device);
        _unsaved.Add(device.Name);
    }

    /// <summary>Returns the state to store for changed devices, or for all. The state of a forgotten device is null.</summary>
    public IReadOnlyList<(string Level, DeviceMemory? Memory)> TakeMemories(bool isAll, bool isLast, TimeSpan now, DateTimeOffset utc) =>
        isAll || _unsaved.Count + _forgotten.Count + _freed.Count > 0 ? Save(isAll, isLast, now, utc) : [];

    private (string Level, DeviceMemory? Memory)[] Save(bool isAll, bool isLast, TimeSpan now, DateTimeOffset utc)
    {
        (string, DeviceMemory?)[] memories =
        [
            .. _freed.TakeUnsaved(),
            .. _forgotten.Select(static level => (level, (DeviceMemory?)null)),
            .. (isAll ? _byName.Values : _unsaved.Select(Peek).OfType<WatchedDevice>()).Select(device =>
                (device.Level, (DeviceMemory?)device.Checkpoint.Save(now, utc, isLast))
            ),
        ];
        _unsaved.Clear();
        _forgotten.Clear();
        return memories;
    }

    private WatchedDevice Add(WatchedDevice device)
    {
        _byName[device.Name] = device;
        _byLevel[device.Level] = device;
        Queue.Add(device);
        HasLimits |= device.Limits.Texts is not null;
        return device;
    }

    // A device whose stored name was damaged gets it back with its next value.
    // Its longer level wins, because it has that only if the usual one belongs to another device.
    private WatchedDevice? Identify(string name, TimeSpan now, DateTimeOffset utc)
    {
        var composed = ComposedText.Of(name);
        var standIns = DeviceName.LevelsOf(composed).Take(2).Select(level => Peek(DeviceName.StandInFor(level)));
        if (standIns.LastOrDefault(static one => one is not null) is not { } standIn)
        {
            return null;
        }

        var device = Replace(standIn, composed, standIn.Checkpoint.Save(now, utc, isLast: true), now, utc);
        Note(device);
        posts.Announce(device);
        return device;
    }

    private WatchedDevice Replace(WatchedDevice old, string name, DeviceMemory memory, TimeSpan now, DateTimeOffset utc)
    {
        _byName.Remove(old.Name);
        _successors.Remove(old);
        Queue.Remove(old);
        return Add(new(name, old.Level, terms, journal, now, utc, memory) { Peers = _peers, Known = _known });
    }

    private WatchedDevice? Woken(WatchedDevice? device)
    {
        if (device is not null)
        {
            Queue.Wake(device);
        }

        return device;
    }

    private void TakeDown(string level)
    {
        _forgotten.Add(level);
        posts.Forget(level, LiveAlarmEnd.Unwatched);
        recent.Forget(level);
        _peers?.Forget(level);
    }
}
