using System.Collections.Concurrent;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using MQTTnet;
using MQTTnet.Protocol;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>A gateway with <c>sensorBroker.alarms</c>, two mosquittos, and a line to the fleet that can be cut.</summary>
[Trait("group", "all")]
public sealed class SiteAlarmTests : IAsyncLifetime
{
    private const string Oven = "flameedge/live/bakery/ovens/oven-1";
    private const string Alive = "flameedge/fleet/bakery/alive";

    private readonly TemporaryFolder _folder = new();
    private readonly TestOutput _log = new();
    private readonly TcpProxy _toFleet;
    private readonly List<Mosquitto> _brokers = [];

    // Each test sets these.
    private Mosquitto _fleet = null!;
    private Mosquitto _site = null!;

    public SiteAlarmTests() => _toFleet = new(() => _fleet.Port);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _fleet = await StartAsync();

    public async ValueTask DisposeAsync()
    {
        await _toFleet.DisposeAsync();
        foreach (var broker in _brokers)
        {
            await broker.DisposeAsync();
        }

        await _log.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task People_act_during_a_cut_and_across_a_restart_and_the_fleet_sees_it_afterwards()
    {
        _site = await StartAsync();
        _toFleet.Cut(staysDown: true);
        using var site = await Client.ConnectAsync(_site, _log);
        using var fleet = await Client.ConnectAsync(_fleet, _log);
        await site.SendAsync($"{Oven}/command", "pause 1h", retain: true);
        await using (Join())
        {
            await RaiseAsync(site);
            await site.SendAsync($"{Oven}/command", "by Anna: acknowledge on my way");
            await site.UntilAsync($"{Oven}/alarm", "acknowledged");
            await site.SendAsync($"{Oven}/command", "forget");
            await site.UntilAsync($"{Oven}/refusal", "only acknowledge, pause and resume");
            await site.SendAsync($"{Oven}/answer", "usual");
            await site.UntilAsync($"{Oven}/refusal", "\"answer\"");
            await site.SendAsync($"{Oven}/command", "pause 2h", retain: true);
            await site.UntilAsync($"{Oven}/refusal", "pause 2h");
        }

        await site.UntilAsync(Alive, "lost");
        await using var agent = Join();
        await site.UntilAsync(Alive, "online");
        _toFleet.Restore();

        await fleet.UntilAsync($"{Oven}/alarm", "acknowledged");
        Assert.Contains("oven-1", await OutputAsync(_site, "live", "--list"), StringComparison.Ordinal);
        Assert.Equal((1, 0), (await CountInJournalAsync("Anna"), await CountInJournalAsync("pause")));

        // At separate brokers, the same text is another command.
        await site.SendAsync($"{Oven}/command", "pause 8h");
        await fleet.UntilAsync($"{Oven}/state", "paused");
        await site.SendAsync($"{Oven}/command", "resume");
        await fleet.UntilAsync($"{Oven}/state", "paused", isThere: false);
        await fleet.SendAsync($"{Oven}/command", "pause 8h");
        await site.UntilAsync($"{Oven}/state", "paused");
    }

    [Fact]
    public async Task Copies_return_to_an_empty_broker_and_go_with_their_device_and_with_the_key()
    {
        const string Gone = "flameedge/live/bakery/ovens/oven-9/alarm";
        _site = await StartAsync();
        await using (Join())
        {
            using (var first = await Client.ConnectAsync(_site, _log))
            {
                await RaiseAsync(first);
            }

            await _site.KillAsync();
            await _site.StartAgainAsync(keepsData: false);
            using var second = await Client.ConnectAsync(_site, _log);
            await second.UntilAsync($"{Oven}/alarm", "heat");
            using var fleet = await Client.ConnectAsync(_fleet, _log);
            await fleet.SendAsync($"{Oven}/command", "forget");
            await second.UntilGoneAsync($"{Oven}/alarm", $"{Oven}/state");
            await RaiseAsync(second);
        }

        using var site = await Client.ConnectAsync(_site, _log);
        await site.SendAsync(Gone, "{}", retain: true);
        await using (Join())
        {
            await site.UntilGoneAsync(Gone);
            await site.UntilAsync($"{Oven}/alarm", "heat");
        }

        await using var agent = Join(alarms: false);
        await site.UntilGoneAsync($"{Oven}/alarm", $"{Oven}/state", "flameedge/live/bakery/devices", Alive);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_command_acts_once_and_the_fleet_keeps_its_alarm_if_the_brokers_are_one_or_bridged(bool isBridged)
    {
        _site = isBridged ? await StartAsync("connection fleet", $"address 127.0.0.1:{_fleet.Port}", "topic flameedge/# both 1") : _fleet;
        using var site = await Client.ConnectAsync(_site, _log);
        using var fleet = await Client.ConnectAsync(_fleet, _log);
        await using (Join())
        {
            await RaiseAsync(site);
            await fleet.UntilAsync("flameedge/fleet/bakery/state", "bakery");
            await Eventually.HoldsAsync(async () => await CountInJournalAsync("heat") > 0, _log.ToString);
            await site.SendAsync($"{Oven}/command", "by Anna: pause 8h");
            await fleet.UntilAsync($"{Oven}/state", "paused");
            await fleet.SendAsync($"{Oven}/command", "by Bert: resume");
            await fleet.SendAsync($"{Oven}/command", "note new belt");

            // This refusal waits behind all earlier requests of both brokers.
            await site.SendAsync($"{Oven}/command", "last", retain: true);
            await fleet.UntilAsync($"{Oven}/refusal", "last");
            await site.SendAsync($"{Oven}/command", string.Empty, retain: true);
            Assert.Equal(
                (1, 1, 1),
                (await CountInJournalAsync("Anna"), await CountInJournalAsync("Bert"), await CountInJournalAsync("belt"))
            );
            Assert.DoesNotContain("only acknowledge", _log.ToString(), StringComparison.Ordinal);
            await RaiseAsync(site);
        }

        await using var agent = Join(alarms: false);
        await Eventually.HoldsAsync(() => _log.ToString().Contains("has deleted", StringComparison.Ordinal), _log.ToString);
        await Eventually.HoldsAsync(() => fleet.WasDeleted(Alive), _log.ToString);
        await fleet.UntilAsync($"{Oven}/alarm", "heat");
        await fleet.UntilAsync(Alive, "online");
    }

    [Fact]
    public async Task A_site_that_refuses_the_copies_is_reported_and_the_fleet_gets_its_alarms()
    {
        await File.WriteAllTextAsync(_folder["acl"], "topic readwrite hall/#\ntopic readwrite flameedge/fleet/#\n", Stop);
        _site = await StartAsync($"acl_file {_folder["acl"]}");
        using var site = await Client.ConnectAsync(_site, _log);
        using var fleet = await Client.ConnectAsync(_fleet, _log);
        await using var agent = Join();

        await RaiseAsync(site, fleet);

        await Eventually.HoldsAsync(
            async () => (await OutputAsync(_fleet, "doctor")).Contains("BAD  agent bakery: sensorBroker.alarms", StringComparison.Ordinal),
            _log.ToString
        );
        await Eventually.HoldsAsync(
            () => _log.ToString().Contains("write flameedge/live/bakery/#", StringComparison.Ordinal),
            _log.ToString
        );
    }

    private static string UrlOf(int port) => $"mqtt://127.0.0.1:{port}";

    private static async Task<string> OutputAsync(Mosquitto broker, params string[] command) =>
        (await Outcome.OfAsync([.. command, "--broker", UrlOf(broker.Port)])).Output;

    private async Task<int> CountInJournalAsync(string word) =>
        (await OutputAsync(_fleet, "alarms", "--csv")).Split('\n').Skip(1).Count(line => line.Contains(word, StringComparison.Ordinal));

    private async Task<Mosquitto> StartAsync(params string[] more)
    {
        _brokers.Add(await Mosquitto.StartAsync(new MosquittoSetup { More = more }));
        return _brokers[^1];
    }

    private JoinedAgent Join(bool alarms = true)
    {
        File.WriteAllText(
            _folder["agent.json"],
            $$"""
            { "sensorBroker": { "url": "{{UrlOf(_site.Port)}}", "alarms": {{(alarms ? "true" : "false")}} },
              "telemetry": [{ "name": "ovens", "filter": "hall/+", "deviceLevel": 1, "fields": ["heat"], "window": { "samples": 1 } }],
              "monitors": [{ "dataset": "ovens", "silentAfter": "1h", "limits": [{ "field": "heat", "above": 300 }] }] }
            """
        );
        return new("bakery", UrlOf(_toFleet.Port), _folder["state"], _folder["data"], _log, "--config", _folder["agent.json"]);
    }

    private Task RaiseAsync(Client sensor, Client? reader = null) =>
        Eventually.HoldsAsync(
            async () =>
            {
                await sensor.SendAsync("hall/oven-1", """{"heat":400}""");
                return (reader ?? sensor).Last($"{Oven}/alarm") is { Length: > 0 };
            },
            _log.ToString
        );

    /// <summary>An MQTT client that remembers the last message on each of FlameEdge's topics.</summary>
    private sealed class Client(IMqttClient mqtt, TestOutput log) : IDisposable
    {
        private readonly ConcurrentDictionary<string, string> _last = new(StringComparer.Ordinal);
        private readonly ConcurrentDictionary<string, bool> _deleted = new(StringComparer.Ordinal);

        public static async Task<Client> ConnectAsync(Mosquitto broker, TestOutput log)
        {
            var mqtt = new MqttClientFactory().CreateMqttClient();
            var client = new Client(mqtt, log);
            mqtt.ApplicationMessageReceivedAsync += client.TakeAsync;
            await mqtt.ConnectAsync(
                new MqttClientOptionsBuilder().WithTcpServer("127.0.0.1", broker.Port).WithKeepAlivePeriod(TimeSpan.FromHours(1)).Build(),
                Stop
            );
            await mqtt.SubscribeAsync("flameedge/#", MqttQualityOfServiceLevel.AtLeastOnce, Stop);
            return client;
        }

        public string? Last(string topic) => _last.GetValueOrDefault(topic);

        public bool WasDeleted(string topic) => _deleted.ContainsKey(topic);

        public Task SendAsync(string topic, string text, bool retain = false) =>
            mqtt.PublishStringAsync(topic, text, MqttQualityOfServiceLevel.AtLeastOnce, retain, Stop);

        public Task UntilAsync(string topic, string part, bool isThere = true) =>
            Eventually.HoldsAsync(
                () => Last(topic)?.Contains(part, StringComparison.Ordinal) == isThere,
                () => $"{topic} has {Last(topic)}\n{log}",
                part
            );

        public Task UntilGoneAsync(params string[] topics) =>
            Eventually.HoldsAsync(() => topics.All(topic => Last(topic) is ""), log.ToString, topics[0]);

        public void Dispose() => mqtt.Dispose();

        private Task TakeAsync(MqttApplicationMessageReceivedEventArgs received)
        {
            var message = received.ApplicationMessage;
            _last[message.Topic] = message.ConvertPayloadToString() ?? string.Empty;
            if (message.Payload.IsEmpty)
            {
                _deleted[message.Topic] = true;
            }

            return Task.CompletedTask;
        }
    }
}
