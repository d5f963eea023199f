using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Roles;

/// <summary>Which sites count as many, and how often those send their record.</summary>
public sealed class RecordPauseTests
{
    [Theory]
    [InlineData(30, "", false, false)]
    [InlineData(31, "", true, true)]
    [InlineData(31, """ "revoked": ["00000000000000a1"], """, true, false)]
    public void Sites_send_less_above_thirty(int sites, string more, bool pauses, bool watchesOnDemand)
    {
        var datasets = string.Join(", ", Enumerable.Range(0, sites).Select(static site => $"\"rows-{site}\""));
        var plan = Expansion.Expand(JobTexts.Sound(CanoeJobs.OfCorners("many", "mqtt", datasets, more)));
        var site = plan.Find(new("site_0"))!; // The job has it.

        Assert.Equal(pauses, ManySites.Has(plan, site));
        Assert.Equal(
            watchesOnDemand ? ["packet"] : [],
            plan.Job.Graph.Channels.Where(channel => ManySites.WatchOnDemand(plan, site, channel)).Select(static one => one.Name.Value)
        );
    }

    [Fact]
    public void A_record_that_changes_each_second_is_sent_six_times_a_minute()
    {
        var time = new TestClock();
        var publisher = new RecordPublisher(time) { Pause = ManySites.RecordPause };
        List<uint> sent = [];
        for (var second = 0U; second < 60; second++, time.Advance(TimeSpan.FromSeconds(1)))
        {
            var record = new SiteRecord
            {
                Site = "a",
                ModelHash = 1,
                Lineage = second,
                InputContract = 1,
                Classes = [],
                Batches = second,
            };
            if (!publisher.IsPausing && publisher.IsDue(record))
            {
                sent.Add(second);
            }
        }

        Assert.Equal([0U, 10, 20, 30, 40, 50], sent);
    }
}
