using System.Collections.Concurrent;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Cli.Tests.Sparkplug;

/// <summary>A mosquitto with the Sparkplug nodes of the group <c>dairy</c>.</summary>
internal sealed class SparkplugPlant : IAsyncDisposable
{
    private const string Mark = "spBv1.0/none/NCMD/mark";
    private readonly Mosquitto _broker;
    private readonly BackgroundLoop _listening;
    private readonly TaskCompletionSource _subscribed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Dictionary<string, ulong> _sequences = new(StringComparer.Ordinal);

    private SparkplugPlant(Mosquitto broker, MqttSession session)
    {
        _broker = broker;
        Session = session;
        _listening = new(ListenAsync);
    }

    public TestClock Clock { get; } = new();

    public MqttSession Session { get; }

    public MqttOptions Options => OptionsOf(_broker);

    /// <summary>The topics of the commands that have reached the nodes.</summary>
    public ConcurrentQueue<string> Commands { get; } = new();

    public ulong Now => (ulong)Clock.GetUtcNow().ToUnixTimeMilliseconds();

    public static async Task<SparkplugPlant> StartAsync()
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        var broker = await Mosquitto.StartAsync();
        var plant = new SparkplugPlant(broker, await MqttSession.ConnectAsync(OptionsOf(broker), new("nodes")));
        await plant.Session.PublishAsync(Mark, new byte[1], retain: true, TestContext.Current.CancellationToken);
        await plant._subscribed.Task.WaitAsync(TestContext.Current.CancellationToken);
        return plant;
    }

    /// <summary>The metrics of a birth: a temperature and a pressure with the aliases 1 and 2, or 2 and 1.</summary>
    public static byte[] Born(double temperature, bool isSwapped = false) =>
        [
            .. Metric(Name("Temp"), Alias(isSwapped ? 2UL : 1), DataType(10), DoubleValue(temperature)),
            .. Metric(Name("Pressure"), Alias(isSwapped ? 1UL : 2), DataType(10), DoubleValue(900)),
        ];

    public static byte[] Value(ulong alias, double value) => Metric(Alias(alias), DoubleValue(value));

    /// <summary>Sends a node's next message, 2 s after the last message of the plant.</summary>
    public Task SendAsync(string kind, string node, byte[] metrics)
    {
        Clock.Advance(TimeSpan.FromSeconds(2));
        _sequences[node] = kind == "NBIRTH" ? 0 : _sequences[node] + 1;
        byte[] payload = [.. Number(1, Now), .. metrics, .. Number(3, _sequences[node])];
        return Session.PublishAsync($"spBv1.0/dairy/{kind}/{node}", payload, retain: false, TestContext.Current.CancellationToken);
    }

    public Task UntilAskedAsync(string node) =>
        Clock.SkipPausesAsync(TimeSpan.FromSeconds(1), () => Commands.Contains($"spBv1.0/dairy/NCMD/{node}", StringComparer.Ordinal));

    public async ValueTask DisposeAsync()
    {
        await _listening.DisposeAsync();
        await Session.DisposeAsync();
        await _broker.DisposeAsync();
    }

    private static MqttOptions OptionsOf(Mosquitto broker) => new() { Broker = new($"mqtt://127.0.0.1:{broker.Port}") };

    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        await using var feed = SensorMessages.FeedOf(Options, "nodes");
        await foreach (var command in feed.WatchAsync("spBv1.0/+/NCMD/+", cancellationToken))
        {
            if (command.Topic == Mark)
            {
                _subscribed.TrySetResult();
            }
            else
            {
                Commands.Enqueue(command.Topic);
            }
        }
    }
}
