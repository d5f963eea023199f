using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Federated;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>
/// An operator stops, changes and reverts a repeating job, while programs restart and a former controller returns. Each run must go on from
/// the last finished round that the operator has not taken back.
/// </summary>
internal sealed class StopStory(SimulatedFleet fleet, FleetFaults faults)
{
    private const int Runs = 5;
    private const int MaxStopped = 3;

    private static readonly string[] s_topologies = ["flat", "tree", "rings below", "replicas", "coordinator", "asynchronous"];

    // The simulation's own record of the models that must be there, the newest last.
    private readonly List<(string Model, bool IsStopped)> _kept = [];

    // The position of the present run's first round among all rounds.
    private int _first;
    private string? _seedModel;

    private string LastModel => fleet.Rounds[^1].Round.Model;

    public static async Task PlayAsync(int seed)
    {
        await using var fleet = new SimulatedFleet { RoundTime = TimeSpan.FromSeconds(4) };
        await fleet.BeginWithFormerControllerAsync();
        var faults = new FleetFaults(fleet, seed);
        if (await Record.ExceptionAsync(new StopStory(fleet, faults).RunAsync) is { } error)
        {
            Assert.Fail($"Seed {seed}: {error.Message}\n{string.Join('\n', faults.Events)}\n{fleet}\n{error.StackTrace}");
        }
    }

    private async Task RunAsync()
    {
        await fleet.StartAsync(devices: 4);
        var isStopping = false;
        for (var run = 0; run < Runs; run++)
        {
            var completes = faults.Next(4) == 0;
            Begin(new(faults.Any(s_topologies), completes ? 2 : 1000) { Repeats = true, LearningRate = (run + 1) / 16.0 }, isStopping);
            await RequireModelsAsync();
            await DisturbAsync();
            isStopping = !completes && run < Runs - 1 && faults.Next(3) == 0;
            if (isStopping)
            {
                Learn();
                continue;
            }

            if (completes)
            {
                Complete();
            }
            else
            {
                await StopAsync();
            }

            await DisturbAsync();
            Enumerable.Range(0, faults.Any([0, 0, 1, 2])).ToList().ForEach(_ => Revert());
            await RequireModelsAsync();
        }
    }

    // A script submits as soon as the controller has answered its stop.
    private void Begin(DrawnJob job, bool stopsFirst)
    {
        var before = fleet.Status?.Generation;
        faults.Note($"{(stopsFirst ? "job stop, and at once " : "")}job submit: {job}");
        if (stopsFirst)
        {
            StopNow();
            fleet.Clock.Settle();
            for (var wait = 0; wait < 10 && fleet.Status?.State == JobPhase.Running; wait++)
            {
                fleet.Pass(TimeSpan.FromMilliseconds(50));
            }
        }

        // The bound applies to the runs before the present one.
        if (_kept.Count(static one => one.IsStopped) > MaxStopped)
        {
            _kept.RemoveAt(_kept.FindIndex(static one => one.IsStopped));
        }

        _first = fleet.Rounds.Count;
        fleet.Submit(job);
        fleet.PassUntil(() => fleet.Status?.Generation != before && fleet.Rounds.Count > _first);
        _seedModel ??= fleet.Rounds[_first].Round.Base;
        Assert.Equal(_kept is [.., var last] ? last.Model : _seedModel, fleet.Rounds[_first].Round.Base);
    }

    private Task DisturbAsync() =>
        faults.Next(4) switch
        {
            0 => faults.InterruptAsync(),
            1 => faults.ReturnFormerControllerAsync(),
            _ => Task.CompletedTask,
        };

    // An aggregator that has moved repeats some rounds, so the last finished round is known only after a new one.
    private void Learn()
    {
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Running);
        var count = fleet.Rounds.Count + 1 + faults.Next(3);
        fleet.PassUntil(() => fleet.Rounds.Count >= count);
    }

    // No time passes, so no further round ends.
    private void StopNow()
    {
        fleet.Send("""{"state":"stopped"}""");
        _kept.Add((LastModel, IsStopped: true));
    }

    private async Task StopAsync()
    {
        Learn();
        var top = fleet.Devices.Single(static device => device.State?.Work.Any(static work => work.Worker == "plant_0") == true);
        var isAway = faults.Next(3) == 0;
        faults.Note(isAway ? $"job stop, while {top.Name} is away" : "job stop");
        await (isAway ? top.SwitchOffAsync() : Task.CompletedTask);
        StopNow();
        var rounds = fleet.Rounds.Count;
        fleet.Pass(isAway ? TimeSpan.FromMinutes(2) : TimeSpan.Zero);
        await top.SwitchOnAsync();
        await (faults.Next(3) == 0 ? faults.InterruptAsync() : Task.CompletedTask);
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Stopped && fleet.TaskOf(top) is { Jobs: [] });
        Assert.Equal(rounds, fleet.Rounds.Count);
    }

    private void Complete()
    {
        fleet.PassUntil(() => fleet.Status is { State: JobPhase.Completed, Trial: null });
        _kept.RemoveAll(static one => one.IsStopped);
        _kept.Add((LastModel, IsStopped: false));
    }

    // The only version stays.
    private void Revert()
    {
        faults.Note("job revert");
        fleet.Ask("previous");
        if (_kept is [.., { IsStopped: true }] or [_, _, ..])
        {
            _kept.RemoveAt(_kept.Count - 1);
        }
    }

    private async Task RequireModelsAsync()
    {
        fleet.PassUntil(() => fleet.Summary is not null);
        var list = fleet.Summary?.Versions is { } hash
            ? FleetJson.Read(await fleet.ContentAsync(hash), VersionJson.Default.JobVersionList)
            : null;
        var versions = list?.Results.SelectMany(static result => result.Versions).Where(static one => one.State != VersionState.Withdrawn);
        HashSet<string> models = [];
        foreach (
            var checkpoint in (versions?.Select(static one => one.Checkpoint) ?? []).Append(fleet.Summary?.Checkpoint).OfType<string>()
        )
        {
            models.UnionWith(RunSnapshot.RoundsOf(await fleet.ContentAsync(checkpoint)).TakeLast(1).Select(static round => round.Model));
        }

        var expected = _kept.Select(static one => one.Model).ToHashSet(StringComparer.Ordinal);
        Assert.Superset(expected, models);
        Assert.Subset(expected, fleet.Status?.State == JobPhase.Stopped ? models : []);
    }
}
