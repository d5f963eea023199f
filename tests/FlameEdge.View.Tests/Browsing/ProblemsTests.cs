using System.Text;
using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt;
using static FlameEdge.View.Tests.Browsing.WatchedFleet;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>The fleet's problems in a real browser at a real broker.</summary>
[Trait("group", "all")]
public sealed class ProblemsTests(Chromium chromium)
{
    [Fact]
    public async Task The_page_shows_the_list_notices_a_dead_controller_and_follows_a_takeover()
    {
        await using var fleet = await StartAsync();
        var first = await fleet.AddAgentAsync("a");
        await ListAsync(first, epoch: 1, count: 3, """{"kind":"failed-job","job":"wear","text":"it has <b>failed</b>"}""");
        await using var tab = await chromium.OpenAsync(fleet.Address, 360);

        await tab.UntilTextAsync("#problems summary", "The fleet has 3 problems: job wear and others");
        await tab.UntilTextAsync("#problems li:has(a[href='#job=wear'])", "job wear: it has <b>failed</b>");
        await tab.UntilTextAsync("#problems p", "2 more are not listed.");
        Assert.Equal("true", await tab.ReadAsync("document.documentElement.scrollWidth <= innerWidth"));

        await first.DisposeAsync();
        await tab.UntilTextAsync("#problems summary", "The fleet has 4 problems: controller and others");

        await ListAsync(await fleet.AddAgentAsync("b"), epoch: 2, count: 0, string.Empty);
        await tab.UntilAsync("document.getElementById('problems').hidden");
    }

    private static Task ListAsync(MqttSession controller, int epoch, int count, string problems)
    {
        var json = $$"""
            {"controller":"{{controller.Agent}}","epoch":{{epoch}},"session":"{{controller.SessionId}}","revision":1,
             "count":{{count}},"problems":[{{problems}}]}
            """;
        return controller.Bulletin.PostAsync(ProblemList.Topic, Encoding.UTF8.GetBytes(json), TestContext.Current.CancellationToken);
    }
}
