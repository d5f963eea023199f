using System.Text;
using FlameEdge.Agent.Serving;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests;

public sealed class RefusalEventsTests
{
    [Fact]
    public async Task Of_a_burst_twenty_are_sent_and_the_next_event_counts_the_others()
    {
        var time = new TestClock(DateTimeOffset.UnixEpoch);
        List<string> sent = [];
        var events = new RefusalEvents(
            (json, _) =>
            {
                sent.Add(Encoding.UTF8.GetString(json));
                return Task.CompletedTask;
            },
            time
        );

        for (var request = 0; request < 2000; request++)
        {
            await events.ReportAsync("t", "busy", TestContext.Current.CancellationToken);
        }

        time.Advance(TimeSpan.FromSeconds(1));
        await events.ReportAsync("t", "busy", TestContext.Current.CancellationToken);

        Assert.Equal(Enumerable.Repeat("""{"event":"refused","topic":"t","why":"busy"}""", 20), sent[..^1]);
        Assert.Equal("""{"event":"refused","topic":"t","why":"busy","count":1980}""", sent[^1]);
    }
}
