using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;

namespace FlameEdge.Mqtt.Tests;

/// <summary>How long a request may have waited for a line that was cut.</summary>
public sealed class LineCutTests
{
    private readonly TestClock _time = new();

    [Theory]
    [InlineData(5, 3605)]
    [InlineData(31, 0)]
    public void Only_requests_just_after_a_cut_may_have_waited(int secondsLater, int secondsWaited)
    {
        var cuts = new LineCuts(_time);
        cuts.TakeBridge("0"u8);
        _time.Advance(TimeSpan.FromHours(1));
        cuts.TakeBridge("0"u8);
        Assert.Equal(TimeSpan.Zero, cuts.LongestWait);

        cuts.TakeBridge("1"u8);
        _time.Advance(TimeSpan.FromSeconds(secondsLater));

        Assert.Equal(secondsWaited, cuts.LongestWait.TotalSeconds);
    }

    [Theory]
    [InlineData(2, 3662)]
    [InlineData(40, 60)]
    public void Two_cuts_are_one_if_the_line_was_back_for_only_a_moment(int secondsBack, int secondsWaited)
    {
        var cuts = new LineCuts(_time);
        cuts.End(TimeSpan.FromHours(1));
        _time.Advance(TimeSpan.FromSeconds(secondsBack + 60));

        cuts.End(TimeSpan.FromSeconds(60));

        Assert.Equal(secondsWaited, cuts.LongestWait.TotalSeconds);
    }
}
