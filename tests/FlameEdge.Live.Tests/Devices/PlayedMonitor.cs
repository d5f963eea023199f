using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>A monitor on a clock of the test's own, with what stands at its broker.</summary>
internal sealed class PlayedMonitor
{
    /// <summary>The oldest answer that waits to be stored.</summary>
    public GivenAnswer TakeAnswer() => Assert.IsType<GivenAnswer>(Monitor.Requests.Answers.TryTake(out var order) ? order : null);

    private readonly Dictionary<(string Level, LiveKind Kind), byte[]> _standing = [];

    public PlayedMonitor(
        MonitorSettings? settings = null,
        bool hasDevices = true,
        FakeTimeProvider? time = null,
        IEnumerable<DeviceMemory>? memories = null
    )
    {
        Time = time ?? new(new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero));
        var dataset = new TelemetrySettings
        {
            Name = "presses",
            Fields = ["x"],
            Features = ["mean", "std"],
            DeviceLevel = hasDevices ? 1 : null,
        };
        Monitor = new(MonitorRules.Of(settings ?? new() { Dataset = "presses" }, dataset), Time);
        Monitor.Restore(memories ?? []);
    }

    public FakeTimeProvider Time { get; }

    public DatasetMonitor Monitor { get; }

    /// <summary>What must be known after a restart, by level.</summary>
    public Dictionary<string, DeviceMemory> Memories { get; } = [];

    /// <summary>Messages so far.</summary>
    public int Posts { get; private set; }

    public LiveState? State(string level) =>
        _standing.TryGetValue((level, LiveKind.State), out var json) ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveState) : null;

    public LiveAlarm? Alarm(string level) =>
        _standing.TryGetValue((level, LiveKind.Alarm), out var json) ? JsonSerializer.Deserialize(json, LiveJson.Default.LiveAlarm) : null;

    /// <summary>Lets time pass, a turn each second, with a window of each of some devices at each turn.</summary>
    public void Play(TimeSpan length, params (string Device, float[] Window)[] windows)
    {
        for (var second = 0; second < length.TotalSeconds; second++)
        {
            Time.Advance(TimeSpan.FromSeconds(1));
            foreach (var (device, window) in windows)
            {
                Monitor.NoteMessage(device, FieldSigns.All);
                Monitor.Take(device, window);
            }

            Turn();
        }
    }

    /// <summary>Lets a device learn from windows that are spread over the last two days.</summary>
    public void Learn(string level, IReadOnlyList<float[]> windows)
    {
        var step = TimeSpan.FromDays(2) / windows.Count;
        var first = Time.GetUtcNow() - TimeSpan.FromDays(2);
        Monitor.Lessons.Learn(level, [.. windows.Select((window, index) => new HistoryRow(first + (index * step), window, false))]);
    }

    /// <summary>Takes what is due.</summary>
    public void Turn()
    {
        var output = Monitor.Turns.TakeDue();
        foreach (var (level, memory) in output.Memories)
        {
            if (memory is null)
            {
                Memories.Remove(level);
            }
            else
            {
                Memories[level] = memory;
            }
        }

        foreach (var post in output.Posts)
        {
            Posts++;
            if (post.Payload is null)
            {
                _standing.Remove((post.Level, post.Kind));
            }
            else
            {
                _standing[(post.Level, post.Kind)] = post.Payload;
            }
        }
    }
}
