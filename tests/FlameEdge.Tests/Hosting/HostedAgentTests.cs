using System.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace FlameEdge.Tests.Hosting;

/// <summary>Agents and a broker that live in the host of another program.</summary>
[Trait("group", "broker")]
public class HostedAgentTests
{
    [Fact]
    [Trait("long", "reaction-times")]
    public async Task An_agent_joins_with_its_host_and_leaves_with_it_within_five_seconds()
    {
        var port = FreePort.Find();
        await using var host = new FleetHost(
            builder =>
                builder
                    .AddBroker()
                    .AddClient()
                    .AddAgent(agent => agent.Name = "press-1")
                    .AddDataset("presses", static _ => FleetHost.RowsAsync),
            ("FlameEdge:Broker:Port", $"{port}"),
            ("FlameEdge:Agent:labels:hall", "3"),
            ("FlameEdge:Agent:limits:threads", "2"),
            ("FlameEdge:Agent:limits:isMetered", "True")
        );
        await host.Program.StartAsync(TestContext.Current.CancellationToken);

        var birth = await FleetHost.BirthOfAsync(new Uri($"mqtt://127.0.0.1:{port}"), "press-1");
        Assert.Equal("3", birth.Labels["hall"]);
        Assert.Equal(2, birth.Limits.Threads);
        Assert.True(birth.Limits.IsMetered);
        Assert.Equal(["presses"], birth.Datasets.Select(static dataset => dataset.Name));
        await host.ReadyAsync();
        Assert.Null(await host.WhyNotAsync("live"));
        await host.LoggedAsync("press-1 has joined the fleet");

        Assert.Equal(
            ["press-1"],
            (
                await host.Program.Services.GetRequiredService<FlameEdgeClient>().ListAgentsAsync(TestContext.Current.CancellationToken)
            ).Select(static agent => agent.Name)
        );
        var start = Stopwatch.GetTimestamp();
        await host.Program.StopAsync(TestContext.Current.CancellationToken);
        TimeTaken.AtMost(TimeSpan.FromSeconds(5), start);
    }

    [Fact]
    public async Task An_agent_and_a_client_take_several_addresses_from_their_host()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        using var closed = new ClosedPort();
        await using var host = new FleetHost(
            static builder => builder.AddClient().AddAgent(static agent => agent.Name = "press-1"),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{closed.Number},{broker.Uri}")
        );
        await host.Program.StartAsync(TestContext.Current.CancellationToken);
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();

        Assert.True((await FleetHost.BirthOfAsync(broker.Uri, "press-1")).IsCluster);
        await Eventually.HoldsAsync(async () =>
            await client.ListAgentsAsync(TestContext.Current.CancellationToken) is [{ Name: "press-1" }]
        );
    }

    [Fact]
    public async Task Wrong_settings_end_the_start_with_the_name_of_each_key()
    {
        await using var host = new FleetHost(
            static builder => builder.AddBroker().AddAgent(),
            ("FlameEdge:Agent:limits:threads", "many"),
            ("FlameEdge:Agent:nmae", "press-1"),
            ("FlameEdge:Agent:logLevel", "debug"),
            ("FlameEdge:Mqtt:KeepAlive", "soon"),
            ("FlameEdge:Broker:Prot", "1883")
        );

        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(() =>
            host.Program.StartAsync(TestContext.Current.CancellationToken)
        );

        Assert.All(["FlameEdge:Mqtt:KeepAlive", "Prot"], key =>
            Assert.Contains(refusal.Failures, failure => failure.Contains(key, StringComparison.Ordinal))
        );
        await using var second = new FleetHost(
            static builder => builder.AddAgent(),
            ("FlameEdge:Agent:limits:threads", "many"),
            ("FlameEdge:Agent:nmae", "press-1"),
            ("FlameEdge:Agent:logLevel", "debug")
        );
        refusal = await Assert.ThrowsAsync<OptionsValidationException>(() =>
            second.Program.StartAsync(TestContext.Current.CancellationToken)
        );
        Assert.All(["FlameEdge:Agent:limits:threads", "FlameEdge:Agent:nmae", "FlameEdge:Agent:logLevel"], key =>
            Assert.Contains(refusal.Failures, failure => failure.Contains(key, StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Two_agents_of_one_name_are_refused()
    {
        await using var host = new FleetHost(static builder =>
            builder.AddBroker().AddAgent(static agent => agent.Name = "press-1").AddAgent(static agent => agent.Name = "press-1")
        );

        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(() =>
            host.Program.StartAsync(TestContext.Current.CancellationToken)
        );

        Assert.Contains("2 services of this host have the name 'press-1'", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_broker_an_agent_is_live_and_not_ready()
    {
        using var closed = new ClosedPort();
        await using var host = new FleetHost(
            static builder => builder.AddAgent(static agent => agent.Name = "alone"),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{closed.Number}")
        );
        await host.Program.StartAsync(TestContext.Current.CancellationToken);
        var health = host.Program.Services.GetRequiredService<HealthCheckService>();

        await host.LoggedAsync("keeps trying");

        var report = await health.CheckHealthAsync(TestContext.Current.CancellationToken);
        Assert.Equal(HealthStatus.Healthy, report.Entries["flameedge-live"].Status);
        Assert.Equal(HealthStatus.Unhealthy, report.Entries["flameedge-ready"].Status);
        Assert.Contains("agent 'alone': waiting for the broker", report.Entries["flameedge-ready"].Description, StringComparison.Ordinal);
    }
}
