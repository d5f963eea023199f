using System.Diagnostics;
using FlameEdge.Data.Vibration;
using FlameEdge.Models;
using FlameEdge.Onnx;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Kill;

/// <summary>Every way of learning survives the death of any of its workers.</summary>
[Trait("group", "all")]
public class ModeKillTests
{
    private const int KillsPerMode = 12;

    /// <summary>The short form: a trainer and the aggregator once each, where it hurts most.</summary>
    [Fact]
    [Trait("kill", "short")]
    public async Task A_trainer_and_the_aggregator_killed_once_each_change_nothing_that_may_not_change()
    {
        var mode = ModeKill.Of("secure aggregation");
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(mode.Job, broker.Port);

        await KillCycle.AtPointsAsync(fleet, [("trainer_1", ["secure-masked:2"]), (KillJob.Aggregator, ["secure-partners:2"])]);

        await mode.RequireAsync(fleet);
    }

    /// <summary>
    /// The short form of groups: a leader dies when its update is up and nobody has been told, a member amid a sum, and the aggregator.
    /// </summary>
    [Fact]
    [Trait("kill", "short")]
    public async Task A_leader_a_member_and_the_aggregator_killed_change_no_bit_of_what_groups_come_to()
    {
        var mode = ModeKill.Of("hybrid") with { Job = KillJob.Hybrid("kill-hybrid", rounds: 4) };
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(mode.Job, broker.Port);

        await KillCycle.AtPointsAsync(
            fleet,
            [("trainer_0", ["group-sent:2"]), ("trainer_3", ["ring-part-sent:2"]), (KillJob.Aggregator, ["update-stored:3"])]
        );

        await mode.RequireAsync(fleet);
    }

    /// <summary>Each of the three has lost the model that the next change refers to.</summary>
    [Fact]
    [Trait("kill", "short")]
    public async Task Trees_keep_their_bits_when_a_worker_of_each_tier_is_killed()
    {
        var mode = ModeKill.Of("trees");
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(mode.Job, broker.Port);

        await KillCycle.AtPointsAsync(
            fleet,
            [("trainer_1", ["update-kept:4"]), ("middle_1", ["middle-aggregated:7"]), (KillJob.Aggregator, ["round-aggregated:10"])]
        );

        await mode.RequireAsync(fleet);
    }

    /// <summary>Trainers' scores come a round late, so an early stop takes one round more than in one process.</summary>
    [Theory]
    [InlineData(1, 1)]
    [InlineData(40, 0)]
    [Trait("kill", "short")]
    public async Task Trees_keep_their_bits_and_scores_when_killed_while_they_learn_from_held_out_rows(int earlyStop, int late)
    {
        var job = KillJob.Flat(trainers: 3, rounds: 32).WithTrees("kill-held-out").WithHeldOut(earlyStop);
        var expected = await Undisturbed.Of(job);
        var first = expected.Rounds.First(round => round.Samples > expected.Rounds[0].Samples).Round + late;
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);

        await KillCycle.AtPointsAsync(
            fleet,
            [("trainer_1", [$"trained:{first + 1}"]), (KillJob.Aggregator, [$"round-aggregated:{first}", "round-aggregated:3"])]
        );

        var (last, actual) = (expected.Rounds[^1], fleet.Result.Rounds[^1]);
        Assert.Equal(first + 3, actual.Round);
        Assert.Equal((expected.Model, last.BestRound, last.Accuracy), (fleet.Result.Model, actual.BestRound, actual.Accuracy));
    }

    [Fact]
    [Trait("kill", "short")]
    public async Task A_solved_layer_keeps_its_bits_when_a_worker_of_each_tier_is_killed()
    {
        using var folder = new TemporaryFolder();
        using var network = new OnnxEngine().Open(new() { Kind = "mlp", Hidden = [32] }, [VibrationFeatures.Count], 4, new());
        network.Initialize(1);
        ((IModelExporter)network).Export(folder["net.onnx"]);
        var job = KillJob.Tree().WithSolvedLayer("kill-solved", folder["net.onnx"]);
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);

        await KillCycle.AtPointsAsync(
            fleet,
            [("trainer_1", ["trained:1"]), ("middle_1", ["middle-aggregated:1"]), (KillJob.Aggregator, ["round-aggregated:1"])]
        );

        Undisturbed.RequireSame(await Undisturbed.Of(job), fleet);
        Assert.InRange(fleet.Result.Rounds[^1].Accuracy ?? 0, 0.5, 1); // The network is random, and guessing gives 0.25.
    }

    /// <summary>Who decides and who stands between: each dies once, and every round still counts each trainer at most once.</summary>
    [Fact]
    [Trait("kill", "short")]
    public async Task A_coordinator_and_an_aggregator_in_the_middle_killed_once_each_hold_nobody_up()
    {
        var mode = ModeKill.Of("coordinated");
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(mode.Job, broker.Port);

        await KillCycle.AtPointsAsync(fleet, [("coordinator_0", ["plan-kept:2"]), ("middle_1", ["middle-kept:1"])]);

        await mode.RequireAsync(fleet);
        Assert.All(fleet.Result.Rounds, round =>
            Assert.Equal(4, round.Verdicts.Count(verdict => verdict.Worker.StartsWith("trainer_", StringComparison.Ordinal)))
        );
    }

    /// <summary>
    /// One of two replicas dies for good while it holds an update of the round: the job goes on with the other, and no trainer is lost to
    /// it.
    /// </summary>
    [Fact]
    [Trait("kill", "short")]
    public async Task The_trainers_of_a_replica_that_dies_for_good_go_on_with_the_other_in_the_running_job()
    {
        // On a busy machine trainers may come to this replica only after some rounds, and it must die before the last one.
        var mode = ModeKill.Of("replicated") with { Job = KillJob.Replicated("kill-replicated", rounds: 10) };
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(mode.Job, broker.Port);
        foreach (var worker in fleet.Job.Workers)
        {
            fleet.Start(worker, worker == "middle_1" ? "update-stored:2" : null);
        }

        await fleet.CrashedAsync("middle_1");
        await fleet.EndAsync(except: "middle_1");

        await mode.RequireAsync(fleet);
        Assert.All(fleet.Result.Rounds, round =>
        {
            Assert.Equal(RoundOutcome.Completed, round.Outcome);
            Assert.Equal(
                round.Samples,
                round.Verdicts.Where(verdict => verdict is { Verdict: Verdict.Counted, Via: not null }).Sum(verdict => verdict.Samples)
            );
            Assert.Equal(4, round.Verdicts.Count(verdict => verdict.Worker.StartsWith("trainer_", StringComparison.Ordinal)));
        });
        Assert.Equal(
            ["middle_0", "middle_0", "middle_0", "middle_0"],
            fleet
                .Result.Rounds[^1]
                .Verdicts.Where(verdict => verdict is { Verdict: Verdict.Counted, Via: not null })
                .Select(verdict => verdict.Via)
        );
    }

    /// <summary>
    /// The long form, started by <c>./test long mode-kills</c>: every mode's points, then kills at random until there are enough.
    /// With <c>--quick</c> one run has all points of a mode.
    /// </summary>
    [Fact(Explicit = true)]
    [Trait("kill", "modes")]
    public async Task Every_mode_survives_kills_at_its_points_and_at_random()
    {
        var only = Environment.GetEnvironmentVariable("FLAMEEDGE_KILL_MODE");
        var isQuick = Environment.GetEnvironmentVariable("FLAMEEDGE_KILL_QUICK") == "1";
        var tables = new List<string>();
        var failures = 0;
        foreach (
            var mode in ModeKill
                .All.Where(mode => string.IsNullOrEmpty(only) || mode.Name.Contains(only, StringComparison.Ordinal))
                .Select(mode => mode.Longer)
        )
        {
            var table = new KillTable(mode.IsExact ? "bit-identical" : "complete and sound");
            IReadOnlyList<IReadOnlyList<(string Victim, string[] Lives)>> runs = isQuick
                ? [mode.Points]
                : [.. mode.Points.Select(victim => new[] { victim })];
            foreach (var victims in runs)
            {
                await RunAsync(mode, table, $"{mode.Name}, {string.Join(" and ", victims.Select(victim => victim.Victim))}", async fleet =>
                {
                    await KillCycle.AtPointsAsync(fleet, victims);
                    return
                    [
                        .. victims.SelectMany(victim =>
                            victim.Lives.Select(life => (Role(victim.Victim), life[..life.IndexOf(':', StringComparison.Ordinal)]))
                        ),
                    ];
                });
            }

            for (var seed = 1; !isQuick && table.Cycles < KillsPerMode && seed < 10; seed++)
            {
                await RunAsync(mode, table, $"{mode.Name}, random {seed}", async fleet =>
                    [.. (await KillCycle.AtRandomAsync(fleet, new Random(seed), kills: 4)).Select(worker => (Role(worker), "random"))]
                );
            }

            tables.Add($"## {mode.Name}\n\n{table}\n");
            failures += table.Failures;
        }

        if (Environment.GetEnvironmentVariable("FLAMEEDGE_KILL_REPORT") is { Length: > 0 } path)
        {
            await File.WriteAllTextAsync(path, string.Join('\n', tables));
        }

        Assert.Equal(0, failures);
    }

    private static async Task RunAsync(
        ModeKill mode,
        KillTable table,
        string name,
        Func<FleetOfProcesses, Task<List<(string Role, string Point)>>> kill
    )
    {
        var start = Stopwatch.GetTimestamp();
        await using var broker = await Mosquitto.StartAsync(isPersistent: true);
        await using var fleet = new FleetOfProcesses(mode.Job, broker.Port);
        List<(string Role, string Point)> kills = [];
        Exception? failure = null;
        try
        {
            kills = await kill(fleet);
            await mode.RequireAsync(fleet);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            failure = error;
            Console.WriteLine($"{name}: {error.Message}\n{fleet.History}");
        }

        table.Add(name, kills, failure is null);
        Console.WriteLine(
            $"{name}: {kills.Count} kills, {(failure is null ? "as it must be" : "FAILED")}, {Stopwatch.GetElapsedTime(start).TotalSeconds:0} s"
        );
    }

    private static string Role(string worker) => worker[..worker.IndexOf('_', StringComparison.Ordinal)];
}
