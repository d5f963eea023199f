using FlameEdge.Live;
using FlameEdge.View.Devices;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.View.Tests;

/// <summary>However many devices and pages there are, agents are asked for few curves.</summary>
public sealed class FreshCurvesTests
{
    private static readonly LiveState s_calm = new() { Device = "press", Since = OpenPage.Noon };
    private readonly FakeTimeProvider _time = new();
    private int _reads;

    [Fact]
    public void Sixteen_pages_share_one_curve_until_it_is_old_or_an_alarm_begins()
    {
        var curves = new FreshCurves(_time);

        Assert.All(Enumerable.Range(0, 16), _ => Assert.True(Ask(curves, "press-1", s_calm)));
        Assert.Equal(1, _reads);
        Ask(curves, "press-1", s_calm with { Alarm = true });
        Assert.Equal(2, _reads);
        _time.Advance(TimeSpan.FromSeconds(10));
        Ask(curves, "press-1", s_calm with { Alarm = true });
        Assert.Equal(3, _reads);
    }

    [Fact]
    public void Of_a_thousand_devices_a_hundred_are_asked_in_ten_seconds()
    {
        var curves = new FreshCurves(_time);

        var served = Enumerable.Range(0, 1000).Count(number => Ask(curves, $"press-{number}", s_calm));

        Assert.Equal((100, 100), (served, _reads));
        Assert.True(Ask(curves, "press-0", s_calm with { Alarm = true }), "the curve from before the alarm serves");
        _time.Advance(TimeSpan.FromSeconds(10));
        Assert.True(Ask(curves, "press-999", s_calm));
        Assert.Equal(101, _reads);
    }

    private bool Ask(FreshCurves curves, string id, LiveState state) => curves.Find(id, state, ReadAsync)?.Value is not null;

    private Task<HistoryReply> ReadAsync()
    {
        _reads++;
        return Task.FromResult(HistoryReply.Of([], OpenPage.Noon, OpenPage.Noon));
    }
}
