using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Kill;

/// <summary>
/// The kill tests that run every time: one job in which each role dies once at a point, then two at once; one whose broker dies and comes
/// back empty.
/// </summary>
[Trait("kill", "short")]
[Trait("group", "all")]
public class ShortKillTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_role_killed_at_a_point_and_two_at_once_resume_to_the_undisturbed_bits(bool hasFiles)
    {
        var job = KillJob.Tree(rounds: 5, hasFiles);
        var expected = await Undisturbed.Of(job);
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);
        (string Worker, string Point)[] kills =
        [
            ("trainer_1", "update-kept:2"),
            ("middle_0", "update-stored:3"),
            (KillJob.Aggregator, "round-committed:3"),
        ];
        foreach (var worker in job.Workers)
        {
            fleet.Start(worker, kills.FirstOrDefault(kill => kill.Worker == worker).Point);
        }

        foreach (var (worker, _) in kills)
        {
            await fleet.CrashedAsync(worker);
            fleet.Start(worker, worker == KillJob.Aggregator ? "update-stored:2" : null);
        }

        // The aggregator dies again in the fourth round, and with it a trainer, which cannot be done before it.
        await fleet.CrashedAsync(KillJob.Aggregator);
        Assert.True(await fleet.KillAsync("trainer_2"), fleet.History);

        fleet.Start("trainer_2");
        fleet.Start(KillJob.Aggregator);
        await fleet.EndAsync();

        Undisturbed.RequireSame(expected, fleet);
    }

    [Theory]
    [InlineData(false, "pack-before-flush")]
    [InlineData(true, "file-before-rename")]
    public async Task A_kill_of_each_role_while_it_writes_an_update_changes_no_bit(bool isWide, string label)
    {
        var job = isWide ? KillJob.WideTree() : KillJob.Tree(hasFiles: true);
        var expected = await Undisturbed.Of(job);
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);
        var lives = KillPoints.LivesOf(label);

        await KillCycle.AtPointsAsync(
            fleet,
            [("trainer_1", lives), ("middle_0", lives), (KillJob.Aggregator, [.. lives, "update-stored:1"])]
        );

        Undisturbed.RequireSame(expected, fleet);
    }

    [Fact]
    public async Task What_a_sparse_update_left_out_outlives_its_trainer_and_its_aggregator()
    {
        var job = KillJob.Sparse();
        var expected = await Undisturbed.Of(job);
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);

        // Between the error and the update it belongs to, with the update kept and not sent, and with an update stored and not yet
        // answered.
        await KillCycle.AtPointsAsync(
            fleet,
            [(KillJob.Trainer(0), ["error-kept:2"]), (KillJob.Trainer(1), ["update-kept:2"]), (KillJob.Aggregator, ["update-stored:5"])]
        );

        Undisturbed.RequireSame(expected, fleet);
    }

    [Fact]
    public async Task A_broker_that_dies_in_a_round_and_comes_back_empty_changes_no_bit()
    {
        var job = KillJob.Large(rounds: 6);
        var expected = await Undisturbed.Of(job);
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);
        fleet.StartAll();

        await fleet.RoundAsync(1);
        await broker.KillAsync();
        Assert.True(fleet.IsGoingOn, fleet.History);
        await broker.StartAgainAsync(keepsData: false);
        await fleet.EndAsync();

        Undisturbed.RequireSame(expected, fleet);
    }
}
