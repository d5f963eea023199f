using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Tests.Control.Jobs;

public sealed class KeptConfigsTests
{
    [Theory]
    [InlineData(2001, 8)]
    [InlineData(257, 65_536)]
    public void Above_a_limit_the_oldest_configuration_is_deleted_with_a_warning(int count, int bytes)
    {
        var configs = new KeptConfigs();
        var effects = new Effects();
        for (var index = 0; index < count; index++)
        {
            configs.Keep($"gw-{index}", new byte[bytes]);
        }

        configs.Store(effects);

        Assert.Equal((count - 1, "gw-1", true), (configs.All.Count, configs.All[0].Agent, effects.HasWaste));
        Assert.Contains("gateway gw-0 ", Assert.Single(effects.Warnings), StringComparison.Ordinal);
    }
}
