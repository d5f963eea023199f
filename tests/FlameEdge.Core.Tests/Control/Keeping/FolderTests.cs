using FlameEdge.Control.Gates;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>What removes the folder of a job from a gateway, and what does not.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class FolderTests : IAsyncLifetime
{
    private readonly SimulatedFleet _fleet = new();

    public async ValueTask InitializeAsync() => await _fleet.StartAsync(devices: 3);

    public ValueTask DisposeAsync() => _fleet.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_retired_gateway_deletes_its_jobs_and_can_be_taken_back(bool isAway)
    {
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
        var device = _fleet.Devices[1];
        await (isAway ? device.SwitchOffAsync() : Task.CompletedTask);
        _fleet.Configure("""{"forgotten":{"room-1":true}}""");
        _fleet.Pass(TimeSpan.FromMinutes(2));
        await device.SwitchOnAsync();

        _fleet.PassUntil(() => device.Disk.Jobs.IsEmpty && !_fleet.RetainedAgents.Contains(device.Name));
        Assert.Empty(_fleet.Devices[0].Disk.Deleted);

        _fleet.Configure("""{"forgotten":{"room-1":false}}""");
        await device.StopAsync();
        await device.SwitchOnAsync();
        _fleet.PassUntil(() => device.IsWorking);
    }

    [Theory]
    [InlineData("stopped")]
    [InlineData("running")]
    public void A_deleted_job_leaves_a_full_disk_although_an_earlier_task_waits_for_room(string state)
    {
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
        _fleet.Ask(state);
        _fleet.Pass(SimulatedFleet.Step);
        var device = _fleet.Devices[0];
        var room = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        device.Disk.State.Room = room.Task;
        _fleet.Submit(state == "stopped" ? SimulatedJobs.Flat(100) : """{"state":"paused"}""");
        _fleet.PassUntil(() => _fleet.TaskOf(device)?.Revision > device.State?.Revision);

        _fleet.Ask("deleted");

        _fleet.PassUntil(() => device.Disk.Jobs.IsEmpty);
        room.SetResult();
        _fleet.PassUntil(() => _fleet.TaskOf(device)?.Revision == device.State?.Revision);
        Assert.Empty(device.Disk.Jobs);
        Assert.Single(device.Disk.Deleted);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Each_agent_logs_once_that_a_run_has_completed(int runs)
    {
        for (var run = 0; run < runs; run++)
        {
            _fleet.Run(SimulatedJobs.Flat(2));
        }

        _fleet.PassUntil(() => Logged("Job rooms has completed") == 3 * runs);
        await _fleet.Devices[0].StopAsync();
        await _fleet.Devices[0].SwitchOnAsync();
        _fleet.Pass(SimulatedFleet.Step);

        Assert.Equal((3 * runs, 0), (Logged("Job rooms has completed"), Logged("no longer runs")));
    }

    [Fact]
    public void No_agent_logs_that_a_stopped_job_has_completed()
    {
        _fleet.Run(SimulatedJobs.Flat(100), JobPhase.Running);

        _fleet.Ask("stopped");

        _fleet.PassUntil(() => Logged("no longer runs job rooms") == 3);
        Assert.Equal(0, Logged("has completed"));
    }

    [Fact]
    public async Task A_renamed_gateway_keeps_its_site()
    {
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
        _fleet.Configure("""{"replaced":{"room-1":"room-7"},"forgotten":{"room-1":true}}""");
        _fleet.Pass(SimulatedFleet.Step);
        await _fleet.Devices[1].StopAsync();

        var renamed = await _fleet.AddAsync("room-7", former: _fleet.Devices[1]);

        _fleet.PassUntil(() => _fleet.SiteEvents.Exists(one => (one.Agent, one.Event.Event) == (renamed.Name, "restored")));
        Assert.Empty(renamed.Disk.Deleted);
    }

    [Fact]
    public async Task A_site_that_keeps_failing_neither_fails_the_others_nor_keeps_them_from_completing()
    {
        _fleet.Run(SimulatedJobs.Canoe(batches: 30), JobPhase.Running);
        await _fleet.AddAsync("room-3", settings: new() { HasBadFile = true });

        _fleet.PassUntil(() => _fleet.Status?.State is JobPhase.Completed or JobPhase.Failed);

        Assert.Equal(JobPhase.Completed, _fleet.Status?.State);
        Assert.Contains("site_3: failed on room-3", _fleet.Status?.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_right_controller_gets_its_sites_back_although_another_one_has_used_its_next_epoch()
    {
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
        var right = _fleet.ControllerState;
        await _fleet.ReplaceControllerAsync(new());
        _fleet.Pass(SimulatedFleet.Step);
        _fleet.Run(SimulatedJobs.Flat(2));
        await _fleet.StopControllerAsync();
        foreach (var device in _fleet.Devices)
        {
            await device.SwitchOffAsync();
        }

        _fleet.RestartBroker([]);
        await _fleet.ReplaceControllerAsync(right);
        _fleet.Pass(SimulatedFleet.Step);
        await Task.WhenAll(_fleet.Devices.Select(static device => device.SwitchOnAsync()));

        _fleet.PassUntil(() => _fleet.SiteEvents.Count(static one => one.Event.Event == "restored") == 3);
    }

    // Released agents delete each job that their task does not list, so the next three tests read the tasks.
    [Fact]
    public async Task The_task_of_a_gateway_with_a_typo_still_lists_the_job()
    {
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);

        await _fleet.Devices[1].ConfigureAsync(new() { Dataset = "rom" });
        _fleet.Pass(SimulatedFleet.Step);

        Assert.Empty(Assert.Single(_fleet.TaskOf(_fleet.Devices[1])?.Jobs ?? []).Workers);
    }

    [Fact]
    public async Task An_empty_controller_at_an_empty_broker_sends_no_task_however_often_it_starts()
    {
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
        await _fleet.StopControllerAsync();
        _fleet.RestartBroker([]);
        var empty = new SimulatedStore();
        for (var start = 0; start < 3; start++)
        {
            await _fleet.ReplaceControllerAsync(empty);
            _fleet.Pass(SimulatedFleet.Step);
            Assert.All(_fleet.Devices, device => Assert.Null(_fleet.TaskOf(device)));
        }

        _fleet.Ask("deleted");
        _fleet.PassUntil(() => _fleet.Devices.TrueForAll(static device => device.Disk.Jobs.IsEmpty));
    }

    [Fact]
    public async Task A_backup_with_an_earlier_run_passes_the_present_one_on_as_unknown()
    {
        _fleet.Run(SimulatedJobs.Flat(2));
        var backup = new SimulatedStore(_fleet.ControllerState);
        _fleet.Run(SimulatedJobs.Flat(100), JobPhase.Running);
        var present = _fleet.Status?.Generation;

        await _fleet.ReplaceControllerAsync(backup);
        _fleet.Pass(SimulatedFleet.Step);

        Assert.Equal((JobPhase.Unknown, present), (_fleet.Status?.State, _fleet.Status?.Generation));
        Assert.All(_fleet.Devices, device => Assert.Equal(present, Assert.Single(_fleet.TaskOf(device)?.Jobs ?? []).Generation));
    }

    [Fact]
    public async Task The_runs_of_another_controller_push_out_each_other_first()
    {
        _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
        await _fleet.ReplaceControllerAsync(new());
        for (var run = 0; run < 3; run++)
        {
            _fleet.Pass(SimulatedFleet.Step);
            _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
            _fleet.Ask("stopped");
        }

        _fleet.Pass(SimulatedFleet.Step);
        Assert.Equal(_fleet.Generations[1..3], _fleet.Devices[0].Disk.Deleted.Select(static folder => folder.Generation));
    }

    [Fact]
    public void Two_runs_of_a_job_stay_aside_and_the_removal_of_a_third_is_reported()
    {
        for (var run = 0; run < 3; run++)
        {
            _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
            _fleet.Ask("stopped");
            _fleet.Pass(SimulatedFleet.Step);
        }

        Assert.Equal(_fleet.Generations.Skip(1).Select(static generation => $"rooms.{generation}"), _fleet.Devices[0].State?.SetAside);
        Assert.Contains(_fleet.Log.Warnings, line =>
            line.StartsWith($"jobs/rooms.{_fleet.Generations[0]} was set aside", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(1_500_000, 1, true)]
    [InlineData(100, 0, false)]
    public async Task The_storage_limit_removes_the_oldest_folder_only_if_that_lets_work_go_on(long limit, int deleted, bool works)
    {
        var device = _fleet.Devices[0];
        for (var run = 0; run < 2; run++)
        {
            _fleet.Run(SimulatedJobs.Canoe(), JobPhase.Running);
            var file = device.Disk.FileOf(new(new(SimulatedFleet.Job), _fleet.Generations[run]), "large");
            await File.WriteAllBytesAsync(file, new byte[1_000_000], TestContext.Current.CancellationToken);
            _fleet.Ask("stopped");
            _fleet.Pass(SimulatedFleet.Step);
        }

        var gate = new StorageGate(limit, new() { StateFolder = Path.Combine(_fleet.Folder, device.Name) }, _fleet.Clock);
        device.Adapt = setup => setup with { Gates = () => [gate], SizeOf = job => StorageGate.SizeOf(device.Disk.FileOf(job, "")) };
        await device.StopAsync();
        await device.SwitchOnAsync();
        _fleet.Submit(SimulatedJobs.Canoe());
        _fleet.Pass(TimeSpan.FromMinutes(2));

        Assert.Equal(_fleet.Generations.Take(deleted), device.Disk.Deleted.Select(static folder => folder.Generation));
        Assert.Equal(works, device.IsWorking);
        Assert.Equal(deleted, _fleet.Log.Warnings.Count(static line => line.Contains("work needs room", StringComparison.Ordinal)));
    }

    private int Logged(string text) => _fleet.Log.Lines.Count(line => line.Contains(text, StringComparison.Ordinal));
}
