using FlameEdge.Live.Settings;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>A dataset that the agent does not see as a whole has an alarm under <c>all</c>.</summary>
public sealed class ImpairmentTests
{
    private const string Why = "9 of 10 messages are dropped";
    private static readonly TimeSpan s_moment = TimeSpan.FromSeconds(2);

    [Theory]
    [InlineData(true, 0)]
    [InlineData(true, 1)]
    [InlineData(true, 4)]
    [InlineData(false, 0)]
    [InlineData(false, 1)]
    public void It_is_shown_with_any_number_of_devices_and_ends_with_its_cause(bool hasDevices, int count)
    {
        var played = new PlayedMonitor(hasDevices: hasDevices);
        var windows = Windows(count, hasDevices);
        played.Play(s_moment, windows);

        played.Monitor.Impair(Why);
        played.Play(s_moment, windows);
        var alarm = played.Alarm("all");
        Assert.Equal(($"presses: {Why}", "silent", "major"), (alarm?.Text, alarm?.Kind, alarm?.Severity));
        Assert.Equal((true, Why), (played.State("all")?.Alarm, played.State("all")?.Text));

        played.Monitor.Impair(null);
        played.Play(s_moment, windows);
        Assert.Null(played.Alarm("all"));
        Assert.Equal(count == 4 || (!hasDevices && count == 1) ? false : null, played.State("all")?.Alarm);
    }

    [Fact]
    public void Another_text_keeps_the_time_of_the_alarm_and_the_same_text_costs_no_message()
    {
        var played = new PlayedMonitor();
        played.Monitor.Impair(Why);
        played.Play(s_moment);
        var time = played.Alarm("all")?.Time;
        var posts = played.Posts;

        played.Monitor.Impair(Why);
        played.Play(s_moment);
        Assert.Equal(posts, played.Posts);

        played.Monitor.Impair(new string('ü', 5000));
        played.Play(s_moment);
        Assert.Equal((time, "presses: ".Length + 400), (played.Alarm("all")?.Time, played.Alarm("all")?.Text.Length));
    }

    [Fact]
    public void The_only_device_takes_the_alarm_over_and_its_pause_ends_it()
    {
        var played = new PlayedMonitor(hasDevices: false);
        played.Monitor.Impair(Why);
        played.Play(s_moment);

        played.Play(s_moment, Windows(1, hasDevices: false));
        Assert.NotNull(played.Alarm("all"));
        Assert.Null(played.Memories["all"].Alarm);

        Assert.Null(played.Monitor.Requests.Command("all", "pause 1h"));
        played.Play(s_moment);
        Assert.Null(played.Alarm("all"));
        Assert.False(played.State("all")?.Alarm);
    }

    [Fact]
    public void It_does_not_hide_the_alarm_of_many_devices_whose_states_are_marked_as_covered()
    {
        var played = new PlayedMonitor(new MonitorSettings { Dataset = "presses", SilentAfter = "10s" });
        played.Play(s_moment, Windows(3, hasDevices: true));
        Assert.Null(played.State("press-0")?.Covered);

        played.Monitor.Impair(Why);
        played.Play(TimeSpan.FromSeconds(15));

        Assert.Equal($"presses: 3 of 3 devices are silent: press-0, press-1, press-2; {Why}", played.Alarm("all")?.Text);
        Assert.Equal((true, true), (played.State("press-0")?.Alarm, played.State("press-0")?.Covered));
    }

    [Fact]
    public void The_alarm_of_many_devices_is_the_same_after_a_restart()
    {
        var settings = new MonitorSettings { Dataset = "presses", SilentAfter = "10s" };
        var played = new PlayedMonitor(settings);
        played.Play(s_moment, Windows(3, hasDevices: true));
        played.Play(TimeSpan.FromSeconds(100));

        var again = new PlayedMonitor(settings, time: played.Time, memories: played.Memories.Values);
        again.Play(s_moment);

        Assert.NotNull(played.Alarm("all"));
        Assert.Equal(played.Alarm("all")?.Time, again.Alarm("all")?.Time);
    }

    private static (string, float[])[] Windows(int count, bool hasDevices) =>
        [.. Enumerable.Range(0, count).Select(number => (hasDevices ? $"press-{number}" : string.Empty, new float[] { 1, 2 }))];
}
