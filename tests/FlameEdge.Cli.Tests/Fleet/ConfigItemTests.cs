using System.Text;
using FlameEdge.Cli.Operating;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary><c>fleet config</c> changes single items of lists, and names the items that a list removes.</summary>
[Trait("group", "broker")]
public sealed class ConfigItemTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    private const string Posted = """{"monitors":[{"dataset":"a","model":"m"},{"dataset":"b"}]}""";

    [Theory]
    [InlineData(
        Posted,
        "monitors.b.questionsPerDay=5",
        """{"monitors":[{"dataset":"a","model":"m"},{"dataset":"b","questionsPerDay":5}]}"""
    )]
    [InlineData(Posted, "monitors.a.model", """{"monitors":[{"dataset":"a"},{"dataset":"b"}]}""")]
    [InlineData(Posted, "monitors.a", """{"monitors":[{"dataset":"b"}]}""")]
    [InlineData("{}", "monitors.a.silentAfter=5m", """{"monitors.a.silentAfter":"5m"}""")]
    [InlineData("{}", "monitors.a={}", """{"monitors.a":{"dataset":"a"}}""")]
    [InlineData("""{"monitors.a.model":"m","monitors.ab.model":"m"}""", "monitors.a", """{"monitors.ab.model":"m"}""")]
    [InlineData("""{"monitors.a.model":"m"}""", "monitors=[]", """{"monitors":[]}""")]
    public void A_posted_list_is_changed_in_place_and_the_devices_own_by_a_key(string before, string option, string after)
    {
        var change = option.Contains('=', StringComparison.Ordinal) ? ConfigChange.Of([option], []) : ConfigChange.Of([], [option]);

        Assert.Equal(after, Encoding.UTF8.GetString(change.Apply(Encoding.UTF8.GetBytes(before), "gw")));
    }

    [Fact]
    public async Task A_list_that_removes_items_takes_effect_with_a_warning()
    {
        await using var device = await fleet.JoinAsync("shed");
        var added = await ConfigureAsync(
            """telemetry.saw={"filter":"shed/saw","fields":["v"],"window":{"samples":8}}""",
            """telemetry.fan={"filter":"shed/fan","fields":["v"],"window":{"samples":8}}""",
            "monitors.saw={}",
            "monitors.fan={}"
        );
        Assert.Equal((0, "shed: in force\n", ""), (added.Code, added.Output, added.Error));

        var replaced = await ConfigureAsync("""monitors=[{"dataset":"saw"}]""");

        Assert.Equal((0, "shed: in force\n"), (replaced.Code, replaced.Output));
        Assert.StartsWith("warning: shed: this removes monitors.fan.", replaced.Error, StringComparison.Ordinal);
        (await ConfigureAsync("monitors.fan.model=cnc")).IsRefusal(ExitCode.BadJob, "monitors has no item 'fan'; it has saw");
        (await ConfigureAsync("monitors.saw.silentAfter=soon")).IsRefusal(ExitCode.BadJob, "'soon'");
        (await ConfigureAsync("monitors[0].model=cnc")).IsRefusal(ExitCode.BadJob, "name the item: monitors.NAME.KEY");

        await device.StopAsync();
        var away = await ConfigureAsync("monitors=[]", "telemetry=[]");
        Assert.Contains("this removes monitors.saw.", away.Error, StringComparison.Ordinal);
        Assert.Contains("'telemetry' replaces the gateway's own list", away.Error, StringComparison.Ordinal);
    }

    private Task<Outcome> ConfigureAsync(params string[] keys) =>
        fleet.AskAsync(["fleet", "config", "shed", .. keys.SelectMany(static key => new[] { "--set", key })]);
}
