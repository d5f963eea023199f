using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Access.Files;

namespace FlameEdge.Mqtt.Tests.Security;

public sealed class RightsRewriteTests
{
    [Theory]
    [InlineData("mosquitto-dynsec", """{"commands":[{"command":"createClient","username":"\ud800"}]}""")]
    [InlineData("mosquitto-dynsec", """{"commands":[{"\ud800":1}]}""")]
    [InlineData("embedded", """{"users":[{"user":"\ud800","write":[],"read":[]}]}""")]
    public void A_damaged_file_is_reported_as_a_loss(string product, string former)
    {
        var rewrite = RightsRewrite.Of(AccessWriters.All[product], new([]), former, "flameedge", removesOthers: false);

        Assert.Contains("is not a rights file", Assert.Single(rewrite.Losses), StringComparison.Ordinal);
    }
}
