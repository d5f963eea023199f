using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Live.Devices;

public sealed class FirstReadingsTests
{
    [Theory]
    [InlineData("'filter':'plugs/+'")]
    [InlineData("'topics':{'power':'plugs/+'}")]
    public async Task A_device_shows_its_readings_until_its_first_long_window_is_complete(string topics)
    {
        var keys = $"{topics},'deviceLevel':1,'fields':['power'],'window':{{'seconds':600}},'features':['mean']";
        var agent = new PlayedAgent(Assert.Single(PlayedIntake.Read(keys).Sources), new() { Dataset = "test" });
        await agent.StartAsync();
        var step = TimeSpan.FromSeconds(5);

        await agent.PlayAsync(step, step, Send);
        var atOnce = agent.Shown("fridge")?.Values;
        await agent.PlayAsync(3 * step, step, Send);
        var soon = agent.Shown("fridge")?.Values;
        await agent.PlayAsync(TimeSpan.FromMinutes(22), step, Send);

        Assert.Null(atOnce);
        Assert.Equal([KeyValuePair.Create("power", 81.5)], soon);
        Assert.Equal([KeyValuePair.Create("power mean", 81.5)], agent.Shown("fridge")?.Values);

        void Send() => agent.Send("plugs/fridge", """{"power":81.5}""");
    }
}
