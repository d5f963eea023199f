using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Models;
using FlameEdge.State;
using FlameEdge.Topology;
using static FlameEdge.Tests.Collaborative.Roles.PatientSites;

namespace FlameEdge.Tests.Collaborative.Roles;

/// <summary>Site 0 never meets the class c2, and site 1 never meets c1.</summary>
[Trait("group", "all")]
public class BorrowAheadTests
{
    private const string Loan = "has borrowed c2 from site_1";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sites_borrow_from_each_others_last_models_whichever_ends_first(bool hasDirectory)
    {
        var sources = await SourcesAsync("site_0", "site_1");

        Assert.Equal(sources, await SourcesAsync("site_1", "site_0"));

        async Task<string[]> SourcesAsync(string early, string late)
        {
            var hub = new MemoryHub();
            await using var first = new RunningSites(Job(2, hasDirectory), Rows, hub: hub, workers: With(hasDirectory, early));
            await first.UntilAsync(early, static happened => happened.Ahead == true);
            await using var second = new RunningSites(Job(2, hasDirectory), Rows, hub: hub, workers: late);
            await Task.WhenAll(first.EndAsync(), second.EndAsync());
            CanoeEvent[] verdicts = [Assert.Single(first.Told(early), IsUsed), Assert.Single(second.Told(late), IsUsed)];
            return [.. verdicts.Select(static one => $"{one.Site} {one.Source}").Order(StringComparer.Ordinal)];
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_class_that_nobody_has_is_named_and_not_awaited(bool hasDirectory)
    {
        await using var sites = new RunningSites(Job(2, hasDirectory), static _ => Stretches((0, 80), (1, 80)));

        await sites.EndAsync();

        Assert.Equal(2, sites.Lines.Count(static line => line.Contains("its model lacks c2", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_site_whose_helper_and_directory_are_gone_ends_with_what_it_has_stored(bool hasDirectory)
    {
        var state = new MemoryStateStore();
        var alone = Job(2, hasDirectory).Replace("24h", "0.2s", StringComparison.Ordinal);

        Assert.Contains("its model lacks c2", await LinesAsync(alone, state, "site_0"), StringComparison.Ordinal);
        Assert.Contains(Loan, await LinesAsync(Job(2, hasDirectory), state), StringComparison.Ordinal);
        Assert.Contains(Loan, await LinesAsync(alone, state, "site_0"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_helper_that_dies_before_its_answer_is_asked_again_when_it_returns()
    {
        var hub = new MemoryHub();
        var state = new MemoryStateStore();
        var job = Job(3, hasDirectory: false);
        await LinesAsync(job, state);
        await using var backend = new MemoryChannelBackend(hub);
        await using var sites = new RunningSites(job, static _ => Stretches((0, 80), (1, 80)), hub: hub, workers: "site_0");
        await using var other = new RunningSites(job, static _ => Stretches((0, 80), (1, 80)), hub: hub, workers: "site_1");
        var dying = new ScriptedSite(sites.Plan, backend, new("site_2"));
        await ScriptedSite.NextAsync(await OfferHelpAsync(dying, hasDirectory: false, hasEnded: true), MessageKind.Pull);

        await dying.DisposeAsync();
        await using var returned = new RunningSites(job, Rows, state, hub, "site_2");

        Assert.Equal("site_2", (await sites.UntilAsync("site_0", IsUsed)).Peer);
    }

    [Fact]
    public async Task Revoked_help_is_replaced_by_that_of_the_next_helper_and_denied_help_is_removed()
    {
        var state = new MemoryStateStore();
        await using var sites = new RunningSites(Job(3, hasDirectory: true), Rows, state);
        await sites.EndAsync();
        var first = Assert.Single(sites.Told("site_0"), IsUsed);
        var next = first.Peer == "site_1" ? "site_2" : "site_1";

        var revoked = await LinesAsync(Job(3, hasDirectory: true, $""" "revoked": ["{first.Source}"], """), state);
        var denied = await LinesAsync(Job(3, hasDirectory: true, $""" "denied": ["{next}"], """), state);

        Assert.Contains($"has borrowed c2 from {next}", revoked, StringComparison.Ordinal);
        Assert.Contains("its model lacks c2", denied, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_site_with_a_borrowed_whole_model_keeps_it_and_still_borrows_ahead()
    {
        var state = new MemoryStateStore();
        var loans = """{ "loans": [{ "from": "site_1", "classes": [], "inUse": [], "wholeModel": true }], "unused": [] }"""u8.ToArray();
        await state.CommitAsync([new("loans", "site_0", loans)], TestContext.Current.CancellationToken);

        var lines = await LinesAsync(Job(2, hasDirectory: true), state);

        Assert.Single(lines.Split('\n'), static line => line.Contains("computes no last layer", StringComparison.Ordinal));
        Assert.Contains(Loan, lines, StringComparison.Ordinal);
    }

    private static bool IsUsed(CanoeEvent happened) => happened is { Ahead: true, Accepted: true };

    private static string[] With(bool hasDirectory, string site) => hasDirectory ? [site, "directory_0"] : [site];

    private static Dataset Rows(DatasetSpec spec) =>
        spec.Id.Value == "rows-0" ? Stretches((0, 80), (1, 80)) : Stretches((0, 80), (2, spec.Id.Value == "rows-1" ? 120 : 100));

    private static async Task<string> LinesAsync(string job, MemoryStateStore state, params string[] workers)
    {
        await using var sites = new RunningSites(job, Rows, state, workers: workers);
        await sites.EndAsync();
        return string.Join('\n', sites.Lines);
    }
}
