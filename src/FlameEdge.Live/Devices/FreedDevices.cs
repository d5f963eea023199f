using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Journal;

namespace FlameEdge.Live.Devices;

/// <summary>Keeps the state of devices that a filter has excluded, until they send again. Not thread-safe.</summary>
internal sealed class FreedDevices(MonitorRules terms, DevicePosts posts, DatasetJournal journal)
{
    private readonly Dictionary<string, DeviceMemory> _byName = new(StringComparer.Ordinal);
    private readonly HashSet<string> _levels = new(StringComparer.Ordinal);
    private readonly List<DeviceMemory> _unsaved = [];

    public int Count => _byName.Count;

    /// <summary>True if the stored state of a freed device has this topic level.</summary>
    public bool Has(string level) => _levels.Contains(level);

    /// <summary>The topic level of a freed device; null for any other name.</summary>
    public string? LevelOf(string name) => _byName.GetValueOrDefault(ComposedText.Of(name))?.Level;

    /// <summary>Takes a stored device that may be outside the filters. Returns false if it stays watched.</summary>
    public bool TryAdd(DeviceMemory memory)
    {
        if (!memory.IsFreed && terms.Scope?.Keeps(memory.Name, memory.Scope) != false)
        {
            return false;
        }

        var freed = memory.Unposted() with { IsFreed = true };
        if (!memory.IsFreed)
        {
            journal
                .Of(memory.Level, WatchedDevice.ShownOf(memory.GivenName ?? memory.Name, terms.Dataset))
                .Remove(
                    memory.Alarm?.Causes ?? [],
                    "the filters have changed; it is watched again when it sends within them",
                    memory.Incident?.Shown
                );
            _unsaved.Add(freed);
            posts.Forget(memory.Level, LiveAlarmEnd.Unwatched);
        }

        _byName[ComposedText.Of(memory.Name)] = freed;
        _levels.Add(freed.Level);
        return true;
    }

    /// <summary>Removes a device and returns what it has learned; null if it is not here.</summary>
    public DeviceMemory? Take(string name)
    {
        if (_byName.Remove(name, out var memory))
        {
            _levels.Remove(memory.Level);
            _unsaved.Remove(memory);
        }

        return memory?.WithoutPresent();
    }

    /// <summary>Returns the states that are not stored yet.</summary>
    public (string Level, DeviceMemory? Memory)[] TakeUnsaved()
    {
        (string, DeviceMemory?)[] taken = [.. _unsaved.Select(static memory => (memory.Level, (DeviceMemory?)memory))];
        _unsaved.Clear();
        return taken;
    }
}
