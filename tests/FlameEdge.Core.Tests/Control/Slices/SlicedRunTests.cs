using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Tests.Control.Jobs;

namespace FlameEdge.Tests.Control.Slices;

/// <summary>A controller and real agents run a job with whole documents, and again with slices.</summary>
[Trait("group", "all")]
public sealed class SlicedRunTests
{
    private const int Devices = 6;

    // With privacy or secure aggregation, devices send nothing about their data.
    private const string Secret =
        "'datasets':[{'name':'all','onBoard':'rows*','standardize':'local'}]," + "'model':{'kind':'softmax','input':[2],'classes':2}";

    [Theory]
    [InlineData("flat", "'rounds':{'count':3,'quorum':6},'optimizer':'feddyn'")]
    [InlineData("flat", Secret + ",'secureAggregation':{}")]
    [InlineData("flat", "'model':{'kind':'trees','trees':2,'depth':2},'rounds':{'quorum':'all'}")]
    [InlineData("selector", "")]
    [InlineData("two tiers", "'optimizer':'scaffold'")]
    [InlineData("three tiers", "")]
    [InlineData("hybrid", "")]
    public async Task Slices_give_the_bits_of_the_whole(string topology, string changes)
    {
        var job = SlicedJobs.Text(topology, changes);

        Assert.Equal(await RunAsync(job, _ => false), await RunAsync(job, _ => true));
    }

    [Fact]
    public async Task A_third_of_the_agents_may_need_the_whole()
    {
        var job = SlicedJobs.Text("three tiers");

        Assert.Equal(await RunAsync(job, _ => false), await RunAsync(job, device => device % 3 != 1));
    }

    // Their models depend on timing or on secret noise. JobSliceTests compares what their workers read.
    [Theory]
    [InlineData("replicas", "")]
    [InlineData("asynchronous", "'rounds':{'count':3}")]
    [InlineData("flat", Secret + ",'privacy':{'kind':'server','clip':1,'noise':1}")]
    public async Task Other_jobs_complete_with_slices(string topology, string changes) =>
        Assert.Equal(3, (await RunAsync(SlicedJobs.Text(topology, changes), _ => true)).Length);

    // With SCAFFOLD each trainer stores a correction, which the next round needs.
    [Fact]
    public async Task An_agent_that_is_upgraded_in_a_job_resumes_its_state()
    {
        var job = SlicedJobs.Text("flat", "'optimizer':'scaffold'");

        var upgraded = await RunAsync(
            job,
            device => device != 3,
            async (bench, devices) =>
            {
                await devices[3].StopAsync();
                devices[3].Start(readsSlices: true);
                await bench.UntilAsync(() => HasSlice(bench, devices[3]), "a slice for the upgraded agent");
            }
        );

        Assert.Equal(await RunAsync(job, _ => false), upgraded);
    }

    private static bool HasSlice(ControllerBench bench, PlantDevice device) =>
        bench.TaskOf(device.Name)?.Jobs is [var job] && job.Document != bench.Summary()?.Document;

    // Returns each round's model. The top aggregator waits after the first round until the test has looked at the tasks.
    private static async Task<string[]> RunAsync(
        string job,
        Func<int, bool> readsSlices,
        Func<ControllerBench, PlantDevice[], Task>? afterFirstRound = null
    )
    {
        using var goesOn = new ManualResetEventSlim();
        using var log = new TestLog();
        await using var bench = new ControllerBench();
        var results = new RecordingObserver { OnRound = _ => goesOn.Wait(TestContext.Current.CancellationToken) };
        PlantDevice[] devices =
        [
            .. Enumerable.Range(0, Devices + 1).Select(at => new PlantDevice(at < Devices ? at : null, bench, results, log)),
        ];
        try
        {
            await StartAsync(bench, devices, readsSlices);
            await bench.WishAsync(job);
            await UntilAsync(() => results.Rounds.Count > 0 && bench.Summary()?.Document is not null);
            Assert.Equal(Enumerable.Range(0, devices.Length).Select(readsSlices), devices.Select(device => HasSlice(bench, device)));
            await (afterFirstRound?.Invoke(bench, devices) ?? Task.CompletedTask);
            goesOn.Set();
            await UntilAsync(() => results.End is not null);
        }
        finally
        {
            goesOn.Set();
            await Task.WhenAll(devices.Select(device => device.DisposeAsync().AsTask()));
        }

        Assert.True(results.End?.State == "completed", Why());
        Assert.NotEqual(results.Rounds[0].Model, results.Rounds[^1].Model);
        return [.. results.Rounds.Select(round => $"{round.Model} {round.Verdicts.Count(one => one.Verdict == Verdict.Counted)}")];

        string Why() => $"{bench.Status()?.Reason}\n{log}";

        async Task UntilAsync(Func<bool> holds)
        {
            await Eventually.HoldsAsync(() => holds() || log.Errors.Any(), Why);
            Assert.True(holds(), Why());
        }
    }

    // The job cannot start without the hub, so it starts with all devices.
    private static async Task StartAsync(ControllerBench bench, PlantDevice[] devices, Func<int, bool> readsSlices)
    {
        bench.Start();
        foreach (var (number, device) in devices[..^1].Index())
        {
            device.Start(readsSlices(number));
        }

        await bench.UntilAsync(() => devices[..^1].All(device => bench.TaskOf(device.Name) is not null), "a task for each device");
        devices[^1].Start(readsSlices(Devices));
    }
}
