using FlameEdge.Hosting;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Tests.Hosting;

/// <summary>The health checks of a host, from before its start until after its end.</summary>
[Trait("group", "broker")]
public class HostHealthTests
{
    [Fact]
    public async Task A_host_is_ready_only_between_its_start_and_its_stop()
    {
        await using var host = new FleetHost(static builder => builder.AddBroker().AddController().AddAgent(static one => one.Name = "a"));

        Assert.Equal(
            "the embedded broker: has not started; a controller: has not started; agent 'a': has not started",
            await host.WhyNotAsync("ready")
        );
        Assert.Null(await host.WhyNotAsync("live"));

        await host.StartAsync();
        await host.ReadyAsync();
        await host.Program.StopAsync(TestContext.Current.CancellationToken);

        const string Stopped = "the embedded broker: has stopped; controller 'controller': has stopped; agent 'a': has stopped";
        Assert.Equal(Stopped, await host.WhyNotAsync("ready"));
        Assert.Equal(Stopped, await host.WhyNotAsync("live"));
    }

    [Fact]
    public async Task An_agent_and_a_controller_wait_for_a_late_broker_and_report_it_and_its_loss()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new TcpProxy(() => broker.Port);
        line.Cut(staysDown: true);
        await using var host = new FleetHost(
            static builder => builder.AddController().AddAgent(static agent => agent.Name = "a"),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{line.Port}"),
            ("FlameEdge:Mqtt:StartTimeout", "00:00:02"),
            ("FlameEdge:Mqtt:ReconnectAtMost", "00:00:00.3")
        );
        await host.StartAsync();

        await host.LoggedAsync("the agent keeps trying");
        await host.LoggedAsync("Trying again.");
        await BothWaitAsync();
        line.Restore();
        await host.ReadyAsync();
        line.Cut(staysDown: true);
        await BothWaitAsync();

        async Task BothWaitAsync()
        {
            await Eventually.HoldsAsync(async () =>
                await host.WhyNotAsync("ready") is { } why
                && why.Contains("agent 'a': waiting for the broker", StringComparison.Ordinal)
                && why.Contains("controller 'controller': waiting for the broker", StringComparison.Ordinal)
                && why.Contains($"127.0.0.1:{line.Port}", StringComparison.Ordinal)
            );
            Assert.Null(await host.WhyNotAsync("live"));
        }
    }

    [Fact]
    public async Task An_agent_without_its_sensors_broker_is_not_ready()
    {
        using var closed = new ClosedPort();
        await using var host = new FleetHost(
            static builder => builder.AddBroker().AddAgent(static agent => agent.Name = "a"),
            ("FlameEdge:Agent:sensorBroker:url", $"mqtt://127.0.0.1:{closed.Number}")
        );
        await host.StartAsync();

        await host.LoggedAsync("a has joined the fleet");

        Assert.Equal("agent 'a': waiting for the sensors' broker", await host.WhyNotAsync("ready"));
    }

    [Fact]
    public void A_long_attempt_to_connect_is_live_and_a_loop_that_stands_still_is_not()
    {
        var clock = new TestClock();
        var mqtt = new MqttOptions { StartTimeout = TimeSpan.FromMinutes(2) };
        var life = new ServiceLife("a controller");
        var status = life.Start("controller 'c'", $"{mqtt.Broker}", mqtt, clock);

        clock.Advance(TimeSpan.FromMinutes(3));
        Assert.Null(life.WhyNotLive);
        status.Connected(static () => true);
        Assert.Null(life.WhyNotLive);
        clock.Advance(TimeSpan.FromSeconds(31));

        Assert.StartsWith("controller 'c': its main loop has stood still", life.WhyNotLive, StringComparison.Ordinal);
    }
}
