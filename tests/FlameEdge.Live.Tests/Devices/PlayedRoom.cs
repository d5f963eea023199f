using System.Text;
using System.Text.Json;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>A monitor of rooms with two fields, whose tests say what each message brings.</summary>
internal static class PlayedRoom
{
    public const ulong Celsius = 1;
    public const ulong Damp = 2;
    public const ulong Both = Celsius | Damp;

    public static TelemetrySettings Dataset =>
        new()
        {
            Name = "rooms",
            Filter = "rooms/+",
            DeviceLevel = 1,
            Fields = ["celsius", "damp"],
            Features = ["mean"],
            Window = new() { Samples = 1 },
        };

    public static PlayedAgent Of(string? silentAfter, AlarmSettings? alarm = null, Func<IWindowClassifier>? model = null) =>
        new(
            Dataset,
            new()
            {
                Dataset = "rooms",
                SilentAfter = silentAfter,
                Alarm = alarm ?? new(),
            },
            model
        );

    /// <summary>A message with both values.</summary>
    public static void Measure(this PlayedAgent agent, float celsius, float damp = 60, string device = "a")
    {
        agent.Monitor.NoteMessage(device, new(Both, 0));
        agent.Monitor.Take(device, [celsius, damp]);
    }

    /// <summary>A message of the device <c>a</c> that makes no window.</summary>
    public static void Report(this PlayedAgent agent, ulong valued, ulong missing) => agent.Monitor.NoteMessage("a", new(valued, missing));

    /// <summary>Lets seconds pass, each with a turn.</summary>
    public static Task SecondsAsync(this PlayedAgent agent, int seconds, Action? send = null) =>
        agent.PlayAsync(TimeSpan.FromSeconds(seconds), TimeSpan.FromSeconds(1), send);

    /// <summary>Starts with memories in the form that is on disk.</summary>
    public static async Task StartWithAsync(this PlayedAgent agent, params string[] memories)
    {
        foreach (var json in memories)
        {
            var level = JsonSerializer.Deserialize(json, DeviceJson.Default.DeviceMemory)!.Level;
            await agent.State.CommitAsync([new("live", $"rooms.{level}", Encoding.UTF8.GetBytes(json))], CancellationToken.None);
        }

        await agent.StartAsync();
    }

    /// <summary>A room is <c>warm</c> above 15 degrees.</summary>
    public sealed class Thermostat : IWindowClassifier
    {
        public IReadOnlyList<string> Classes { get; } = ["cold", "warm"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => (Classes[window[0] > 15 ? 1 : 0], 0.9);

        public void Dispose() { }
    }
}
