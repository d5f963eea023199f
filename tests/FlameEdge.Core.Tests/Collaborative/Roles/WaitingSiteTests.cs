using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Models;
using FlameEdge.Topology;
using static FlameEdge.Tests.Collaborative.Roles.PatientSites;

namespace FlameEdge.Tests.Collaborative.Roles;

/// <summary>Sites without a pace. Their patience is a day, so only an answer or a departure can end a wait.</summary>
[Trait("group", "all")]
public class WaitingSiteTests
{
    [Theory]
    [InlineData(true, 20)]
    [InlineData(false, 20)]
    [InlineData(true, 1)]
    [InlineData(false, 1)]
    public async Task Help_comes_with_the_next_batch_from_a_site_that_learns_the_fault_much_later(bool hasDirectory, int faultBatches)
    {
        await using var sites = new RunningSites(Job(2, hasDirectory), spec =>
            IsTarget(spec) ? Stretches((0, 80), (1, 80), (2, faultBatches)) : Stretches((0, 70), (2, 1), (1, 300), (2, 20), (1, 20))
        );

        await sites.EndAsync();

        Assert.Equal(10, First(sites, "request").Batch);
        Assert.Equal((11, true, "site_1"), (First(sites, "verdict").Batch, First(sites, "verdict").Accepted, First(sites, "verdict").Peer));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Of_sites_that_all_wait_the_earliest_goes_on_helps_the_others_and_takes_no_late_help(bool hasDirectory)
    {
        await using var sites = new RunningSites(Job(3, hasDirectory), spec =>
            Stretches((0, 80), (1, IsTarget(spec) ? 80 : 90), (2, 20), (0, IsTarget(spec) ? 400 : 20))
        );

        await sites.EndAsync();

        Assert.Contains(sites.Lines, static line => line.Contains("no site can help site_0", StringComparison.Ordinal));
        Assert.DoesNotContain(sites.Told("site_0"), static happened => happened.Event == "received");
        Assert.All(["site_1", "site_2"], site =>
            Assert.Contains(sites.Told(site), static happened => happened is { Event: "verdict", Accepted: true, Batch: 21 })
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_site_stops_waiting_when_its_helper_dies_and_asks_the_next_one(bool hasDirectory)
    {
        var hub = new MemoryHub();
        await using var backend = new MemoryChannelBackend(hub);
        var job = Job(3, hasDirectory);
        string[] directory = hasDirectory ? ["directory_0"] : [];
        await using var sites = new RunningSites(job, TargetOrHelper, hub: hub, workers: ["site_0", .. directory]);
        var dying = new ScriptedSite(sites.Plan, backend, new("site_2"));
        await ScriptedSite.NextAsync(await OfferHelpAsync(dying, hasDirectory), MessageKind.Pull);

        await dying.DisposeAsync();
        await using var next = new RunningSites(job, TargetOrHelper, hub: hub, workers: "site_1");
        await sites.UntilAsync("site_0", static happened => happened.Event == "done");

        Assert.Equal((11, true, "site_1"), (First(sites, "verdict").Batch, First(sites, "verdict").Accepted, First(sites, "verdict").Peer));
    }

    [Fact]
    public async Task A_site_reports_once_that_it_goes_on_without_an_answer()
    {
        var job = Job(2, hasDirectory: true).Replace("24h", "0.2s", StringComparison.Ordinal);

        // No directory runs, so the request gets no answer.
        await using var sites = new RunningSites(job, TargetOrHelper, workers: "site_0");
        await sites.UntilAsync("site_0", static happened => happened.Event == "done");

        Assert.Single(sites.Lines, static line => line.Contains("goes on without", StringComparison.Ordinal));
    }

    private static bool IsTarget(DatasetSpec spec) => spec.Id.Value == "rows-0";

    private static Dataset TargetOrHelper(DatasetSpec spec) =>
        IsTarget(spec) ? Stretches((0, 80), (1, 80), (2, 20)) : Stretches((0, 60), (2, 20), (1, 80));

    private static CanoeEvent First(RunningSites sites, string kind) => sites.Told("site_0").First(happened => happened.Event == kind);
}
