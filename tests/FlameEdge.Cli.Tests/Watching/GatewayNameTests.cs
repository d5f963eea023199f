using FlameEdge.Cli.Watching;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Tests.Watching;

public sealed class GatewayNameTests
{
    private const string Longest = "a-very-long-name-of-a-small-computer";

    private static readonly Dictionary<string, bool> s_fleet = new(StringComparer.Ordinal)
    {
        ["raspberrypi"] = true,
        ["raspberrypi-2"] = false,
        [Longest] = true,
    };

    [Theory]
    [InlineData(null, "Cellar", "cellar")]
    [InlineData(null, "raspberrypi", "raspberrypi-3")]
    [InlineData(null, Longest, "a-very-long-name-of-a-small-co-2")]
    [InlineData("raspberrypi-2", "cellar", "raspberrypi-2")]
    public void A_new_gateway_takes_another_agents_name_only_on_request(string? given, string machine, string name) =>
        Assert.Equal(name, GatewayName.Choose(given, machine, s_fleet));

    [Fact]
    public void The_name_of_a_running_agent_is_refused() =>
        Assert.Throws<TopologyException>(static () => GatewayName.Choose("raspberrypi", "cellar", s_fleet));
}
