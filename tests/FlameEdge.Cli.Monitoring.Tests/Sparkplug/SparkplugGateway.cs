using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Running;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Sparkplug;

/// <summary>An agent's collector and monitor for <c>Temp</c>, at the plant's broker and on its clock.</summary>
internal sealed class SparkplugGateway : IAsyncDisposable
{
    private readonly SparkplugPlant _plant;
    private readonly SensorFeed _feed;
    private readonly TelemetryCollector _collector;
    private readonly MonitorRun _run;
    private readonly TestBoard _board = new();
    private int _sent = 1;

    private SparkplugGateway(SparkplugPlant plant, TelemetrySettings dataset, MemoryStateStore state)
    {
        _plant = plant;
        _feed = SensorMessages.FeedOf(plant.Options, "gw-1");
        _collector = new(_feed, state, plant.Clock, Log.Enqueue);
        var settings = MonitorReading.Read("""[{"dataset":"vats","silentAfter":"20s"}]"""u8).For(["vats"]).Monitors[0];
        var host = new MonitorHost
        {
            Agent = new("gw-1"),
            Board = _board,
            State = state,
            DataFolder = ".",
            Open = static (_, _, _, _) => throw new InvalidOperationException("the test has no model files"),
            IsListening = static () => true,
            Refuse = static (_, _, _) => Task.CompletedTask,
            Tell = Log.Enqueue,
            Time = plant.Clock,
        };
        _run = new(new DatasetMonitor(MonitorRules.Of(settings, dataset), plant.Clock), host);
    }

    public ConcurrentQueue<string> Log { get; } = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public static async Task<SparkplugGateway> StartAsync(SparkplugPlant plant, bool asks = false, MemoryStateStore? state = null)
    {
        var dataset = new TelemetrySettings
        {
            Name = "vats",
            Format = "sparkplug",
            Filter = "spBv1.0/dairy/#",
            DeviceLevel = 4,
            Fields = ["Temp"],
            Features = ["mean"],
            Window = new() { Samples = 1 },
            Rebirth = asks,
        };

        // The retained command shows when the collector has subscribed.
        await plant.Session.PublishAsync("spBv1.0/dairy/DCMD/any/one", Guid.NewGuid().ToByteArray(), retain: true, Cancel);
        var gateway = new SparkplugGateway(plant, dataset, state ?? new());
        await gateway._collector.ApplyAsync([dataset], Cancel);
        await gateway._collector.ObserveAsync(_ => gateway._run.Monitor, Cancel);
        await Eventually.ValueAsync(gateway.StatusAsync, static status => status.Messages > 0);
        return gateway;
    }

    public async Task<TelemetryStatus> StatusAsync() => (await _collector.StatusAsync(Cancel))[0];

    public string? AlarmOf(string node) => (string?)Retained(node, LiveKind.Alarm)?["text"];

    public double? ShownOf(string node) => (double?)Retained(node, LiveKind.State)?["values"]?.AsObject().Single().Value;

    /// <summary>Lets a node send, waits until the message is read, and lets the monitor take a turn.</summary>
    public async Task<TelemetryStatus> ReceiveAsync(string kind, string node, byte[] metrics)
    {
        await _plant.SendAsync(kind, node, metrics);
        _sent++;
        var status = await Eventually.ValueAsync(StatusAsync, found => found.Messages == _sent + _plant.Commands.Count);
        await _run.TurnAsync(Cancel);
        return status;
    }

    public async ValueTask DisposeAsync()
    {
        await _collector.DisposeAsync();
        await _feed.DisposeAsync();
    }

    private JsonNode? Retained(string node, LiveKind kind) =>
        _board.Retained.TryGetValue((node, kind), out var json) ? JsonNode.Parse(json) : null;
}
