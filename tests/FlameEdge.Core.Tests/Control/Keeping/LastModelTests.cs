using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>A completed job has the model of its last round, and keeps it until the next run has one.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class LastModelTests : IAsyncLifetime
{
    private readonly SimulatedFleet _fleet = new();

    public async ValueTask InitializeAsync() => await _fleet.StartAsync(devices: 3);

    public ValueTask DisposeAsync() => _fleet.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_job_that_ends_while_its_controller_is_stopped_completes_with_its_last_model(bool hasPowerCut)
    {
        _fleet.Submit(SimulatedJobs.Flat(8));
        _fleet.PassUntil(() => _fleet.Summary?.CheckpointRound > 0);
        await _fleet.StopControllerAsync();
        _fleet.Pass(TimeSpan.FromMinutes(10));
        var top = _fleet.Devices.SelectMany(static device => device.State?.Work ?? []).Single(static work => work.Worker == "aggregator_0");
        Assert.Equal((WorkPhase.Running, "its last model waits for the controller"), (top.Phase, top.Reason));
        foreach (var device in hasPowerCut ? _fleet.Devices : [])
        {
            await device.SwitchOffAsync();
            await device.SwitchOnAsync();
        }

        _fleet.StartController();
        _fleet.PassUntil(() => _fleet.Status?.State == JobPhase.Completed);

        FaultStory.RequireModel(await _fleet.ContentAsync(_fleet.Summary?.Checkpoint), 8);
        Assert.Equal(8, _fleet.Rounds.Count);
    }

    [Fact]
    public async Task A_controller_from_before_the_end_gets_the_last_model_again()
    {
        _fleet.Submit(SimulatedJobs.Flat(8));
        _fleet.PassUntil(() => _fleet.Summary?.CheckpointRound > 0);
        var backup = new SimulatedStore(_fleet.ControllerState);
        _fleet.PassUntil(() => _fleet.Devices.TrueForAll(static device => device.State?.SetAsideCount == 1));

        await _fleet.ReplaceControllerAsync(backup);
        _fleet.PassUntil(() => _fleet.Status?.State == JobPhase.Completed);

        FaultStory.RequireModel(await _fleet.ContentAsync(_fleet.Summary?.Checkpoint), 8);
        Assert.Equal(8, _fleet.Rounds.Count);
    }

    [Fact]
    public async Task A_job_completes_although_another_controller_has_run_one_of_its_name_meanwhile()
    {
        _fleet.Submit(SimulatedJobs.Flat(8));
        _fleet.PassUntil(() => _fleet.Summary?.CheckpointRound > 0);
        var right = _fleet.ControllerState;
        await _fleet.ReplaceControllerAsync(new());
        _fleet.Pass(SimulatedFleet.Step);
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);

        await _fleet.ReplaceControllerAsync(right);
        _fleet.PassUntil(() => _fleet.Status?.State == JobPhase.Completed);

        FaultStory.RequireModel(await _fleet.ContentAsync(_fleet.Summary?.Checkpoint), 8);
        Assert.Equal(8, _fleet.Rounds.Count);
    }

    [Fact]
    public async Task Submissions_that_never_learn_leave_the_last_model_and_its_folders()
    {
        _fleet.Run(SimulatedJobs.Flat(3));
        var first = _fleet.Status?.Generation;
        for (var time = 0; time < 3; time++)
        {
            _fleet.Run(SimulatedJobs.Flat(3, dataset: "rom"), JobPhase.Waiting);
            _fleet.Ask("stopped");
            _fleet.Run(SimulatedJobs.Flat(3).Replace("[2]", "[5]", StringComparison.Ordinal), JobPhase.Failed);
        }

        FaultStory.RequireModel(await _fleet.ContentAsync(_fleet.Summary?.Earlier?.Checkpoint), 3);
        Assert.All(_fleet.Devices, device => Assert.Contains(device.Disk.List(), folder => folder.Generation == first));

        _fleet.Run(SimulatedJobs.Flat(4));
        _fleet.Pass(SimulatedFleet.Step);
        Assert.Null(_fleet.Summary?.Earlier);
        Assert.All(_fleet.Devices, device => Assert.Equal(_fleet.Status?.Generation, Assert.Single(device.Disk.List()).Generation));
    }

    [Fact]
    public async Task A_failed_job_is_resumed_after_its_last_round()
    {
        _fleet.Submit(SimulatedJobs.Flat(8));
        _fleet.PassUntil(() => _fleet.Status?.Round > 2);
        foreach (var device in _fleet.Devices)
        {
            await device.StopAsync();
            await device.ConfigureAsync(new() { HasBadFile = true });
            await device.SwitchOnAsync();
        }

        _fleet.PassUntil(() => _fleet.Status?.State == JobPhase.Failed);
        await Task.WhenAll(_fleet.Devices.Select(static device => device.ConfigureAsync(new())));
        _fleet.Ask("running");
        _fleet.PassUntil(() => _fleet.Status?.State == JobPhase.Completed);

        FaultStory.RequireModel(await _fleet.ContentAsync(_fleet.Summary?.Checkpoint), 8);
        Assert.Equal(8, _fleet.Rounds.Count);
    }

    [Fact]
    public async Task Each_trainer_leaves_its_personal_model_also_a_slow_one()
    {
        var engine = new SoftmaxEngine { OnTrain = (_, token) => _fleet.Clock.Compute(TimeSpan.FromSeconds(30), token) };
        _fleet.Devices[1].Adapt = setup => setup with { Engines = [engine] };
        await _fleet.Devices[1].StopAsync();
        await _fleet.Devices[1].SwitchOnAsync();

        _fleet.Run(SimulatedJobs.Flat(3, """ "personal":{"kind":"fine-tune","steps":3}, """));

        Assert.Equal(["trainer_0", "trainer_1", "trainer_2"], _fleet.Observer.Personal.Keys.Order());
    }
}
