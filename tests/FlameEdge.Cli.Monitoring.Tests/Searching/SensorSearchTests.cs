using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Cli.Searching;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Testing;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Cli.Tests.Searching;

/// <summary>The search and <c>watch --list</c> at a broker.</summary>
[Trait("group", "broker")]
public sealed class SensorSearchTests : Tool
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_search_hears_sensors_and_other_agents()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var sender = await MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("sender"), cancellationToken: Cancel);
        await SendAsync(sender, "flameedge/live/gw-1/saw/saw-1/state", "{}", isRetained: true);
        await SendAsync(sender, "flameedge/live/gw-1/saw/model", "{'fields':['heat'],'window':{'samples':7}}", isRetained: true);
        var clock = new TestClock();
        await using var search = await SensorSearch.StartAsync(new() { Broker = broker.Uri }, sensors: null, [], "gw-2", clock, Cancel);

        await SendAsync(sender, "plant/saw-1", "{'heat':1}");
        await SendAsync(sender, "plant/saw-2", "{'heat':1}");
        await Eventually.HoldsAsync(() => search.Propose(settings: null).Topics == 2);
        clock.Advance(TimeSpan.FromSeconds(10));

        var proposal = await Eventually.ValueAsync(
            () => Task.FromResult(search.Propose(settings: null)),
            static found => found is { Topics: 2, LeftOut.Count: 1, Notes.Count: 1 }
        );
        var dataset = Assert.Single(proposal.Datasets);
        Assert.Equal("saw plant/saw-2 7", $"{dataset.Name} {dataset.Telemetry["filter"]} {dataset.Telemetry["window"]?["samples"]}");
        Assert.Equal([("saw-1", "watched by gw-1")], proposal.LeftOut);
        Assert.Empty(search.Propose(proposal.ToSettings()).Datasets);
    }

    [Fact]
    public async Task After_its_start_a_search_receives_no_states_of_other_agents()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new LineProxy(() => broker.Uri.Port);
        await using var sender = await MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("sender"), cancellationToken: Cancel);
        var clock = new TestClock();
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{line.Port}") };
        await using var search = await SensorSearch.StartAsync(options, sensors: null, ["plant/#"], "gw-2", clock, Cancel);
        clock.Advance(TimeSpan.FromSeconds(5));
        await Eventually.HoldsAsync(() => line.Count(PacketType.UnsubAck) == 1);

        await SendAsync(sender, "flameedge/live/gw-1/saw/saw-1/state", "{}");
        await SendAsync(sender, "plant/saw-2", "{'heat':1}");
        await Eventually.HoldsAsync(() => search.Propose(settings: null).Topics == 1);

        Assert.Equal(1, line.Count(PacketType.Publish));
    }

    [Theory]
    [InlineData("", 2)]
    [InlineData("""{"datasets":{"saw":["saw-2"]}}""", 1)]
    [InlineData("""{"datasets":{"saw":["saw-2"]},"more":1}""", 0)]
    public void A_complete_list_of_another_agent_frees_the_devices_that_it_lacks(string list, int freed)
    {
        var others = new OtherAgents("gw-2");
        others.Add(new(new("gw-1"), "saw", "saw-1", LiveKind.State), "{}"u8.ToArray());
        others.Add(new(new("gw-1"), "saw", "saw-2", LiveKind.State), "{}"u8.ToArray());
        others.Add(new(new("gw-3"), "saw", "saw-3", LiveKind.State), "{}"u8.ToArray());

        others.Add(new(new("gw-1"), string.Empty, string.Empty, LiveKind.Devices), Encoding.UTF8.GetBytes(list));

        Assert.Equal(freed, others.Freed);
        Assert.Equal(freed == 0 ? "gw-1" : null, others.WatcherOf("saw-1", []));
    }

    [Fact]
    public async Task A_login_with_few_rights_is_asked_for_a_filter_and_works_with_one()
    {
        var passwords = Path.Combine(Folder, "passwords");
        new PasswordBook(passwords).Set("gw-2", "secret");
        var rights = new AccessList([new("gw-2", [], ["plant/#"])]);
        await using var broker = await EmbeddedBroker.StartAsync(new() { PasswordFile = passwords, Access = rights });
        var options = new MqttOptions { Broker = broker.Uri, PasswordFile = Write("password", "secret") };

        var refusal = await Assert.ThrowsAsync<ChannelException>(() =>
            SensorSearch.StartAsync(options, sensors: null, [], "gw-2", new TestClock(), Cancel)
        );
        await using var search = await SensorSearch.StartAsync(options, sensors: null, ["plant/#"], "gw-2", new TestClock(), Cancel);

        Assert.Contains("all topics (#); name your sensors' topics with a filter", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("other agents' messages", Assert.Single(search.Propose(settings: null).Notes), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_list_prints_settings_of_an_embedded_profile()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using (var sender = await MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("sender"), cancellationToken: Cancel))
        {
            await SendAsync(sender, "zigbee2mqtt/Cellar", "{'temperature':12.5,'humidity':70}", isRetained: true);
        }

        // On a slow machine the retained message may miss so short a time.
        var outcome = await Eventually.ValueAsync(
            () => Outcome.OfAsync("watch", "zigbee2mqtt/#", "--list", "--listen", "100ms", "--broker", broker.Uri.OriginalString),
            static found => !found.Output.Contains("No message", StringComparison.Ordinal)
        );

        Assert.Equal(ExitCode.Ok, outcome.Code);
        var settings = JsonNode.Parse(outcome.Output[outcome.Output.IndexOf('{', StringComparison.Ordinal)..]);
        Assert.Equal("climate 3h", $"{settings?["telemetry"]?[0]?["name"]} {settings?["monitors"]?[0]?["firstSilentAfter"]}");
    }

    [Theory]
    [InlineData("--list", "--broker")]
    [InlineData("--list a/#/b", "# must be the last one")]
    [InlineData("--list --listen 30", "--listen '30' must be a time")]
    [InlineData("--list mqtt://localhost", "write --broker before")]
    [InlineData("--list --lisen", "no such option")]
    [InlineData("year.csv", "write --file before")]
    [InlineData("--list --file year.csv", "--list has no effect with --file")]
    public async Task A_wrong_command_line_is_explained(string words, string named) =>
        (await Outcome.OfAsync(["watch", .. words.Split(' ')])).IsRefusal(ExitCode.BadJob, named);

    [Fact]
    public async Task The_simulator_runs_with_messages_less_than_a_millisecond_apart()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        var profile = Path.Combine(SharedData.RepositoryRoot, "firmware-profiles", "stm32");

        var outcome = await Outcome.OfAsync(
            "sensor",
            "simulate",
            profile,
            "--speed",
            "1000",
            "--for",
            "0.1",
            "--broker",
            broker.Uri.OriginalString
        );

        Assert.Equal((ExitCode.Ok, string.Empty), (outcome.Code, outcome.Error));
    }

    [Fact]
    public async Task The_simulator_sends_its_first_messages_however_short_its_time_is()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        var profile = Path.Combine(SharedData.RepositoryRoot, "firmware-profiles", "esphome");

        var outcome = await Outcome.OfAsync("sensor", "simulate", profile, "--for", "0.001", "--broker", broker.Uri.OriginalString);

        Assert.Equal((ExitCode.Ok, string.Empty), (outcome.Code, outcome.Error));
        await using var reader = SensorMessages.FeedOf(new() { Broker = broker.Uri }, "reader");
        var retained = reader.WatchAsync("+/sensor/+/state", Cancel).Take(2).Select(static one => one.Topic).ToListAsync(Cancel);
        Assert.Equal(
            ["sensor-1/sensor/humidity/state", "sensor-1/sensor/temperature/state"],
            (await retained.AsTask().WaitAsync(Eventually.Limit, TimeProvider.System, Cancel)).Order(StringComparer.Ordinal)
        );
    }

    private static Task SendAsync(MqttSession sender, string topic, string json, bool isRetained = false) =>
        sender.PublishAsync(topic, Encoding.UTF8.GetBytes(json.Replace('\'', '"')), isRetained, Cancel);
}
