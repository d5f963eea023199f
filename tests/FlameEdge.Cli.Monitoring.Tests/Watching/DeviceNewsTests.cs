using FlameEdge.Channels;
using FlameEdge.Cli.Watching;
using static FlameEdge.Cli.Tests.Live.Devices;

namespace FlameEdge.Cli.Tests.Watching;

public sealed class DeviceNewsTests
{
    [Fact]
    public void An_alarm_has_one_line_when_it_begins_and_one_when_it_ends()
    {
        var news = new DeviceNews();
        LiveMessage[][] steps =
        [
            [StateOf("p1")],
            [StateOf("p1"), AlarmOf("p1", "p1: unusual for 30 s")],
            [StateOf("p1"), AlarmOf("p1", "p1: unusual for 2 min")],
            [StateOf("p1"), QuestionOf("p1", "w1", "ok", "leak")],
            [StateOf("p1"), QuestionOf("p1", "w1", "ok", "leak")],
        ];

        string[] lines = [.. steps.SelectMany(step => news.Of(Of(step)[0]))];

        Assert.Equal(
            ["ALARM  p1: unusual for 30 s", "p1: the alarm is over", "p1: it may have shown leak. What is it? Answer on the dashboard."],
            lines
        );
    }
}
