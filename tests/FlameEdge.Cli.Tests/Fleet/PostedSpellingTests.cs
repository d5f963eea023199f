using System.Text;
using FlameEdge.Cli.Operating;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary><c>fleet config</c> posts the spelling that released agents accept.</summary>
public sealed class PostedSpellingTests
{
    [Theory]
    [InlineData("limits.isMetered=yes", """{"limits":{"isMetered":true}}""")]
    [InlineData("limits.memoryBytes=512MB", """{"limits":{"memoryBytes":512000000}}""")]
    [InlineData("limits.power=Solar", """{"limits":{"power":"solar"}}""")]
    [InlineData("labels.open=yes", """{"labels":{"open":"yes"}}""")]
    [InlineData("monitors.pumps.peers=on", """{"monitors.pumps.peers":true}""")]
    [InlineData("monitors.pumps.alarm.raiseAfter=5 m", """{"monitors.pumps.alarm.raiseAfter":"5m"}""")]
    [InlineData("""telemetry.pumps.window={"//":"a","samples":"8.0"}""", """{"telemetry.pumps.window":{"samples":8}}""")]
    [InlineData("datasets.log.window.samples=\"8.0\"", """{"datasets.log.window.samples":8}""")]
    [InlineData(
        """monitors=[{"//":"a","dataset":"pumps","silentAfter":"Never"}]""",
        """{"monitors":[{"dataset":"pumps","silentAfter":"never"}]}"""
    )]
    public void A_new_value_is_rewritten(string change, string posted) =>
        Assert.Equal(posted, Encoding.UTF8.GetString(ConfigChange.Of([change], []).Apply(default, "gw")));

    [Fact]
    public void What_another_client_has_posted_is_rewritten_too() =>
        Assert.Equal(
            """{"limits":{"dailyBytes":1024},"logLevel":"debug"}""",
            Encoding.UTF8.GetString(ConfigChange.Of(["logLevel=DEBUG"], []).Apply("""{"limits":{"dailyBytes":"1KiB"}}"""u8.ToArray(), "gw"))
        );
}
