using System.Text.Json;
using FlameEdge.Agent;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Federated;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>A job learns, ten things go wrong, and all are taken back. Then no round, row or specialist may be missing.</summary>
/// <param name="drawn">A job in place of the fixed one of its kind. Its story goes on with the operator's commands.</param>
internal sealed class FaultStory(SimulatedFleet fleet, FleetFaults faults, string kind, DrawnJob? drawn = null)
{
    private const int Answered = 190;
    private static readonly string[] s_kinds = ["flat", "tree", "repeating", "canoe", "live"];

    private readonly Dictionary<Device, HashSet<(float, float, int)>> _rows = [];
    private readonly Dictionary<Device, (string Worker, long Batches)> _sites = [];
    private readonly HashSet<string> _generations = [];
    private readonly VersionLedger _ledger = new(fleet);

    private bool IsCanoe => kind is "canoe" or "live";

    private int Rounds => RoundsOf(kind);

    public static async Task PlayAsync(int seed)
    {
        var kind = s_kinds[seed % s_kinds.Length];
        await using var fleet = new SimulatedFleet { LearnsFromSensors = kind == "live" };
        await new FaultStory(fleet, new(fleet, seed), kind).ReportAsync(seed);
    }

    /// <summary>Plays a history with monitors and answers. Twelve seeds in a row have all topologies, a repeating job and Canoe.</summary>
    public static async Task PlayDrawnAsync(int seed)
    {
        string[] kinds = [.. DrawnJob.Topologies.Union(s_kinds, StringComparer.Ordinal)];
        var kind = kinds[seed % kinds.Length];
        DrawnJob? job = kind switch
        {
            "canoe" or "live" => null,
            "repeating" => new("flat", RoundsOf(kind)) { Repeats = true },
            _ => new(kind, RoundsOf(kind)),
        };
        await using var fleet = new SimulatedFleet { LearnsFromSensors = kind == "live", HasMonitors = job is not null };
        await new FaultStory(fleet, new(fleet, seed) { HasAnswers = true }, kind, job).ReportAsync(seed);
    }

    /// <summary>Requires that a checkpoint has all rounds, and a model that is right on new rows.</summary>
    public static void RequireModel(byte[] checkpoint, int rounds)
    {
        Assert.Equal(Enumerable.Range(1, rounds), RunSnapshot.RoundsOf(checkpoint).Select(static round => round.Round));
        using var model = new SoftmaxEngine().Open(new() { Kind = "softmax" }, [2], 3, new());
        var values = new float[model.Layout.Length];
        UpdateCodec.Plain.Decode(new(RunSnapshot.ModelOf(checkpoint)), model.Layout, values);
        model.Load(values);
        var accuracy = model.Evaluate(Corners.Stream("new rows", [0, 1, 2], after: 0), CancellationToken.None).Accuracy;
        Assert.True(accuracy > 0.9, $"The model has an accuracy of {accuracy} on new rows.");
    }

    private static int RoundsOf(string kind) => kind == "repeating" ? 3 : 10;

    private async Task ReportAsync(int seed)
    {
        if (await Record.ExceptionAsync(RunAsync) is { } error)
        {
            Assert.Fail($"Seed {seed}, a {kind} job: {error.Message}\n{string.Join('\n', faults.Events)}\n{error.StackTrace}");
        }
    }

    private async Task RunAsync()
    {
        await LearnAsync();
        for (var count = 0; count < 10; count++)
        {
            RequireNoLoss();
            await faults.DisturbAsync();
            fleet.SkipToNextRun();
        }

        await faults.HealAsync();
        await (IsCanoe ? RequireSitesAsync() : RequireRoundsAsync());
        RequireNoLoss();
        foreach (var (device, rows) in _rows)
        {
            var missing = rows.Except(await device.RowsAsync()).Count();
            Assert.True(missing == 0, $"{device.Name} lacks {missing} of its {rows.Count} rows.");
        }

        await (drawn is null ? Task.CompletedTask : new OperatorStory(fleet, faults, _ledger, drawn).RunAsync());
        new FleetRecord(fleet).RequireTruth();
        await DeleteAsync();
    }

    private async Task LearnAsync()
    {
        await fleet.StartAsync(devices: drawn is null ? 3 : 4);
        faults.BackUp();
        fleet.Devices.ForEach(device => device.Measure(kind == "live" ? 900 : 60, device == fleet.Devices[0] ? [0, 1] : [0, 1, 2]));
        fleet.Pass(TimeSpan.FromSeconds(124)); // By now all rows are stored.
        foreach (var device in fleet.Devices)
        {
            var answered = faults.HasAnswers ? await device.AnswerAsync(Answered) : 0;
            _rows[device] = await device.RowsAsync();
            Assert.True(_rows[device].Count > answered, $"{device.Name} lacks the rows of its answer.");
        }

        Submit();
        fleet.PassUntil(() => fleet.Status?.State == (kind == "repeating" ? JobPhase.Completed : JobPhase.Running));
        fleet.PassUntil(() => fleet.Status?.Trial is null);
        faults.BackUp();
        fleet.SkipToNextRun();
        fleet.PassUntil(() => IsCanoe ? HasBorrowed() : fleet.Status is { State: JobPhase.Running, Round: > 0 });
    }

    private void Submit()
    {
        if (drawn is not null)
        {
            fleet.Submit(drawn);
            return;
        }

        fleet.Submit(
            kind switch
            {
                "flat" => SimulatedJobs.Flat(Rounds),
                "tree" => SimulatedJobs.Tree(Rounds),
                "repeating" => SimulatedJobs.Repeating(Rounds),
                "canoe" => SimulatedJobs.Canoe(),
                _ => SimulatedJobs.Live(),
            }
        );
    }

    private bool HasBorrowed()
    {
        fleet.Devices[0].Measure(kind == "live" ? 6 : 0, 0, 1, 2);
        return Borrowed().Count > 0;
    }

    // The classes that the first gateway has accepted from a neighbour, and has not learned by itself since.
    private HashSet<string> Borrowed()
    {
        HashSet<string> classes = [];
        foreach (var (_, happened) in fleet.SiteEvents.Where(one => one.Agent == fleet.Devices[0].Name))
        {
            classes.UnionWith(happened is { Accepted: true, Classes: { } accepted } ? accepted : []);
            classes.ExceptWith(happened is { Event: "retired", Classes: { } retired } ? retired : []);
        }

        return classes;
    }

    private void RequireNoLoss()
    {
        _ledger.RequireNoFault();
        _generations.UnionWith(
            faults.HasRightController && fleet.Status is { State: not JobPhase.Unknown } status ? [status.Generation] : []
        );
        foreach (var device in fleet.Devices)
        {
            foreach (var job in device.Disk.Deleted.Where(folder => _generations.Contains(folder.Generation)))
            {
                Assert.True(
                    After(job).Any(fleet.Completed.Contains) || IsBeyondBound(device, job),
                    $"{device.Name} has deleted {job}.\n{fleet}"
                );
            }
        }

        foreach (var device in IsCanoe ? _rows.Keys.ToList() : [])
        {
            var stored = Assert.Single(device.Disk.Jobs).Value.List(SiteMemory.Collection);
            Assert.True(stored.Count <= 1, $"The site on {device.Name} has begun again under another name.");
            foreach (var (worker, json) in stored)
            {
                var batches = JsonSerializer.Deserialize(json, SiteMemoryJson.Default.StoredSite)?.Batches ?? 0;
                Assert.True(batches >= _sites.GetValueOrDefault(device).Batches, $"The site on {device.Name} has lost batches.");
                _sites[device] = (worker, batches);
            }
        }
    }

    // Later runs that fail push out a folder. Rounds that the right controller needs go only after two other controllers began runs.
    private bool IsBeyondBound(Device device, JobKey job) =>
        fleet.Log.Warnings.Any(line => line.StartsWith($"jobs/{job} was set aside", StringComparison.Ordinal))
        && (
            !device.Disk.DeletedRounds.Contains(job)
            || After(job).Any(_generations.Contains)
            || After(job).DistinctBy(later => fleet.Epochs[later]).Count() > 1
        );

    private IEnumerable<string> After(JobKey job) => fleet.Generations.SkipWhile(one => one != job.Generation).Skip(1);

    private async Task RequireRoundsAsync()
    {
        PassTrialOfUnknownRun();
        fleet.PassUntil(() => fleet.Status?.State is JobPhase.Completed or JobPhase.Failed);
        if (fleet.Status?.State == JobPhase.Failed)
        {
            // Too many gateways had bad data for a quorum.
            Assert.True(fleet.Devices.Count > _rows.Count, $"The job has failed without a cause.\n{fleet}");
            fleet.Ask("running");
            fleet.PassUntil(() => fleet.Status?.State == JobPhase.Completed);
        }

        RequireModel(await fleet.ContentAsync(fleet.Summary?.Checkpoint), Rounds);
        foreach (var group in drawn?.Groups ?? [null])
        {
            if (fleet.Status?.Reason?.Contains($"the group {group} gets no new version", StringComparison.Ordinal) == true)
            {
                Assert.All(_rows.Keys.Where(device => device.Hall == group), device =>
                    Assert.Contains(faults.Events, line => TakesData(line, device))
                );
                continue;
            }

            RequireModel(await fleet.ContentAsync(_ledger.Versions.FirstOrDefault(version => version.Group == group)?.Checkpoint), Rounds);
        }
    }

    private static bool TakesData(string fault, Device device) =>
        fault.Contains($"{device.Name} is drained", StringComparison.Ordinal)
        || fault.Contains($"{device.Name} is configured", StringComparison.Ordinal);

    // The run of a restored controller stays until the next own run. That waits for a trial, which takes at most a week.
    private void PassTrialOfUnknownRun()
    {
        fleet.PassUntil(() =>
            fleet.Status is { State: JobPhase.Completed or JobPhase.Failed } or { State: JobPhase.Unknown, Trial: not null }
        );
        for (var day = 0; day < 7 && fleet.Status is { State: JobPhase.Unknown, Trial: not null }; day++)
        {
            fleet.Clock.Advance(TimeSpan.FromDays(1));
            fleet.Pass(SimulatedFleet.Step);
        }
    }

    private async Task RequireSitesAsync()
    {
        fleet.PassUntil(() => fleet.Status?.State == JobPhase.Running && _rows.Keys.All(static device => device.IsWorking));
        Assert.All(_sites, static site => Assert.Equal(site.Value.Worker, site.Key.State?.Work.Single().Worker));
        var borrower = fleet.Devices[0];
        await borrower.StopAsync();
        var borrowed = Borrowed();
        fleet.SiteEvents.Clear();
        await borrower.SwitchOnAsync();
        CanoeEvent? Restored() => fleet.SiteEvents.Find(one => one.Agent == borrower.Name && one.Event.Event == "restored").Event;
        fleet.PassUntil(() => Restored() is not null);
        Assert.Superset(borrowed, Restored()?.Classes?.ToHashSet());
    }

    private async Task DeleteAsync()
    {
        fleet.PassUntil(() =>
            fleet.Devices.TrueForAll(device => device.State is { Work.Count: 0 } || device.State?.Epoch == fleet.Status?.Epoch)
        );
        await fleet.Devices[1].SwitchOffAsync();
        fleet.Ask("deleted");
        fleet.PassUntil(() => fleet.Status is null);
        await fleet.StopControllerAsync();
        fleet.RestartBroker([]);
        await faults.HealAsync();
        fleet.PassUntil(() => fleet.Devices.TrueForAll(static device => device.Disk.Jobs.IsEmpty));
    }
}
