using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Access;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>Which filters become rights, and how each broker gets them.</summary>
public sealed class SensorFilterTests
{
    [Theory]
    [InlineData("plant/press-+/data", "whole level")]
    [InlineData("plant/#/x", "last one")]
    [InlineData("plant/x+y", "whole level")]
    [InlineData("plant/%u#", "whole level")]
    [InlineData("plant/a\nuser b", "control characters")]
    [InlineData("", "1 to 256")]
    [InlineData("#", "first level")]
    [InlineData("$SYS/#", "first level")]
    [InlineData("+/+/#", "own messages")]
    [InlineData("works/#", "own topics")]
    [InlineData("works/fleet/+/config", "own topics")]
    [InlineData("works.fleet/#", "own topics")]
    [InlineData("+/live/#", "own topics")]
    [InlineData("+/+/+/+/+/command", "own ")]
    [InlineData("%u/#", "own topics")]
    public void A_filter_that_is_malformed_or_covers_the_fleet_is_refused(string filter, string reason)
    {
        var request = new AccessRequest
        {
            Prefix = "works",
            Agents = [new("works")],
            Telemetry = [filter],
        };

        Assert.Contains(reason, Assert.Throws<TopologyException>(() => AccessRules.For(request)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("+/sensor/+/state", "boiler/sensor/heat/state")]
    [InlineData("flameedge/sensors/#", "flameedge/sensors/a")]
    [InlineData("%u/#", "mill/speed")]
    [InlineData("plant/Press 1/data", "plant/Press 1/data")]
    public void A_filter_beside_the_fleets_topics_becomes_a_right(string filter, string topic) =>
        Assert.True(Assert.Single(With(filter).Users).MayRead(topic));

    [Theory]
    [InlineData("mosquitto", "hall/Saw 1/#", "\ntopic read hall/Saw 1/#\n")]
    [InlineData("mosquitto-dynsec", "hall/Saw 1/#", "\"topic\": \"hall/Saw 1/#\"")]
    [InlineData("embedded", "hall/Saw 1/#", "\"hall/Saw 1/#\"")]
    [InlineData("hivemq", "hall/Saw <1>", "<topic>hall/Saw &lt;1&gt;</topic>")]
    [InlineData("emqx", @"hall/Saw 12""\", @"""hall/Saw 12\""\\""]")]
    [InlineData("nats", @"hall/12""\", @"""hall.12\""\\"",")]
    [InlineData("rabbitmq", "hall/Jo's saw", @"|hall\.Jo'\''s\ saw)$'")]
    public void Blanks_and_quotes_are_written_as_the_broker_reads_them(string product, string filter, string text) =>
        Assert.Contains(text, AccessWriters.All[product].Write(With(filter)), StringComparison.Ordinal);

    [Theory]
    [InlineData("mosquitto", "hall/saw ")]
    [InlineData("nats", "hall/Saw 1")]
    [InlineData("nats", "hall/>")]
    [InlineData("emqx", "eq hall/#")]
    [InlineData("emqx", "hall/${clientid}")]
    [InlineData("hivemq", "hall/${{clientid}}")]
    public void A_filter_that_a_broker_would_read_as_another_is_refused(string product, string filter)
    {
        var error = Assert.Throws<TopologyException>(() => AccessWriters.All[product].Write(With(filter)));

        Assert.StartsWith($"'{filter}' cannot be a right on {product}", error.Message, StringComparison.Ordinal);
    }

    private static AccessList With(string filter) => AccessRules.For(new AccessRequest { Agents = [new("mill")], Telemetry = [filter] });
}
