using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Federated;
using FlameEdge.Testing.Simulation;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>An operator gives drawn commands while programs restart and a gateway stays away. No version may be lost or misused.</summary>
internal sealed class OperatorStory(SimulatedFleet fleet, FleetFaults faults, VersionLedger ledger, DrawnJob first)
{
    private const int Commands = 10;

    // A monitor looks for models every 10 s.
    private static readonly TimeSpan s_monitorTime = TimeSpan.FromSeconds(16);

    private DrawnJob _job = first with { Rounds = 2 };

    private bool IsOver => fleet.Status?.State is null or JobPhase.Completed or JobPhase.Stopped or JobPhase.Failed;

    private bool HasUnfinished =>
        ledger.ListsUnfinished || (ledger.OffersCheckpoint && (IsOver || fleet.Status?.State == JobPhase.Stopping));

    public async Task RunAsync()
    {
        fleet.RoundTime = fleet.Tick;
        var awayAt = faults.Next(Commands);
        for (var count = 0; count < Commands; count++)
        {
            await CommandAsync();
            fleet.Pass(faults.Any([0, 0, 1, 2, 5]) * fleet.Tick);
            await (
                count == awayAt ? faults.LoseGatewayAsync()
                : faults.Next(4) == 0 ? faults.InterruptAsync()
                : Task.CompletedTask
            );
            ledger.RequireNoFault();
        }

        Finish();
        await RequireResultsAsync();
        RequireMonitors();
        await faults.HealAsync();
        RequireMonitors();
        ledger.RequireNoFault();
    }

    private Task CommandAsync()
    {
        var (what, happen) = faults.Any<(string, Func<Task>)>([
            ("the job is submitted again", Do(() => Submit(_job))),
            ("the rate changes", Do(() => Submit(WithOtherRate()))),
            ("the topology changes", Do(() => Submit(WithOtherRate() with { Topology = faults.Any(DrawnJob.Topologies) }))),
            ("repeat changes", Do(() => Submit(_job with { Repeats = !_job.Repeats, HasCanary = faults.Next(2) == 0 }))),
            ("the job runs once", () => LearnAsync(1)),
            ("the job runs three times", () => LearnAsync(3)),
            ("a day passes", Do(PassDay)),
            ("a day passes", Do(PassDay)),
            ("job pause", Do(() => Interrupt("paused"))),
            ("job resume", Do(() => fleet.Ask("running"))),
            ("job stop", Do(() => Interrupt("stopped"))),
            ("job revert", Do(Revert)),
            ("job revert", Do(Revert)),
            ("job revert", Do(Revert)),
            faults.Next(2) == 0 ? ("a monitor names a version", PinAsync) : ("job delete", Do(Delete)),
        ]);
        faults.Note($"{what}; the job is {fleet.Status?.State} with [{ledger}]");
        return happen();

        static Func<Task> Do(Action action) =>
            () =>
            {
                action();
                return Task.CompletedTask;
            };
    }

    private DrawnJob WithOtherRate() => _job with { LearningRate = _job.LearningRate + (1.0 / 64) };

    // A running job refuses another rate or topology.
    private void Submit(DrawnJob job)
    {
        if ((job.Topology, job.LearningRate) != (_job.Topology, _job.LearningRate))
        {
            Finish();
        }

        _job = job;
        faults.Note($"job submit: {job}");
        fleet.Submit(job);
        Assert.True(fleet.Status?.State is not (null or JobPhase.Refused), $"The job is refused.\n{fleet}");
    }

    private void Finish()
    {
        if (!IsOver)
        {
            fleet.Ask("running");
            fleet.PassUntil(() => IsOver);
        }

        Assert.True(fleet.Status?.State != JobPhase.Failed, $"The job has failed without a cause.\n{fleet}");
    }

    private async Task LearnAsync(int runs)
    {
        for (var run = 0; run < runs; run++)
        {
            Submit(WithOtherRate());
            Finish();
            foreach (var group in _job.Groups)
            {
                var newest = ledger.Versions.FirstOrDefault(version => version.Group == group);
                Assert.True(newest is not null, $"The group '{group}' has no version.\n{fleet}");
                var document = FleetJson.Read(await fleet.ContentAsync(newest.Document), FleetJson.Default.JobDocument);
                Assert.Equal(fleet.Status?.Generation, document?.Generation);
                Assert.Equal(_job.Rounds, RunSnapshot.RoundsOf(await fleet.ContentAsync(newest.Checkpoint))[^1].Round);
            }
        }
    }

    private void Interrupt(string state)
    {
        if (IsOver)
        {
            Submit(WithOtherRate());
            fleet.Pass(faults.Next(2) * fleet.Tick);
        }

        fleet.Ask(state);
    }

    // Monitors end their trials, and a repeating job runs again.
    private void PassDay()
    {
        fleet.TrialFault = faults.Next(3) == 0 ? "it makes more mistakes" : null;
        fleet.Pass(s_monitorTime);
        fleet.Clock.Advance(TimeSpan.FromDays(1));
        fleet.Pass(fleet.Tick);
    }

    private void Revert()
    {
        var usable = ledger.Versions.Where(VersionLedger.IsUsable).ToList();
        var last = usable.Max(static version => version.Time);
        var older = usable.FindAll(version => version.Time < last && version.State != VersionState.Trial);
        var expected = usable.FindAll(version =>
            version.Time == last && older.Exists(one => (one.Group ?? version.Group) == (version.Group ?? one.Group))
        );

        // Three stopped runs stay, beside the present one.
        for (var run = 0; run < 4 && HasUnfinished; run++)
        {
            fleet.Ask("previous");
            Assert.False(usable.Exists(one => ledger.Withdrawn.Contains(one.Predictor)), $"More than the unfinished run goes: {ledger}");
        }

        fleet.Ask("previous");
        Assert.True(expected.TrueForAll(one => ledger.Withdrawn.Contains(one.Predictor)), $"The last run is not withdrawn: {ledger}");
        Assert.False(older.Exists(one => ledger.Withdrawn.Contains(one.Predictor)), $"An older run is withdrawn: {ledger}");
        if (expected.Count > 0)
        {
            RequireNoWithdrawnModel();
        }
    }

    private async Task PinAsync()
    {
        if (ledger.Versions.Count == 0)
        {
            return;
        }

        var version = faults.Any(ledger.Versions);
        var device = faults.Any(fleet.Devices.FindAll(static device => device.IsOn));
        faults.Note($"{device.Name} names {version.Name}");
        ledger.Pinned.Add(version.Predictor);
        await device.StopAsync();
        device.Model = LearnedModelName.Read(version.Name);
        await device.SwitchOnAsync();
        fleet.PassUntil(() => device.Monitor?.Used == version.Predictor);
    }

    private void Delete()
    {
        ledger.ExpectDeletion();
        fleet.Ask("deleted");
        fleet.PassUntil(() => fleet.Status is null);
        Submit(_job);
    }

    private async Task RequireResultsAsync()
    {
        if (fleet.Summary?.Versions is not { } hash)
        {
            Assert.NotEqual(JobPhase.Completed, fleet.Status?.State);
            return;
        }

        await using var tool = await fleet.JoinAsToolAsync();
        var results = FleetJson.Read(await FetchAsync(hash), VersionJson.Default.JobVersionList)?.Results ?? [];
        Assert.True(ledger.Versions.Count == 0 || results.Any(static result => result.HasModel), "No result has a model.");
        var usable = ledger.Versions.Where(VersionLedger.IsUsable).ToList();
        var last = usable.Max(static version => version.Time);
        var groups = usable.Where(version => version.Time == last).Select(static version => version.Group);
        foreach (var group in fleet.Status?.State == JobPhase.Completed ? groups : [])
        {
            Assert.Contains(results, result => result.Group == group && result is { Checkpoint: not null, Document: not null });
        }

        var models = results.SelectMany(static result => result.Versions.Select(result.With).Append(result));
        foreach (var content in models.SelectMany(static one => new[] { one.Document, one.Checkpoint, one.Predictor }).OfType<string>())
        {
            Assert.NotEmpty(await FetchAsync(content));
        }

        Assert.DoesNotContain(results, result => ledger.Withdrawn.Contains(result.Predictor));

        Task<byte[]> FetchAsync(string content) =>
            fleet.Clock.RunAsync(tool.FetchAsync(ContentEndpoint.Controller, content, SimulatedFleet.Step, CancellationToken.None));
    }

    private IEnumerable<Device> Followers() => fleet.Devices.Where(static device => device is { IsOn: true, Model.Version: null });

    private void RequireNoWithdrawnModel()
    {
        fleet.Pass(s_monitorTime);
        foreach (var device in Followers())
        {
            Assert.False(ledger.Withdrawn.Contains(device.Monitor?.Used), $"{device.Name} uses a withdrawn model of [{ledger}].\n{fleet}");
        }
    }

    // Without this second claim, monitors that use nothing would pass.
    private void RequireMonitors()
    {
        fleet.PassUntil(() => fleet.Status is not null);
        RequireNoWithdrawnModel();
        fleet.PassUntil(() => Followers().All(device => device.Monitor?.Used is not null || !HasCurrentVersion(device)));
    }

    private bool HasCurrentVersion(Device device) =>
        ledger.Versions.Any(version => version.State == VersionState.Current && (version.Group ?? device.Hall) == device.Hall);
}
