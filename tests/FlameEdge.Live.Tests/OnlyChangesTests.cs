using FlameEdge.Live.Settings;
using FlameEdge.Tests.Telemetry;

namespace FlameEdge.Tests.Live;

/// <summary>A plug that is switched off, and reports only its energy each minute.</summary>
public sealed class OnlyChangesTests
{
    [Theory]
    [InlineData("true", false)]
    [InlineData("false", true)]
    public async Task An_unchanged_value_is_not_missing_but_a_dead_plug_is(string key, bool hasAlarm)
    {
        var minute = TimeSpan.FromMinutes(1);
        var agent = new PlayedAgent(
            PlayedReader.SettingsOf($""" "filter":"+/events", "deviceLevel":0, "fields":["power"], "onlyChanges":{key} """).Sources[0],
            MonitorReading.Read("""[{"dataset":"x","silentAfter":"10m"}]"""u8).For(["x"]).Monitors[0]
        );

        await agent.PlayAsync(5 * minute, minute, () => agent.Send("plug/events", """{"power":0}"""u8.ToArray()));
        await agent.PlayAsync(60 * minute, minute, () => agent.Send("plug/events", """{"energy":7}"""u8.ToArray()));
        Assert.Equal(hasAlarm, agent.Raised.Count > 0);

        await agent.PlayAsync(15 * minute, minute);
        Assert.NotNull(agent.Alarm("plug"));
    }
}
