using FlameEdge.Channels.InMemory;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Federated.Agreement;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>Runs that start from what an earlier run of the job has learned.</summary>
[Collection(VirtualClock.Alone)]
public class StartModelTests
{
    private static readonly JobPlan s_plan = TestJobs.Flat(
        2,
        new RoundSpec
        {
            Count = 5,
            Deadline = TimeSpan.FromSeconds(20),
            Patience = TimeSpan.FromSeconds(20),
        },
        new TrainingSpec
        {
            LearningRate = 0.5f,
            Steps = 5,
            BatchSize = null,
        }
    );

    private readonly VirtualClock _clock = new();

    private static readonly WorkerId s_top = s_plan.Top!.Id; // not null: the job has one

    [Fact]
    public async Task The_next_run_goes_on_from_the_last_model_and_keeps_its_classes()
    {
        var (first, snapshot) = await RunAsync(Files(["ok", "worn"], ["hot", "ok"]));

        // By themselves these files would make a model of two classes.
        var files = Files(["ok", "worn"], ["ok"]);
        var (second, _) = await RunAsync(files, new StartModel(snapshot));

        Assert.Equal(first.Rounds[^1].Model, second.Rounds[0].Base);
        Assert.NotEqual(first.Rounds[0].Base, second.Rounds[0].Base);
        Assert.All(files.Used.Values, classes => Assert.Equal(["hot", "ok", "worn"], classes));
    }

    [Fact]
    public async Task Where_devices_have_met_a_new_class_the_run_starts_anew_and_says_so()
    {
        var (first, snapshot) = await RunAsync(Files(["ok", "worn"], ["ok"]));

        var files = Files(["ok", "worn"], ["hot", "ok"]);
        var (second, _) = await RunAsync(files, new StartModel(snapshot));

        Assert.NotEqual(first.Rounds[^1].Model, second.Rounds[0].Base);
        Assert.Contains(second.End!.Doubts, line => line.Contains("does not know the class 'hot'", StringComparison.Ordinal));
        Assert.All(files.Used.Values, classes => Assert.Equal(["hot", "ok", "worn"], classes));
    }

    [Theory]
    [InlineData("fedadam", "fedavg")]
    [InlineData("scaffold", "fedavgm")]
    [InlineData("fednova", "fedyogi")]
    [InlineData("fedavg", "fedadam")]
    public async Task Another_optimizer_takes_the_weights(string writer, string reader)
    {
        var (first, snapshot) = await RunAsync(Files(["ok", "worn"], ["hot", "ok"]), optimizer: writer);

        var (second, _) = await RunAsync(Files(["ok", "worn"], ["hot", "ok"]), new StartModel(snapshot), reader);

        Assert.Equal(first.End!.Model.ContentHash(), second.Rounds[0].Base);
    }

    [Fact]
    public async Task The_doubt_about_an_unusable_start_outlasts_a_restart()
    {
        var state = new MemoryStateStore();
        var longer = s_plan.Job with { Rounds = s_plan.Job.Rounds with { Count = 7 } };

        await new InMemoryJob(s_plan) { State = state, Start = new UnusableStart("it's cut short") }.RunAsync();
        var resumed = await new InMemoryJob(new(longer, s_plan.Workers)) { State = state }.RunAsync();

        Assert.Contains("it's cut short", resumed.End!.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fedavg")]
    [InlineData("fedadam")]
    public async Task A_model_of_another_form_is_not_used_and_the_run_starts_from_the_seed(string writer)
    {
        var (_, snapshot) = await RunAsync(Files(["ok", "worn"], ["hot", "ok"]), optimizer: writer);

        var other = await new InMemoryJob(s_plan) { Start = new StartModel(snapshot) }.RunAsync();
        var seeded = await new InMemoryJob(s_plan).RunAsync();

        Assert.Equal(seeded.Rounds[0].Base, other.Rounds[0].Base);
        Assert.Contains(other.End!.Doubts, line => line.Contains("began anew, from the seed", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_run_that_has_begun_goes_on_from_its_own_rounds()
    {
        var (_, snapshot) = await RunAsync(Files(["ok", "worn"], ["hot", "ok"]));
        var state = new MemoryStateStore();
        var longer = TestJobs.Flat(2, s_plan.Job.Rounds with { Count = 7 }, s_plan.Job.Training);

        var begun = await new InMemoryJob(s_plan) { State = state }.RunAsync();
        var resumed = await new InMemoryJob(longer) { State = state, Start = new StartModel(snapshot) }.RunAsync();

        Assert.Equal(begun.Rounds[^1].Model, resumed.Rounds[0].Base);
    }

    [Fact]
    public async Task A_run_without_any_quorum_still_has_the_model_that_it_began_with_when_it_is_resumed()
    {
        var (first, snapshot) = await RunAsync(Files(["ok", "worn"], ["hot", "ok"]));
        var files = Files(["ok", "worn"], ["hot", "ok"]);
        var state = new MemoryStateStore();
        var vain = TestJobs.Flat(2, s_plan.Job.Rounds with { Count = 1, Deadline = TimeSpan.FromMilliseconds(300) }, s_plan.Job.Training);
        var broken = new SoftmaxEngine { OnTrain = (_, token) => VirtualClock.Hang(token) };

        await Assert.ThrowsAsync<JobFailedException>(() =>
            new InMemoryJob(vain)
            {
                State = state,
                Datasets = files,
                Engine = broken,
                Start = new StartModel(snapshot),
            }.RunAsync(_clock)
        );
        var resumed = await new InMemoryJob(s_plan) { State = state, Datasets = files }.RunAsync(_clock);

        Assert.Equal(first.Rounds[^1].Model, resumed.Rounds[0].Base);
    }

    private static DeviceFiles Files(string[] one, string[] other) =>
        new(
            new Dictionary<DatasetId, string[]>
            {
                [TestJobs.Data(0)] = one,
                [TestJobs.Data(1)] = other,
                [TestJobs.Test] = ["ok"],
            }
        );

    // Each worker in a process of its own, as on a fleet.
    private static async Task<(RecordingObserver Observer, byte[] Snapshot)> RunAsync(
        DeviceFiles files,
        StartModel? start = null,
        string optimizer = "fedavg"
    )
    {
        var plan = new JobPlan(s_plan.Job with { Optimizer = new() { Kind = optimizer } }, s_plan.Workers);
        var hub = new MemoryHub();
        var state = new MemoryStateStore();
        var runs = s_plan.Workers.Select(worker => new InMemoryJob(plan)
        {
            Hub = hub,
            Workers = [worker.Id],
            Datasets = files,
            State = worker.Id == s_top ? state : new(),
            Start = worker.Id == s_top ? start : null,
        });
        var observers = await Task.WhenAll(runs.Select(run => run.RunAsync()));
        return (observers[0], (await Snapshots.TakeAsync(state, s_top, CancellationToken.None))!); // not null: it has rounds
    }
}
