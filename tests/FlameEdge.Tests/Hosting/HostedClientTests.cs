using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace FlameEdge.Tests.Hosting;

/// <summary>The client of a host, whose broker and controller may start after it.</summary>
[Trait("group", "broker")]
public sealed class HostedClientTests : IDisposable
{
    private readonly TemporaryFolder _state = new();
    private readonly int _port = FreePort.Find();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _state.Dispose();

    [Fact]
    public async Task Streams_wait_for_a_late_broker_while_other_calls_fail()
    {
        await using var host = await StartAsync(TimeSpan.FromMilliseconds(500));
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();
        var watching = client.WatchAsync(Token).CountAsync(Token).AsTask();

        await Assert.ThrowsAsync<ChannelException>(() => client.ListAgentsAsync(Token));
        await host.LoggedAsync("the client keeps trying");
        Assert.StartsWith(
            "the client: waiting for the broker: cannot reach",
            (await ReadyAsync(host)).Description,
            StringComparison.Ordinal
        );
        await using var broker = await EmbeddedBroker.StartAsync(new() { Port = _port });

        await Eventually.ValueAsync(() => ReadyAsync(host), static ready => ready.Status == HealthStatus.Healthy);
        Assert.False(watching.IsCompleted);
        await host.Program.StopAsync(Token);
        Assert.Equal(0, await watching);
    }

    [Fact]
    public async Task A_stream_that_still_waits_ends_with_the_host()
    {
        await using var host = await StartAsync(Eventually.Limit);
        var watching = host.Program.Services.GetRequiredService<FlameEdgeClient>().WatchJobsAsync(Token).CountAsync(Token).AsTask();

        await host.Program.StopAsync(Token);

        Assert.Equal(0, await watching);
    }

    [Fact]
    public async Task Only_a_controller_that_has_started_can_report_an_unknown_job()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new() { Port = _port });
        await using var host = await StartAsync(Eventually.Limit);
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();
        var watching = client.WatchJobAsync("presses", Token).CountAsync(Token).AsTask();

        await host.LoggedAsync("The controller 'controller' does not answer; the client waits for it.");
        Assert.False(watching.IsCompleted);
        await using var fleet = new FleetHost(
            static flame => flame.AddController(),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{_port}"),
            ("FlameEdge:Controller:State", _state["controller"])
        );
        await fleet.Program.StartAsync(Token);

        await Assert.ThrowsAsync<TopologyException>(() => watching);
    }

    [Fact]
    public async Task A_client_that_is_injected_before_the_start_uses_the_hosts_own_broker_and_the_options_of_all_calls()
    {
        await using var host = new FleetHost(
            static flame =>
                flame.AddClient(static client => client.Name = "desk").AddClient(static client => client.Name += "-2").AddBroker(),
            ("FlameEdge:Broker:Port", $"{_port}")
        );
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();

        await host.Program.StartAsync(Token);

        await Eventually.HoldsAsync(() => client.IsConnected, host.Log.ToString);
        var session = await client.OpenSessionAsync(Token);
        Assert.Equal("desk-2", session.Agent.Value);
    }

    private static async Task<HealthReportEntry> ReadyAsync(FleetHost host) =>
        (await host.Program.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Token)).Entries["flameedge-ready"];

    private async Task<FleetHost> StartAsync(TimeSpan timeout)
    {
        var host = new FleetHost(
            flame => flame.AddClient(client => client.Timeout = timeout),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{_port}")
        );
        await host.Program.StartAsync(Token);
        return host;
    }
}
