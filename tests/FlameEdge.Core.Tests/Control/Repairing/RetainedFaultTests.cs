using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;
using FlameEdge.Tests.Control.Keeping;

namespace FlameEdge.Tests.Control.Repairing;

[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class RetainedFaultTests
{
    private const int Rounds = 20;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 20)];

    public static TheoryData<int> FurtherSeeds => [.. Enumerable.Range(20, 200)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Two_minutes_after_the_last_fault_all_views_agree(int seed)
    {
        await using var fleet = new SimulatedFleet { Tick = TimeSpan.FromSeconds(2) };
        var draws = new FleetFaults(fleet, seed);
        if (await Record.ExceptionAsync(() => PlayAsync(fleet, draws)) is { } error)
        {
            Assert.Fail($"{error.Message}\n{string.Join('\n', draws.Events)}\n{fleet}\n{error.StackTrace}");
        }
    }

    [Theory(Explicit = true)]
    [MemberData(nameof(FurtherSeeds))]
    [Trait("long", "retained-faults")]
    public Task All_views_agree_with_further_seeds(int seed) => Two_minutes_after_the_last_fault_all_views_agree(seed);

    // In the longest cut, the aggregator behind the bridge ends the job with the trainer of its site.
    [Theory]
    [InlineData(3, 1)]
    [InlineData(20, 1)]
    [InlineData(1, 3)]
    public async Task An_aggregator_that_goes_on_behind_a_cut_bridge_gives_the_job_no_second_model(int minutes, int quorum)
    {
        await using var fleet = new SimulatedFleet { HasMonitors = true };
        await fleet.StartAsync(devices: 3);
        var sites = fleet.Devices.ToDictionary(static device => device, _ => new SimulatedSite(fleet));
        foreach (var (device, site) in sites)
        {
            await site.AddAsync(device);
        }

        fleet.Pass(SimulatedFleet.Step);
        fleet.Submit(SimulatedJobs.Flat(Rounds).Replace("\"deadline\"", $"\"quorum\":{quorum},\"deadline\"", StringComparison.Ordinal));
        fleet.PassUntil(() => fleet.Status?.Round >= 2);
        var dark = fleet.Devices.Single(Aggregates);
        HashSet<string?> models = [];
        fleet.SummaryPosted = summary => models.Add(summary?.CheckpointRound == Rounds ? summary.Checkpoint : null);

        await sites[dark].CutAsync();
        fleet.PassUntil(() => fleet.Devices.Count(Aggregates) == 2);
        fleet.Pass(TimeSpan.FromMinutes(minutes));
        await sites[dark].MendAsync();
        fleet.Pass(FleetViews.Healing);

        Assert.False(Aggregates(dark));
        await fleet.RequireAgreementAsync();
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);
        fleet.PassUntil(() => fleet.Devices.TrueForAll(static device => device.Monitor?.Report?.Model is not null));
        Assert.Single(models.OfType<string>());
        Assert.Single(fleet.Devices.Select(static device => device.Monitor?.Report?.Model).Distinct(StringComparer.Ordinal));
        FaultStory.RequireModel(await fleet.ContentAsync(fleet.Summary?.Checkpoint), Rounds);
    }

    private static bool Aggregates(Device device) => device.State?.Work.Any(static work => work.Worker == "aggregator_0") == true;

    private static async Task PlayAsync(SimulatedFleet fleet, FleetFaults draws)
    {
        var faults = new RetainedFaults(fleet, draws);
        await fleet.StartAsync(devices: 3);
        fleet.Run(draws.Any([SimulatedJobs.Flat(Rounds), SimulatedJobs.Tree(Rounds)]), until: JobPhase.Running);
        for (var count = 0; count < 8; count++)
        {
            await faults.DisturbAsync();
        }

        faults.Heal();
        fleet.Pass(FleetViews.Healing);
        fleet.Pass(TimeSpan.FromMilliseconds(200)); // An agent gathers its changes for 100 ms.
        await fleet.RequireAgreementAsync();

        foreach (var device in fleet.Devices)
        {
            await device.SwitchOnAsync();
        }

        fleet.Ask("running");
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);
        FaultStory.RequireModel(await fleet.ContentAsync(fleet.Summary?.Checkpoint), Rounds);
    }
}
