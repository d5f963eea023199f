using MQTTnet.Exceptions;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt.Tests;

public sealed class ProtocolChoiceTests
{
    [Theory]
    [InlineData(false, MqttProtocolVersion.V311)]
    [InlineData(true, MqttProtocolVersion.V500)]
    public void Two_hang_ups_mean_an_old_broker_only_if_it_never_accepted_MQTT_5(bool hasAccepted, MqttProtocolVersion next)
    {
        var choice = new ProtocolChoice();
        if (hasAccepted)
        {
            choice.TookNew();
        }

        choice.TookOldAfter(new MqttCommunicationException("closed"));
        choice.TookOldAfter(new MqttCommunicationException("closed"));

        Assert.Equal(next, choice.First("auto"));
    }
}
