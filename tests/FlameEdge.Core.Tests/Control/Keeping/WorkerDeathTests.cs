using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>A trainer whose first step never ends, on an agent that dies meanwhile.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class WorkerDeathTests : IAsyncLifetime
{
    private readonly SimulatedFleet _fleet = new();

    public async ValueTask InitializeAsync() => await _fleet.StartAsync(devices: 3);

    public ValueTask DisposeAsync() => _fleet.DisposeAsync();

    [Fact]
    public async Task After_three_deaths_it_is_refused_until_the_job_is_submitted_again()
    {
        var device = await StartAsync(hasLearned: false);
        await RepeatAsync(2, device, device.KillAsync);
        Assert.True(device.IsWorking);

        await RepeatAsync(1, device, device.KillAsync);
        await RepeatAsync(1, device, device.SwitchOffAsync);
        Assert.False(device.IsWorking);
        var missing = Assert.Single(_fleet.Status?.Missing ?? []);
        Assert.Matches("batchSize.*memory", missing.Reason);

        _fleet.Submit(SimulatedJobs.Flat(1000));
        _fleet.PassUntil(() => device.IsWorking);
    }

    [Theory]
    [InlineData("power cuts")]
    [InlineData("a clean stop")]
    [InlineData("a finished round")]
    public async Task Deaths_do_not_count_with(string excuse)
    {
        var device = await StartAsync(hasLearned: excuse == "a finished round");
        Func<Task> die = excuse == "power cuts" ? device.SwitchOffAsync : device.KillAsync;

        await RepeatAsync(2, device, die);
        await RepeatAsync(1, device, excuse == "a clean stop" ? device.StopAsync : die);
        await RepeatAsync(2, device, die);

        Assert.True(device.IsWorking);
    }

    private async Task<Device> StartAsync(bool hasLearned)
    {
        var device = _fleet.Devices[2];
        var engine = new SoftmaxEngine { OnTrain = (_, token) => _fleet.Clock.Compute(TimeSpan.FromDays(1), token) };
        device.Adapt = setup => setup with { Engines = [engine] };
        await RepeatAsync(hasLearned ? 0 : 1, device, device.StopAsync);
        _fleet.Submit(SimulatedJobs.Flat(1000));
        _fleet.PassUntil(() => _fleet.Status?.Round > 0);
        return device;
    }

    private async Task RepeatAsync(int times, Device device, Func<Task> end)
    {
        for (var time = 0; time < times; time++)
        {
            await end();
            await device.SwitchOnAsync();
            _fleet.Pass(SimulatedFleet.Step);
        }
    }
}
