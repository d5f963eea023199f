using FlameEdge.Telemetry.Decoding;

namespace FlameEdge.Live.Devices;

/// <summary>Finds the new id under which a silent device may be sending, as radio sensors do after a change of battery.</summary>
internal sealed class Successors
{
    // Only the newest devices are compared, so that an outage of thousands costs little.
    private const int MaxCount = 16;
    private static readonly TimeSpan s_longestBreak = TimeSpan.FromDays(7);

    private readonly List<WatchedDevice> _newest = [];

    /// <summary>Notes a device that is new, or restored.</summary>
    public void Add(WatchedDevice device, TimeSpan now)
    {
        if (StemOf(device.Name) is not null)
        {
            _newest.Add(device);
            _newest.Sort((one, other) => one.Clock.Age(now).CompareTo(other.Clock.Age(now)));
            _newest.RemoveRange(Math.Min(_newest.Count, MaxCount), Math.Max(0, _newest.Count - MaxCount));
        }
    }

    public void Remove(WatchedDevice device) => _newest.Remove(device);

    /// <summary>True if a device is named by an id, so that it can have a successor.</summary>
    public static bool IsPossible(WatchedDevice device) => StemOf(device.Name) is not null;

    /// <summary>The first device of the same kind that began to send after a silent one had stopped; null for none.</summary>
    public WatchedDevice? Of(WatchedDevice silent, TimeSpan now) =>
        _newest.FindLast(device =>
            !device.IsSilent
            && device.Silence.Fields.Valued == silent.Silence.Fields.Valued
            && silent.Silence.Lasted(now) - device.Clock.Age(now) is var pause
            && pause > TimeSpan.Zero
            && pause < s_longestBreak
            && StemOf(device.Name) == StemOf(silent.Name)
        );

    // What is left of a name without its id; null for a name that people have chosen.
    private static string? StemOf(string name) =>
        name.LastIndexOf('/') + 1 is var start
        && HexText.DigitsOf(name[start..].Replace(":", string.Empty, StringComparison.Ordinal)) is { Length: > 1 }
            ? name[..start]
            : null;
}
