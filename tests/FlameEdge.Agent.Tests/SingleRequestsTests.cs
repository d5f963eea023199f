using System.Text;
using FlameEdge.Agent.Sites;
using FlameEdge.Channels;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests;

public sealed class SingleRequestsTests
{
    private readonly TestClock _time = new();

    [Fact]
    public void A_command_from_the_site_has_one_twin_also_after_a_restart_and_a_long_cut()
    {
        var before = new SingleRequests(_time);
        before.Add(FromSite("pause 8h"));
        _time.Advance(TimeSpan.FromDays(6));
        var after = new SingleRequests(_time);

        after.Read($"damaged\n{before.Write()}\nx -1");

        Assert.False(after.TryTakeTwin(FromSite("pause 8h")));
        Assert.False(after.TryTakeTwin(FromFleet("pause 1h")));
        Assert.False(after.TryTakeTwin(FromFleet("pause 8h", "pump-2")));
        Assert.True(after.TryTakeTwin(FromFleet("pause 8h")));
        Assert.False(after.TryTakeTwin(FromFleet("pause 8h")));
    }

    [Theory]
    [InlineData(10, true)]
    [InlineData(11, false)]
    public void A_command_from_the_fleet_waits_ten_minutes_for_its_twin(int minutes, bool isTwin)
    {
        var requests = new SingleRequests(_time);
        requests.Add(FromFleet("acknowledge"));

        _time.Advance(TimeSpan.FromMinutes(minutes));

        Assert.Equal(isTwin, requests.TryTakeTwin(FromSite("acknowledge")));
    }

    private static LiveMessage FromFleet(string text, string device = "pump-1") =>
        new(new(new("gw-1"), "pumps", device, LiveKind.Command), Encoding.UTF8.GetBytes(text));

    private static LiveMessage FromSite(string text) => FromFleet(text) with { Site = new TestBoard() };
}
