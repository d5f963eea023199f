using MQTTnet;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Clients that leave their name to the embedded broker, as <c>mosquitto_sub</c> does.</summary>
[Trait("group", "broker")]
public sealed class GuestTests
{
    [Theory]
    [InlineData(MqttProtocolVersion.V311)]
    [InlineData(MqttProtocolVersion.V500)]
    public async Task Two_clients_without_a_name_are_let_in(MqttProtocolVersion version)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        using var first = new MqttClientFactory().CreateMqttClient();
        using var second = new MqttClientFactory().CreateMqttClient();
        var options = new MqttClientOptionsBuilder()
            .WithTcpServer("127.0.0.1", broker.Port)
            .WithProtocolVersion(version)
            .WithClientId("")
            .WithCleanSession()
            .Build();

        Assert.Equal(
            MqttClientConnectResultCode.Success,
            (await first.ConnectAsync(options, TestContext.Current.CancellationToken)).ResultCode
        );
        Assert.Equal(
            MqttClientConnectResultCode.Success,
            (await second.ConnectAsync(options, TestContext.Current.CancellationToken)).ResultCode
        );
        await second.PingAsync(TestContext.Current.CancellationToken);
        await first.PingAsync(TestContext.Current.CancellationToken);
    }
}
