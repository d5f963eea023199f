using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.Configuration;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The page in a real browser at real brokers, after a power cut or a break of its own line.</summary>
[Trait("group", "all")]
public sealed class BreakTests(Chromium chromium)
{
    private const string Agent = "document.querySelector('.agent').dataset.state";
    private const string Job = "document.querySelector('.job .state').textContent";
    private const string Device = "document.querySelector('.tile').dataset.state";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task After_a_power_cut_of_everything_nothing_is_healthy_until_it_reports_again()
    {
        await using var broker = await Mosquitto.StartAsync(new MosquittoSetup());
        await using var line = new TcpProxy(() => broker.Port);
        await using var server = await ServeAsync(broker.Port);
        await using var gateway = await JoinAsync(line.Port);
        await using var tab = await chromium.OpenAsync(server.Address, 360);
        await UntilHealthyAsync(tab);

        await broker.KillAsync();
        line.Cut(staysDown: true);
        await broker.StartAgainAsync(keepsData: false);

        await tab.UntilAsync($"{Device} === 'unknown'");
        await tab.GoToPartAsync("jobs=all");
        await tab.UntilAsync($"{Job} === 'Unknown'");
        await tab.GoToPartAsync("agents=all");
        await tab.UntilAsync($"['unknown', 'lost'].includes({Agent}) && !document.querySelector('.agent').innerText.includes('job wear')");

        line.Restore();
        await UntilHealthyAsync(tab);
    }

    [Theory]
    [InlineData("nats")]
    [InlineData("rabbitmq")]
    public async Task The_page_works_at_other_brokers_and_learns_what_has_happened_while_its_line_was_cut(string kind)
    {
        await using BrokerProcess broker = kind == "nats" ? await NatsServer.StartAsync() : await RabbitMq.StartAsync();
        await using var line = new TcpProxy(() => broker.Port);
        await using var gateway = await JoinAsync(broker.Port);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var listing = ListAsync(gateway, ended.Token);
        await using var server = await ServeAsync(line.Port);
        await using var tab = await chromium.OpenAsync(server.Address);
        await UntilHealthyAsync(tab);

        line.Cut(staysDown: true);
        await tab.UntilAsync("!document.getElementById('trouble').hidden");
        await PostJobAsync(gateway, "paused");
        await WatchedFleet.RaiseAsync(gateway, "press-1", new("Oil is too hot", "major", OpenPage.Noon, "limit", []));
        line.Restore();

        await tab.UntilAsync("document.querySelector('.card[data-state=alarm]').innerText.includes('Oil is too hot')");
        await tab.GoToPartAsync("jobs=all");
        await tab.UntilAsync($"{Job} === 'Paused'");
        await tab.GoToPartAsync("agents=all");
        await tab.UntilAsync($"{Agent} === 'online'");
        await ended.CancelAsync();
        await listing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
    }

    private static async Task UntilHealthyAsync(Tab tab)
    {
        await tab.GoToPartAsync("jobs=all");
        await tab.UntilAsync($"{Job} === 'Running'");
        await tab.GoToPartAsync("agents=all");
        await tab.UntilAsync($"{Agent} === 'online' && document.querySelector('.agent').innerText.includes('job wear')");
        await tab.GoToPartAsync(string.Empty);
        await tab.UntilAsync($"{Device} === 'ok'");
    }

    private static Task<ViewServer> ServeAsync(int port) =>
        ViewServer.StartAsync(
            new ConfigurationBuilder().AddInMemoryCollection([new("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{port}")]).Build(),
            TextWriter.Null,
            TimeProvider.System
        );

    // One session plays the controller with its job, and an agent with one device.
    private static async Task<MqttSession> JoinAsync(int port)
    {
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{port}"), ReconnectAtMost = TimeSpan.FromMilliseconds(500) };
        var gateway = await MqttSession.ConnectAsync(options, new("controller"));
        await AgentsTests.AnnounceAsync(gateway);
        await PostAsync(
            gateway,
            BulletinTopic.OfFleet(gateway.Agent, BulletinKind.State),
            """
            {"agent":"controller","incarnation":1,"state":"busy",
             "work":[{"job":"wear","generation":"0123456789ab","worker":"trainer_0","attempt":1,"phase":"running"}]}
            """
        );
        await PostJobAsync(gateway, "running");
        await WatchedFleet.PostAsync(gateway, "press-1", new() { Device = "Press 1", Since = OpenPage.Noon });
        var devices = """{"datasets":{"presses":["press-1"]}}"""u8.ToArray();
        await gateway.Live.PostAsync(new(gateway.Agent, string.Empty, string.Empty, LiveKind.Devices), devices, Token);
        return gateway;
    }

    private static Task PostJobAsync(MqttSession controller, string state) =>
        PostAsync(
            controller,
            BulletinTopic.OfJob(new("wear"), controller.Agent, BulletinKind.State),
            $$"""{"job":"wear","generation":"0123456789ab","state":"{{state}}","controller":"controller","epoch":1}"""
        );

    // RabbitMQ sends no retained messages for wildcards, so the page needs the controller's names.
    private static async Task ListAsync(MqttSession controller, CancellationToken cancellationToken)
    {
        await foreach (var notice in controller.Bulletin.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Event), cancellationToken))
        {
            if (FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetQuestion) is { Ask: "listing" })
            {
                await PostAsync(
                    controller,
                    notice.Topic with
                    {
                        Agent = controller.Agent,
                    },
                    """{"agents":["controller"],"jobs":["wear"]}"""
                );
            }
        }
    }

    private static Task PostAsync(MqttSession sender, BulletinTopic topic, string json) =>
        sender.Bulletin.PostAsync(topic, Encoding.UTF8.GetBytes(json), Token);
}
