using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using System.Text.Json;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Serving;
using FlameEdge.Agent.Sites;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Profiles;
using FlameEdge.LiteDb;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Agent.Tests;

/// <summary>Sensors that people own, from the settings of their profile to the alarm.</summary>
/// <remarks>The agent's clock is the test's: some of them are silent only after hours.</remarks>
[Trait("group", "broker")]
public sealed class OwnedSensorTests : IDisposable
{
    private static readonly string s_profiles = Path.Combine(SharedData.RepositoryRoot, "firmware-profiles");
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("tasmota", "plug")]
    [InlineData("zigbee2mqtt", "fridge")]
    [InlineData("shelly-gen1", "shellyplug-s-C18B12")]
    [InlineData("shelly-gen2", "shellyplus1pm-a8032ab1c2d3")]
    [InlineData("esphome", "fridge")]
    [InlineData("sparkplug", "fridge")]
    [InlineData("telegraf", "fridge")]
    [InlineData("things-stack", "fridge")]
    public async Task The_settings_of_a_profile_raise_an_alarm_when_the_device_falls_silent(string name, string device)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        await using var broker = await SensorBroker.StartAsync();
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = broker.Uri },
            new("edge-1"),
            cancellationToken: cancellationToken
        );
        await using var person = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = broker.Uri },
            new("person"),
            cancellationToken: cancellationToken
        );
        await using var state = LiteDbStateStore.Open(_folder["state"], NullLogger.Instance);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var time = new TestClock(new(2026, 1, 5, 0, 0, 0, TimeSpan.Zero));
        var told = new ConcurrentQueue<string>();
        var settings = Pasted(name);
        await using var feed = new SensorFeed(session.Options, session.Agent, TimeProvider.System, NullLogger.Instance);
        await using var datasets = new AgentDatasets(DatasetLines.Of(session, feed), state, _folder.Path, time, told.Enqueue);
        await datasets.ApplyAsync(settings, new AgentLimits(), cancellationToken);
        var running = datasets.RunAsync(static () => { }, stopping.Token);
        var first = FirstAlarmAsync(person, stopping.Token);

        var sent = await PlayAsync(name, device, broker, person, cancellationToken);
        await Eventually.ValueAsync(CountMessagesAsync, count => count >= sent);
        var passed = await PassUntilAsync(time, Task.WhenAny(first, running));
        await Eventually.HoldsAsync(() => first.IsCompleted && !told.IsEmpty, () => $"{passed} s have passed; {running.Exception}");

        var alarm = await first;
        Assert.Equal("silent", alarm.GetProperty("kind").GetString());
        Assert.StartsWith($"{device}: silent for ", alarm.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.True(
            passed > Contract(name).Telemetry.IntervalSeconds,
            $"{name} counts as silent after {passed} s, before its next message"
        );
        Assert.Contains($"cannot see '{device}': silent for ", Assert.Single(told), StringComparison.Ordinal);
        await stopping.CancelAsync();
        await Task.WhenAny(running);

        // To apply the same settings renews the figures while the clock stands still.
        async Task<long> CountMessagesAsync()
        {
            await datasets.ApplyAsync(settings, new AgentLimits(), cancellationToken);
            return Assert.Single(datasets.Figures).Value.Messages;
        }
    }

    private static SensorProfile Contract(string name) => SensorProfile.Read(Path.Combine(s_profiles, name, "profile.json"));

    private AgentSettings Pasted(string name)
    {
        using var profile = JsonDocument.Parse(File.ReadAllText(Path.Combine(s_profiles, name, "profile.json")));
        File.WriteAllText(_folder["agent.json"], profile.RootElement.GetProperty("settings").GetRawText());
        var read = new ConfigSources
        {
            File = _folder["agent.json"],
            Environment = [],
            CommandLine = [],
        }.Read();
        Assert.Empty(read.Problems);
        return read.Settings;
    }

    // Sends the messages of the device's first 1000 seconds, and counts those that the agent listens to.
    // The broker may pass on more: it repeats the retained ones when the agent subscribes again.
    private static async Task<int> PlayAsync(
        string name,
        string device,
        SensorBroker broker,
        MqttSession sender,
        CancellationToken cancellationToken
    )
    {
        var sensor = new SensorSimulator(Contract(name), device, seed: 1, ["healthy"], dwellSeconds: 3600);
        var steps = (int)Math.Ceiling(TimeSpan.FromSeconds(1000) / sensor.Period);
        var messages = Enumerable.Range(0, steps).SelectMany(_ => sensor.Next()).ToList();
        await Eventually.HoldsAsync(() => messages.Exists(message => broker.HasListenerOf(message.Topic)));
        foreach (var message in messages)
        {
            await sender.PublishAsync(message.Topic, message.Payload, message.IsRetained, cancellationToken);
        }

        return messages.Count(message => broker.HasListenerOf(message.Topic));
    }

    // An agent that has not looked for five seconds does not blame the device.
    private static async Task<int> PassUntilAsync(TestClock time, Task end)
    {
        const int Step = 4;
        var seconds = 0;
        for (; !end.IsCompleted && seconds < 4 * 3600; seconds += Step)
        {
            time.Advance(TimeSpan.FromSeconds(Step));

            // The monitors have had their turn when they wait for the next. Polling with pauses would make an hour too slow.
            var began = Stopwatch.GetTimestamp();
            while (!time.HasTimerOf(TimeSpan.FromSeconds(1)) && !end.IsCompleted)
            {
                Assert.True(Stopwatch.GetElapsedTime(began) < Eventually.Limit, "A turn of the monitors does not end.");
                await Task.Yield();
            }
        }

        return seconds;
    }

    private static async Task<JsonElement> FirstAlarmAsync(MqttSession session, CancellationToken cancellationToken)
    {
        await foreach (var message in session.Live.WatchAsync(null, [LiveKind.Alarm], cancellationToken))
        {
            if (message.Payload.IsEmpty)
            {
                continue; // One that might have stood was taken down.
            }

            return JsonElement.Parse(Encoding.UTF8.GetString(message.Payload.Span));
        }

        throw new InvalidOperationException("the broker has closed");
    }
}
