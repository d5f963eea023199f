using System.Net;
using System.Net.Sockets;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests;

[Trait("group", "broker")]
public class TakenPortTests
{
    [Fact]
    public async Task A_test_broker_whose_port_is_taken_starts_on_another()
    {
        using var other = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

        await using var broker = await Mosquitto.StartAsync(
            (home, port) =>
            {
                if (!other.IsBound)
                {
                    other.Bind(new IPEndPoint(IPAddress.Loopback, port));
                    other.Listen();
                }

                return new MosquittoSetup().Lines(home, port);
            }
        );

        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{broker.Port}") };
        await using var session = await MqttSession.ConnectAsync(options, new("press-1"));
        Assert.True(session.IsConnected);
    }
}
