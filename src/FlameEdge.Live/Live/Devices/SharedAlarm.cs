using FlameEdge.Channels;

namespace FlameEdge.Live.Devices;

/// <summary>
/// Replaces many alarms with one if more than half of a dataset's devices, and at least three, raise the same kind within a minute.
/// </summary>
internal sealed class SharedAlarm(string dataset)
{
    /// <summary>With fewer devices, each raises its own alarm.</summary>
    public const int Fewest = 3;

    private static readonly TimeSpan s_together = TimeSpan.FromMinutes(1);

    /// <summary>The alarm for all devices together; null for none.</summary>
    public LiveAlarm? Present { get; private set; }

    /// <summary>True if the shared alarm replaces the device's own alarm.</summary>
    public bool Covers(WatchedDevice device) => Present is { } all && device.Alarm?.Kind == all.Kind;

    /// <summary>Raises or ends the shared alarm from the devices' own alarms.</summary>
    public void Update(IReadOnlyCollection<WatchedDevice> devices)
    {
        if (Present is { } present && IsMost(devices.Count(device => device.Alarm?.Kind == present.Kind), devices.Count))
        {
            return;
        }

        Present = null;
        foreach (var kind in LiveAlarm.Kinds.Where(static kind => kind != "test"))
        {
            // The alarms' own times are stored, so a restart finds the same alarm again.
            var times = devices
                .Select(static device => device.Alarm)
                .OfType<LiveAlarm>()
                .Where(alarm => alarm.Kind == kind)
                .Select(static alarm => alarm.Time)
                .Order()
                .ToList();
            var needed = Math.Max(Fewest, (devices.Count / 2) + 1);
            var ends = times.Skip(needed - 1).Where((end, first) => end - times[first] <= s_together);
            if (ends.Take(1).ToList() is [var since])
            {
                var isMajor = devices.Any(device => device.Alarm is { Severity: AlarmWords.Major } alarm && alarm.Kind == kind);
                var severity = isMajor ? AlarmWords.Major : AlarmWords.Warning;
                Present = new($"{dataset}: {times.Count} of {devices.Count} devices {Words(kind)}", severity, since, kind, []);
                return;
            }
        }
    }

    /// <summary>The state message for all devices together.</summary>
    public LiveState State(DateTimeOffset since) =>
        new()
        {
            Device = LiveTopic.All,
            Silent = Present?.Kind == "silent",
            Alarm = Present is not null,
            Text = Present is null ? string.Empty : Present.Text[(dataset.Length + 2)..],
            Since = since,
        };

    private static bool IsMost(int count, int of) => count >= Fewest && count * 2 > of;

    private static string Words(string kind) =>
        kind switch
        {
            "silent" => "are silent",
            "class" => "show a class that raises an alarm",
            _ => "behave unusually",
        };
}
