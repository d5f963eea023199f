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

    [Fact]
    public void A_kept_NATS_user_of_an_earlier_version_is_limited_to_MQTT_once_and_other_users_stay_as_they_are()
    {
        const string Rights = """permissions: { subscribe: { allow: ["plant.>", "$MQTT.sub.>"] } }""";
        const string Service = """{ user: "billing", password: "secret" }""";
        var former = $$"""authorization { users = [ { user: "CN=meter", {{Rights}} }, {{Service}} ] }""";

        var text = Rewritten(Rewritten(former));

        Assert.Contains($"""user: "CN=meter", allowed_connection_types: ["MQTT", "MQTT_WS"], {Rights}""", text, StringComparison.Ordinal);
        Assert.Contains(Service, text, StringComparison.Ordinal);

        static string Rewritten(string text) =>
            RightsRewrite.Of(AccessWriters.All["nats"], new([]), text, "flameedge", removesOthers: false).Text;
    }
}
