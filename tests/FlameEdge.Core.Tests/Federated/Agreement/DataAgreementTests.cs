using FlameEdge.Channels.InMemory;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Agreement;

/// <summary>Workers in processes of their own, each with its own file, learn the same classes.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public class DataAgreementTests
{
    private static readonly RoundSpec s_rounds = new()
    {
        Count = 15,
        Deadline = TimeSpan.FromSeconds(20),
        Patience = TimeSpan.FromSeconds(20),
    };
    private static readonly TrainingSpec s_training = new()
    {
        LearningRate = 0.5f,
        Steps = 5,
        BatchSize = null,
    };
    private static readonly string[] s_all = ["hot", "ok", "worn"];

    private readonly VirtualClock _clock = new();

    private static readonly Dictionary<string, JobPlan> s_plans = new(StringComparer.Ordinal)
    {
        ["flat"] = TestJobs.Flat(4, s_rounds, s_training),
        ["tree"] = TestJobs.Tree(4, 2, s_rounds, s_training),
        ["ring"] = TestJobs.Ring(4, s_rounds, s_training),
        ["hybrid"] = TestJobs.Hybrid(4, 2, s_rounds, s_training),
    };

    [Theory]
    [InlineData("flat")]
    [InlineData("tree")]
    [InlineData("ring")]
    [InlineData("hybrid")]
    public async Task Devices_that_met_different_classes_learn_one_model(string topology)
    {
        var plan = s_plans[topology];
        var files = Files(["ok", "worn"], ["hot", "ok"], ["Worn", "hot"], ["ok"]);

        var observers = await RunApartAsync(plan, files);

        Assert.Equal(5, files.Used.Count);
        Assert.All(files.Used.Values, classes => Assert.Equal(s_all, classes));
        Assert.Equal(1, observers[0].Rounds[^1].Accuracy);
    }

    [Fact]
    public async Task Sites_that_borrow_from_each_other_number_classes_alike()
    {
        var plan = Expansion.Expand(JobTexts.Sound(CanoeJobs.OfCorners("presses", "memory", """ "d-0", "d-1" """, """ "batches": 2, """)));
        var files = Files(["ok", "worn"], ["hot", "ok"]);

        await RunApartAsync(plan, files);

        Assert.Equal(["d-0", "d-1"], files.Used.Keys.Order(StringComparer.Ordinal));
        Assert.All(files.Used.Values, classes => Assert.Equal(s_all, classes));
    }

    [Fact]
    public async Task A_directory_stays_for_sites_that_wait_for_an_absent_one()
    {
        var text = CanoeJobs.OfCorners("presses", "memory", """ "d-0", "d-1", "d-2" """, """ "batches": 2, """);
        var plan = Expansion.Expand(JobTexts.Sound(text));
        var files = Files(["ok", "worn"], ["hot", "ok"]);
        var hub = new MemoryHub();

        var directory = StartAsync("directory_0", TimeSpan.Zero);
        var later = TimeSpan.FromSeconds(5);
        await _clock.RunAsync(Task.WhenAll(directory, StartAsync("site_0", later), StartAsync("site_1", later)));

        var line = Assert.Single((await directory).Lines, static line => line.Contains("ends without", StringComparison.Ordinal));
        Assert.Contains("ends without site_2", line, StringComparison.Ordinal);

        async Task<RecordingObserver> StartAsync(string name, TimeSpan delay)
        {
            await Task.Delay(delay, _clock, TestContext.Current.CancellationToken);
            var worker = plan.Workers.Single(worker => worker.Id.Value == name);
            return await Process(plan, hub, files, worker).RunAsync(TestContext.Current.CancellationToken);
        }
    }

    [Fact]
    public async Task Classes_that_a_job_of_sites_names_number_texts_in_their_order()
    {
        var job = JobTexts.Sound(CanoeJobs.OfCorners("presses", "memory", """ "d-0", "d-1" """, """ "batches": 2, """));
        var plan = Expansion.Expand(job with { Canoe = job.Canoe with { Classes = ["worn", "ok", "hot"] } });
        var files = Files(["ok", "worn"], ["hot", "ok"]);

        await new InMemoryJob(plan) { Datasets = files }.RunAsync();

        Assert.All(files.Used.Values, classes => Assert.Equal(["worn", "ok", "hot"], classes));
    }

    [Fact]
    public async Task Separate_processes_and_one_program_come_to_the_same_bits()
    {
        var plan = TestJobs.Flat(3, s_rounds, s_training);
        string[][] states =
        [
            ["ok", "worn"],
            ["hot", "ok"],
            ["hot", "worn"],
        ];

        var apart = await RunApartAsync(plan, Files(states));
        var together = await new InMemoryJob(plan) { Datasets = Files(states) }.RunAsync();

        Assert.Equal(together.Rounds.Select(round => round.Model), apart[0].Rounds.Select(round => round.Model));
    }

    [Fact]
    public async Task A_device_whose_labels_are_of_another_kind_is_refused_by_name()
    {
        var plan = TestJobs.Flat(3, s_rounds with { Quorum = 2, Deadline = TimeSpan.FromSeconds(2) }, s_training);
        var files = Files(["hot", "ok", "worn"], ["0", "1"], ["hot", "ok", "worn"]);

        var error = await Assert.ThrowsAsync<DatasetException>(() => RunApartAsync(plan, files));

        Assert.Contains("d-1.csv on trainer-1: column 'state' holds numbers (0, 1)", error.Message);
    }

    [Fact]
    public async Task In_one_program_a_device_without_its_file_is_absent_with_the_reason()
    {
        var plan = TestJobs.Flat(3, s_rounds with { Quorum = 2 }, s_training);
        var files = new DeviceFiles(
            new Dictionary<DatasetId, string[]>
            {
                [TestJobs.Data(0)] = s_all,
                [TestJobs.Data(1)] = s_all,
                [TestJobs.Test] = s_all,
            }
        );

        var observer = await new InMemoryJob(plan) { Datasets = files }.RunAsync();

        Assert.Equal(s_rounds.Count, observer.Rounds.Count);
        Assert.All(observer.Rounds, round =>
        {
            var verdict = round.Verdicts.Single(verdict => verdict.Worker == "trainer_2");
            Assert.Equal(Verdict.Absent, verdict.Verdict);
            Assert.Equal("d-2.csv: the file does not exist", verdict.Reason);
        });
    }

    [Fact]
    public async Task With_a_quorum_of_all_a_missing_file_ends_the_run_before_its_first_round()
    {
        var files = new DeviceFiles(new Dictionary<DatasetId, string[]> { [TestJobs.Data(0)] = s_all, [TestJobs.Test] = s_all });
        var job = new InMemoryJob(TestJobs.Flat(2, s_rounds, s_training)) { Datasets = files };

        var error = await Assert.ThrowsAsync<DatasetException>(() => job.RunAsync());

        Assert.Equal("d-1.csv: the file does not exist", error.Message);
        Assert.Empty(job.Observer.Rounds);
    }

    [Fact]
    public async Task A_device_that_comes_late_learns_what_the_others_agreed_on()
    {
        var plan = TestJobs.Flat(3, s_rounds with { Count = 300, Quorum = 2, Deadline = TimeSpan.FromMilliseconds(300) }, s_training);
        var hub = new MemoryHub();
        var files = Files(["hot", "ok"], ["ok", "worn"], ["ok"]);
        var first = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var top = new InMemoryJob(plan)
        {
            Hub = hub,
            Datasets = files,
            Workers = [plan.Workers[0].Id],
            Observer = new() { OnRound = _ => first.TrySetResult() },
        };
        top.Time = _clock;

        // Training takes time on the clock, so the rounds cannot outrun the late device.
        var engine = new SoftmaxEngine { OnTrain = (_, token) => _clock.Compute(TimeSpan.FromMilliseconds(10), token) };
        List<Task> runs =
        [
            top.RunAsync(),
            .. plan.Workers.Skip(1).SkipLast(1).Select(worker => Process(plan, hub, files, worker, engine).RunAsync()),
        ];
        var late = ComeLateAsync();

        await _clock.RunAsync(Task.WhenAll([.. runs, late]));

        Assert.Equal(s_all, files.Used["d-2"]);
        Assert.Contains(top.Observer.Rounds, round =>
            round.Verdicts.Single(verdict => verdict.Worker == "trainer_2").Verdict == Verdict.Counted
        );

        async Task ComeLateAsync()
        {
            await first.Task;
            await Process(plan, hub, files, plan.Workers[^1]).RunAsync();
        }
    }

    [Fact]
    public async Task A_resumed_run_keeps_the_classes_it_began_with()
    {
        var state = new MemoryStateStore();
        var plan = TestJobs.Flat(2, s_rounds with { Count = 2 }, s_training);
        await new InMemoryJob(plan) { State = state, Datasets = Files(["hot", "ok"], ["ok"]) }.RunAsync();

        // Read anew, these files would make a model of two classes.
        var fewer = new DeviceFiles(
            new Dictionary<DatasetId, string[]>
            {
                [TestJobs.Data(0)] = ["hot", "ok"],
                [TestJobs.Data(1)] = ["ok"],
                [TestJobs.Test] = ["ok"],
            }
        );
        await new InMemoryJob(TestJobs.Flat(2, s_rounds with { Count = 4 }, s_training)) { State = state, Datasets = fewer }.RunAsync();

        Assert.All(fewer.Used.Values, classes => Assert.Equal(s_all, classes));
    }

    private static DeviceFiles Files(params string[][] states) =>
        new(
            states
                .Select((names, index) => (Id: TestJobs.Data(index), Names: names))
                .Append((Id: TestJobs.Test, Names: s_all))
                .ToDictionary(file => file.Id, file => file.Names)
        );

    private async Task<RecordingObserver[]> RunApartAsync(JobPlan plan, DeviceFiles files)
    {
        var hub = new MemoryHub();
        return await _clock.RunAsync(Task.WhenAll(plan.Workers.Select(worker => Process(plan, hub, files, worker).RunAsync())));
    }

    private InMemoryJob Process(JobPlan plan, MemoryHub hub, DeviceFiles files, WorkerPlan worker, SoftmaxEngine? engine = null) =>
        new(plan)
        {
            Engine = engine ?? new(),
            Hub = hub,
            Workers = [worker.Id],
            Datasets = files,
            Time = _clock,
        };
}
