using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>An answer to an alarm is about the windows that caused it, also if they are further apart than <c>raiseAfter</c>.</summary>
public sealed class SlowSensorAnswerTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);

    // A turn comes a little after its window. The history stores whole milliseconds.
    private static readonly TimeSpan s_moment = TimeSpan.FromTicks(12_345);

    [Theory]
    [InlineData("1m", 1, false)]
    [InlineData("1m", 1, true)]
    [InlineData("1m", 3, true)]
    [InlineData("20m", 2, false)]
    [InlineData("20m", 2, true)]
    public async Task A_class_labels_all_windows_of_the_alarm_and_no_other(string raiseAfter, int windows, bool isRestarted)
    {
        var dataset = PlayedRoom.Dataset;
        dataset.Classes = ["cold", "warm"];
        var alarm = new AlarmSettings { RaiseAfter = raiseAfter, Classes = ["warm"] };
        var agent = new PlayedAgent(
            dataset,
            new()
            {
                Dataset = "rooms",
                SilentAfter = "2h",
                Alarm = alarm,
            },
            static () => new PlayedRoom.Thermostat()
        );
        float[] warm = [.. Enumerable.Range(20, windows).Select(static degrees => (float)degrees)];
        foreach (var celsius in warm.Prepend(4))
        {
            await QuarterAsync(agent, celsius);
        }

        if (isRestarted)
        {
            await agent.StopAsync();
            await agent.StartAsync();
        }

        Assert.Equal("class", agent.Alarm("a")?.Kind);
        Assert.Null(agent.Monitor.Requests.Answer("a", "warm"));
        await agent.TurnAsync();

        var rows = await new AnswerRows(agent.State, "rooms", RowForm.Of(dataset)).LearnedAsync(CancellationToken.None);
        Assert.Equal(warm, rows.Select(static row => row.Values[0]));
    }

    [Fact]
    public async Task Usual_ends_an_alarm_that_one_window_has_raised()
    {
        var agent = PlayedRoom.Of("2h", new() { RaiseAfter = "1m" });
        for (var quarter = 0; quarter < 200; quarter++)
        {
            await QuarterAsync(agent, 4 + (quarter % 5 * 0.1f));
        }

        await QuarterAsync(agent, 12);
        Assert.Equal("unusual", agent.Alarm("a")?.Kind);

        Assert.Null(agent.Monitor.Requests.Answer("a", "usual"));
        await agent.PlayAsync(s_moment, s_moment);
        await QuarterAsync(agent, 12);

        Assert.Null(agent.Alarm("a"));
    }

    private static async Task QuarterAsync(PlayedAgent agent, float celsius)
    {
        agent.Measure(celsius);
        await agent.PlayAsync(s_moment, s_moment);
        await agent.PlayAsync(15 * s_minute, s_minute);
    }
}
