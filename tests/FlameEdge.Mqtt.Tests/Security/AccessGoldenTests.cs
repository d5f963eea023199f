using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Access;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests.Security;

/// <summary>What is written for each product, letter by letter, and how filters relate.</summary>
public class AccessGoldenTests
{
    private static readonly AccessList s_list = AccessRules.For(
        new AccessRequest
        {
            Agents = [new("attacker"), new("top")],
            Controllers = [new("boss")],
            Operators = [new("desk")],
            Telemetry = ["plant/%u/vibration"],
        }
    );

    public static TheoryData<string> Products => [.. AccessWriters.All.Keys];

    [Theory]
    [MemberData(nameof(Products))]
    public void The_text_for_a_product_is_the_committed_one(string product)
    {
        var golden = Path.Combine(SharedData.RepositoryRoot, "tests", "FlameEdge.Mqtt.Tests", "Golden", "Access", $"{product}.txt");

        var text = AccessWriters.All[product].Write(s_list);
        if (Environment.GetEnvironmentVariable("FLAMEEDGE_APPROVE") == "1")
        {
            File.WriteAllText(golden, text);
        }

        Assert.Equal(File.ReadAllText(golden), text);
    }

    [Theory]
    [InlineData("mosquitto")]
    [InlineData("nats")]
    [InlineData("emqx")]
    [InlineData("hivemq")]
    [InlineData("embedded")]
    public void A_file_without_a_retired_user_is_the_one_that_is_written_for_the_others(string product)
    {
        var writer = AccessWriters.All[product];
        foreach (var user in s_list.Users.Select(entry => entry.User))
        {
            var rest = RetiredUser.TakeFrom(writer.Write(s_list), product, user);
            Assert.Equal(Lines(writer.Write(new([.. s_list.Users.Where(entry => entry.User != user)]))), Lines(rest!));
        }

        Assert.Null(RetiredUser.TakeFrom(writer.Write(s_list), product, "nobody"));

        static IEnumerable<string> Lines(string text) => text.Split('\n').Where(line => line.Trim().Length > 0);
    }

    [Theory]
    [InlineData("a/+/c", "a/b/c", true)]
    [InlineData("a/+/c", "a/+/c", true)]
    [InlineData("a/+/c", "a/#", false)]
    [InlineData("a/b", "a/+", false)]
    [InlineData("a/#", "a/b/+/c", true)]
    [InlineData("a/b", "a/b/c", false)]
    [InlineData("a/b/c", "a/b", false)]
    [InlineData("#", "$SYS/broker", false)]
    [InlineData("+/x", "$share/x", false)]
    [InlineData("a/+", "a/#", false)]
    public void One_filter_covers_another_or_not(string allowed, string wanted, bool covers) =>
        Assert.Equal(covers, Topology.TopicFilter.Covers(allowed, wanted));

    [Theory]
    [InlineData("sensors/cold-1/temp", "sensors.cold-1.temp")]
    [InlineData("/sensors/temp", "/.sensors.temp")]
    [InlineData("sensors/temp/", "sensors.temp./")]
    [InlineData("sensors//temp", "sensors./.temp")]
    [InlineData("//sensors/temp", "/./.sensors.temp")]
    [InlineData("cold-1.temp", "cold-1//temp")]
    [InlineData("plant/1.2/+/#", "plant.1//2.*.>")]
    public void A_topic_is_the_subject_that_the_documentation_of_NATS_gives_it(string topic, string subject) =>
        Assert.Equal(subject, NatsAccess.Subject(topic));

    [Fact]
    public void A_controller_may_clear_announcements_under_the_fleet_s_discovery_prefix()
    {
        var request = new AccessRequest
        {
            Agents = [],
            Controllers = [new("boss")],
            Discovery = "home/found",
        };

        var controller = Assert.Single(AccessRules.For(request).Users);

        Assert.True(controller.MayWrite("home/found/device/bakery/ovens_oven-1/config"));
        Assert.Contains("home/found/device/#", controller.Read);
        Assert.False(controller.MayWrite("home/found/switch/lamp/config"));
    }

    [Fact]
    public void On_NATS_rights_for_all_below_a_level_hold_for_the_level_too() =>
        Assert.Contains(
            "[\"a\", \"a.>\", \"$MQTT.sub.>\"]",
            AccessWriters.All["nats"].Write(new AccessList([new UserAccess("x", ["b"], ["a/#"])])),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("spBv1.0.dairy.#")]
    [InlineData("spBv1___0.dairy.#")]
    public void On_RabbitMQ_rights_for_Sparkplug_hold_with_and_without_its_option(string key) =>
        Assert.Matches(RabbitMqAccess.Expression(["spBv1.0/dairy/#"]), key);

    [Theory]
    [InlineData("spBv1.0/dairy/#")]
    [InlineData("a/+/c|a/#|b-1/c")]
    [InlineData("a")]
    [InlineData("")]
    public void The_rights_in_an_expression_for_RabbitMQ_can_be_read_again(string filters)
    {
        var all = filters.Split('|', StringSplitOptions.RemoveEmptyEntries);

        Assert.Equal(all, RabbitMqAccess.Filters(RabbitMqAccess.Expression(all)));
    }

    [Theory]
    [InlineData("+")]
    [InlineData("a/b")]
    [InlineData("#")]
    public void A_name_that_would_widen_a_rule_is_refused(string name) =>
        Assert.Throws<TopologyException>(() => AccessRules.For(new AccessRequest { Agents = [new(name)] }));
}
