using FlameEdge.Channels;
using FlameEdge.Live.History;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Live.Devices;

/// <summary>The devices of a dataset, and which of them have changed since they were written. Not thread-safe.</summary>
/// <param name="terms">What is watched.</param>
/// <param name="posts">Announces new devices, and takes down what stands of forgotten ones.</param>
/// <param name="recent">Their last windows.</param>
internal sealed class WatchedDevices(MonitorTerms terms, DevicePosts posts, RecentWindows recent)
{
    /// <summary>Further ones are not watched.</summary>
    public const int Most = 256;

    private readonly Dictionary<string, WatchedDevice> byName = new(StringComparer.Ordinal);
    private readonly HashSet<string> unsaved = new(StringComparer.Ordinal);
    private readonly HashSet<string> forgotten = new(StringComparer.Ordinal);

    /// <summary>All of them.</summary>
    public IReadOnlyCollection<WatchedDevice> All => byName.Values;

    /// <summary>The device of this level; null for none.</summary>
    public WatchedDevice? At(string level) => byName.Values.FirstOrDefault(device => device.Level == level);

    /// <summary>The devices that a message on a topic means: all of them under <c>all</c>.</summary>
    public List<WatchedDevice> MeantBy(string level) => [.. byName.Values.Where(device => device.Level == level || (level == LiveTopic.All && terms.HasDevices))];

    /// <summary>Says that there is no such device.</summary>
    public string Unknown(string level) =>
        $"'{terms.Dataset}' has no device '{level}'{(NearestName.Of(level, byName.Values.Select(static device => device.Level)) is { } near ? $"; did you mean '{near}'?" : string.Empty)}";

    /// <summary>Goes on with those of an earlier run.</summary>
    public void Restore(IEnumerable<DeviceMemory> memories, TimeSpan now, DateTimeOffset utc)
    {
        foreach (var memory in memories.Take(Most))
        {
            var device = new WatchedDevice(memory.Name, terms, now, utc, memory);
            byName[memory.Name] = device;
            posts.Restore(device, memory.IsAnnounced);
        }

        if (terms.HasDevices && byName.Count > 0)
        {
            posts.ClearShared();
        }
    }

    /// <summary>The device of this name, new or known; null where there are too many.</summary>
    public WatchedDevice? Meet(string name, TimeSpan now, DateTimeOffset utc)
    {
        if (!byName.TryGetValue(name, out var device) && byName.Count < Most)
        {
            byName[name] = device = new(name, terms, now, utc);
            unsaved.Add(name);
            posts.Announce(device);
        }

        return device;
    }

    /// <summary>Removes a device, with what stands of it.</summary>
    public void Forget(WatchedDevice device)
    {
        byName.Remove(device.Name);
        forgotten.Add(device.Level);
        posts.Forget(device.Level);
        recent.Forget(device.Level);
    }

    /// <summary>Lets a device's windows of a time count as unusual, or as usual, as far as they are in memory.</summary>
    public void Mark(WatchedDevice device, DateTimeOffset from, DateTimeOffset to, bool isUnusual)
    {
        device.Mark(from, to, isUnusual);
        recent.Mark(device.Level, from, to, isUnusual);
    }

    /// <summary>A device has changed.</summary>
    public void Note(WatchedDevice device) => unsaved.Add(device.Name);

    /// <summary>What is to be kept of changed devices, or of all; null for forgotten ones.</summary>
    public IReadOnlyList<(string Level, DeviceMemory? Memory)> TakeMemories(bool isAll, TimeSpan now, DateTimeOffset utc)
    {
        (string, DeviceMemory?)[] memories =
        [
            .. forgotten.Select(static level => (level, (DeviceMemory?)null)),
            .. byName.Values.Where(device => isAll || unsaved.Contains(device.Name)).Select(device => (device.Level, (DeviceMemory?)device.Save(now, utc))),
        ];
        unsaved.Clear();
        forgotten.Clear();
        return memories;
    }
}
