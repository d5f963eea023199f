using System.Text;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Watching;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Live;

/// <summary>A gateway whose sensors have a broker of their own, with a line to each broker that can be cut.</summary>
[Trait("group", "all")]
public sealed class SecondBrokerTests : IAsyncLifetime
{
    private readonly TemporaryFolder _folder = new();
    private readonly TestOutput _log = new();
    private readonly WebhookServer _webhook = new();
    private readonly TcpProxy _toFleet;
    private readonly TcpProxy _toSite;

    // InitializeAsync sets these.
    private EmbeddedBroker _fleet = null!;
    private EmbeddedBroker _site = null!;
    private MqttSession _sensors = null!;

    public SecondBrokerTests()
    {
        _toFleet = new(() => _fleet.Uri.Port);
        _toSite = new(() => _site.Uri.Port);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _fleet = await EmbeddedBroker.StartAsync(new());
        _site = await EmbeddedBroker.StartAsync(new());
        _sensors = await MqttSession.ConnectAsync(new() { Broker = _site.Uri }, new("sensors"), cancellationToken: Stop);
    }

    public async ValueTask DisposeAsync()
    {
        await _sensors.DisposeAsync();
        await _toFleet.DisposeAsync();
        await _toSite.DisposeAsync();
        await _fleet.DisposeAsync();
        await _site.DisposeAsync();
        await _webhook.DisposeAsync();
        await _log.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Alarms_reach_the_webhook_during_a_cut_also_after_a_restart_and_the_fleet_catches_up()
    {
        await using (Join())
        {
            await SendUntilAsync("oven-1", () => ShowsAsync("oven-1", "live", "--list"));
            _toFleet.Cut(staysDown: true);
            await RaiseAsync("oven-2");
            await RaiseAsync("oven-3");
        }

        await using var agent = Join();
        await RaiseAsync("oven-4");
        _toFleet.Restore();

        foreach (var number in Enumerable.Range(2, 3))
        {
            await Eventually.HoldsAsync(() => ShowsAsync($"oven-{number}: heat", "live", "--list", "--format", "json"), _log.ToString);
        }

        await Eventually.HoldsAsync(() => ShowsAsync("oven-3", "alarms"), _log.ToString);
    }

    [Fact]
    public async Task A_lost_broker_of_the_sensors_is_reported_and_no_sensor_is_blamed()
    {
        const string Alert = "BAD  agent bakery: no connection to the sensors' broker";
        string[] doctor = ["doctor", "--state", _folder["other"]];
        await using (Join())
        {
            await SendUntilAsync("oven-1", () => ShowsAsync("oven-1", "live", "--list"));
        }

        _toSite.Cut(staysDown: true);
        await using var agent = Join(silentAfter: "10s");
        await Eventually.HoldsAsync(() => ShowsAsync(Alert, doctor), _log.ToString);

        Assert.Empty(_webhook.Requests);
        Assert.False(await ShowsAsync("that the sensors send", doctor));
        Assert.True(await ShowsAsync("BAD  sensors' broker", [.. doctor, "--sensor-broker", UrlOf(_toSite), "--timeout", "1"]));
        _toSite.Restore();
        await Eventually.HoldsAsync(async () => !await ShowsAsync("no connection", doctor), _log.ToString);
        await Eventually.HoldsAsync(() => ShowsAsync("ok   sensors' broker", [.. doctor, "--sensor-broker", UrlOf(_toSite)]));
    }

    [Fact]
    public async Task A_search_takes_the_window_of_another_site_and_keeps_a_device_of_the_same_name()
    {
        await using var other = await MqttSession.ConnectAsync(new() { Broker = _fleet.Uri }, new("gw-1"), cancellationToken: Stop);
        var form = """{"fields":["heat"],"window":{"samples":7}}"""u8.ToArray();
        await other.PublishAsync("flameedge/live/gw-1/oven/oven-1/state", "{}"u8.ToArray(), retain: true, Stop);
        await other.PublishAsync("flameedge/live/gw-1/oven/model", form, retain: true, Stop);

        await using var search = await SensorSearch.StartAsync(
            new() { Broker = _fleet.Uri },
            new() { Broker = _site.Uri },
            [],
            "gw-2",
            new TestClock(),
            Stop
        );

        await SendUntilAsync("oven-1", () =>
            Task.FromResult(search.Collected.ProposeAll().Datasets is [var one] && $"{one.Telemetry["window"]?["samples"]}" == "7")
        );
    }

    [Fact]
    public void Watch_keeps_the_broker_of_the_sensors_and_gives_its_login_to_no_other()
    {
        var file = new GatewayFile(new(_folder.Path), new() { User = "fleet" }, new());
        file.Create("gw-1", new() { Broker = _site.Uri, User = "site" });
        var first = file.Read().Settings.SensorBroker;

        file.SetSensorBroker(new() { Broker = _fleet.Uri });

        var second = file.Read().Settings.SensorBroker;
        Assert.Equal((_site.Uri, "site"), (first?.Broker, first?.User));
        Assert.Equal(_fleet.Uri, second?.Broker);
        Assert.Null(second?.User);
    }

    private static string UrlOf(TcpProxy line) => $"mqtt://127.0.0.1:{line.Port}";

    private JoinedAgent Join(string silentAfter = "1h")
    {
        File.WriteAllText(_folder["hook"], _webhook.Url.OriginalString);
        File.WriteAllText(
            _folder["agent.json"],
            $$"""
            { "sensorBroker": { "url": "{{UrlOf(_toSite)}}" }, "notify": [{ "urlFile": "hook" }],
              "telemetry": [{ "name": "ovens", "filter": "hall/+", "deviceLevel": 1, "fields": ["heat"], "window": { "samples": 1 } }],
              "monitors": [{ "dataset": "ovens", "silentAfter": "{{silentAfter}}", "limits": [{ "field": "heat", "above": 300 }] }] }
            """
        );
        return new("bakery", UrlOf(_toFleet), _folder["state"], _folder["data"], _log, "--config", _folder["agent.json"]);
    }

    private async Task<bool> ShowsAsync(string text, params string[] command) =>
        (await Outcome.OfAsync([.. command, "--broker", _fleet.Uri.OriginalString])).Output.Contains(text, StringComparison.Ordinal);

    private Task RaiseAsync(string device) =>
        SendUntilAsync(
            device,
            () => Task.FromResult(_webhook.Requests.Any(one => one.Body.Contains(device, StringComparison.Ordinal))),
            400
        );

    private Task SendUntilAsync(string device, Func<Task<bool>> condition, int heat = 220) =>
        Eventually.HoldsAsync(
            async () =>
            {
                await _sensors.PublishAsync($"hall/{device}", Encoding.UTF8.GetBytes($$"""{"heat":{{heat}}}"""), retain: false, Stop);
                return await condition();
            },
            _log.ToString,
            device
        );
}
