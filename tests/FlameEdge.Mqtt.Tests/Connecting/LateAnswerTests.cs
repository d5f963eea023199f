using System.Net;
using System.Net.Sockets;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>The time of the first connection is over although the broker listens, as on a busy machine.</summary>
[Trait("group", "broker")]
public sealed class LateAnswerTests
{
    [Fact]
    public async Task A_broker_that_listens_gets_one_more_attempt()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var connections = 0;
        await using var cable = new TcpProxy(() => ++connections == 1 ? ((IPEndPoint)silent.LocalEndpoint).Port : broker.Port);
        var time = new TestClock();
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{cable.Port}"), ConnectTimeout = TimeSpan.FromMinutes(1) };

        var connecting = MqttSession.ConnectAsync(options, new("busy"), time, cancellationToken: TestContext.Current.CancellationToken);
        await Eventually.HoldsAsync(silent.Pending);
        time.Advance(options.StartTimeout);

        await using var session = await connecting.WaitAsync(Eventually.Limit, TestContext.Current.CancellationToken);
        Assert.True(session.IsConnected);
    }

    [Fact]
    public async Task A_port_that_never_answers_is_not_blamed_on_a_firewall()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var options = new MqttOptions
        {
            Broker = new($"mqtt://127.0.0.1:{((IPEndPoint)silent.LocalEndpoint).Port}"),
            StartTimeout = TimeSpan.FromMilliseconds(100),
        };

        var error = await Assert.ThrowsAsync<ChannelException>(() =>
            MqttSession.ConnectAsync(options, new("busy"), cancellationToken: TestContext.Current.CancellationToken)
        );

        Assert.Contains("its port is open", error.Message, StringComparison.Ordinal);
    }
}
