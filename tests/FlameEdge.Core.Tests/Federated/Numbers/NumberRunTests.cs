using System.Collections.Concurrent;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated;
using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Numbers;

/// <summary>
/// A model keeps the scale of its labels for as long as it learns: with another one the same weights would mean other values.
/// </summary>
[Collection(VirtualClock.Alone)]
public sealed class NumberRunTests : IDisposable
{
    private const string Few = "\"rounds\": { \"count\": 2 }";

    private readonly VirtualClock _clock = new();
    private readonly TemporaryFolder _folder = new();
    private readonly PowerMeters _meters;

    public NumberRunTests() => _meters = new PowerMeters(_folder.Path).Write();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_resumed_run_comes_to_the_same_model()
    {
        var whole = await RunAsync(_meters.Text());
        var state = new MemoryStateStore();

        await RunAsync(_meters.Text(Few), state);
        var resumed = await RunAsync(_meters.Text(), state);

        Assert.Equal(whole.End!.Model.ContentHash(), resumed.End!.Model.ContentHash());
        Assert.Equal(whole.End.Rounds[^1].Numbers, resumed.End.Rounds[^1].Numbers);
    }

    [Fact]
    public async Task A_resumed_run_keeps_its_scale_where_files_have_grown()
    {
        var state = new MemoryStateStore();
        var first = await RunAsync(_meters.Text(Few), state);

        Grow();
        var resumed = await RunAsync(_meters.Text(), state);

        Assert.Equal(first.End!.Description!.Measured, resumed.End!.Description!.Measured);
        Assert.Equal(first.End.Rounds[^1].Model, resumed.Rounds[0].Base);
        Assert.NotEqual(first.End.Description.Measured, (await RunAsync(_meters.Text())).End!.Description!.Measured);
    }

    [Fact]
    public async Task The_next_run_of_a_job_goes_on_with_the_last_ones_model_and_scale()
    {
        var (first, snapshot) = await RunApartAsync(_meters.Text());

        Grow();
        var (second, _) = await RunApartAsync(_meters.Text(Few), snapshot);
        var (inWatts, _) = await RunApartAsync(_meters.Text(Few, label: """{ "column": "power", "unit": "W" }"""), snapshot);

        Assert.Equal(first.End!.Description!.Measured, second.End!.Description!.Measured);
        Assert.Equal(first.Rounds[^1].Model, second.Rounds[0].Base);
        Assert.NotEqual(first.Rounds[^1].Model, inWatts.Rounds[0].Base);
        Assert.Contains(inWatts.Lines, line => line.Contains("does not know the label 'power' in W", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_device_that_comes_late_learns_in_the_scale_of_the_others()
    {
        Grow(3);
        var plan = Expansion.Expand(JobTexts.Sound(_meters.Text("\"rounds\": { \"count\": 15, \"quorum\": 3, \"deadline\": \"300ms\" }")));
        var hub = new MemoryHub();
        var scales = new ConcurrentDictionary<string, NumberLabel>(StringComparer.Ordinal);
        var first = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var clock = new VirtualClock();
        var engine = new SoftmaxEngine
        {
            // Rounds take time on the clock, so the job cannot end while the late device starts.
            OnTrain = (_, cancellationToken) => clock.Compute(TimeSpan.FromMilliseconds(10), cancellationToken),
            OnRows = (data, _) => scales[data.Name] = data.Measured!.Labels[0],
        };
        InMemoryJob[] processes =
        [
            .. plan.Workers.Select(worker => new InMemoryJob(plan)
            {
                Hub = hub,
                Workers = [worker.Id],
                Engine = engine,
                Datasets = new FileDatasets(new()),
                Observer = new() { OnRound = _ => first.TrySetResult() },
                Time = clock,
            }),
        ];
        List<Task> runs = [.. processes.SkipLast(1).Select(process => process.RunAsync(TestContext.Current.CancellationToken))];
        await clock.RunAsync(first.Task);

        await clock.RunAsync(Task.WhenAll([.. runs, processes[^1].RunAsync(TestContext.Current.CancellationToken)]));

        Assert.Equal(4, scales.Count);
        Assert.InRange(Assert.Single(scales.Values.Distinct()).Mean, 300, 600);
    }

    [Fact]
    public async Task A_replay_comes_to_the_same_model()
    {
        var text = _meters.Text(
            topology: PowerMeters.Flat.Replace(
                "CHANNEL",
                ", \"selector\": { \"kind\": \"random\", \"count\": 2 }",
                StringComparison.Ordinal
            )
        );
        var first = await RunAsync(text);
        var script = new ReplayScript(
            new JobResult
            {
                Job = "j",
                Title = "j",
                State = "completed",
                Runtime = "test",
                Workers = 5,
                Model = "m",
                Rounds = first.End!.Rounds,
            }
        );

        var again = await new InMemoryJob(PlanOf(text)) { Datasets = new FileDatasets(new()), Replay = script }.RunAsync(
            TestContext.Current.CancellationToken
        );

        Assert.Equal(first.End.Rounds.Select(round => round.Model), again.End!.Rounds.Select(round => round.Model));
    }

    [Fact]
    public async Task A_device_that_learns_from_few_rows_learns_their_values()
    {
        var seen = new ConcurrentBag<(int Rows, float Largest)>();
        var engine = new SoftmaxEngine
        {
            // A slow device is asked for fewer rows.
            OnTrain = (data, token) => _clock.Compute(TimeSpan.FromMilliseconds(data.EndsWith('3') ? 150 : 1), token),
            OnRows = (data, _) => seen.Add((data.Count, data.Targets.ToArray().Max(Math.Abs))),
        };
        var text = _meters.Text("\"sampler\": { \"kind\": \"fedbalancer\", \"window\": 1, \"lossStep\": 1, \"deadlineStep\": 0 }");

        await new InMemoryJob(PlanOf(text)) { Datasets = new FileDatasets(new()), Engine = engine }.RunAsync(_clock);

        Assert.Contains(seen, pass => pass.Rows < 40);
        Assert.All(seen, pass => Assert.True(pass.Largest > 0.1));
    }

    /// <summary>A run with another label would go on with weights that mean something else.</summary>
    [Fact]
    public void Another_label_makes_another_job()
    {
        const string Timed = "\"time\": \"at\", ";
        string[] labels =
        [
            "\"power\"",
            "\"heat\"",
            """{ "column": "power", "unit": "W" }""",
            """{ "column": "power", "mean": 1, "deviation": 2 }""",
            "[\"power\", \"heat\"]",
        ];
        string[] texts =
        [
            .. labels.Select(label => _meters.Text(label: label)),
            .. new[]
            {
                "\"ahead\": \"1h\"",
                "\"ahead\": \"2h\"",
                "\"lags\": \"1h\"",
                "\"lags\": [\"1h\", \"2h\"]",
                "\"ahead\": \"1h\", \"lags\": \"none\"",
            }.Select(time => _meters.Text(label: $"\"power\", {Timed}{time}")),
        ];

        Assert.Equal(texts.Length, texts.Select(text => JobFingerprint.Of(PlanOf(text))).Distinct().Count());
        Assert.Equal(JobFingerprint.Of(PlanOf(texts[0])), JobFingerprint.Of(PlanOf(_meters.Text(Few, label: labels[0]))));
    }

    private static JobPlan PlanOf(string text) => Expansion.Expand(JobTexts.Sound(text));

    private static Task<RecordingObserver> RunAsync(string text, MemoryStateStore? state = null) =>
        new InMemoryJob(PlanOf(text)) { Datasets = new FileDatasets(new()), State = state ?? new() }.RunAsync(
            TestContext.Current.CancellationToken
        );

    // Each worker in a process of its own, as on a fleet.
    private static async Task<(RecordingObserver Observer, byte[] Snapshot)> RunApartAsync(string text, byte[]? start = null)
    {
        var hub = new MemoryHub();
        var state = new MemoryStateStore();
        var plan = PlanOf(text);
        var top = new WorkerId("aggregator_0");
        var runs = plan.Workers.ToDictionary(
            worker => worker.Id,
            worker => new InMemoryJob(plan)
            {
                Hub = hub,
                Workers = [worker.Id],
                Datasets = new FileDatasets(new()),
                State = worker.Id == top ? state : new(),
                Start = worker.Id == top && start is not null ? new StartModel(start) : null,
            }
        );
        await Task.WhenAll(runs.Values.Select(run => run.RunAsync(TestContext.Current.CancellationToken)));
        return (runs[top].Observer, (await Snapshots.TakeAsync(state, top, TestContext.Current.CancellationToken))!); // It has rounds.
    }

    // Values ten times as large would move mean and deviation.
    private void Grow(int? only = null)
    {
        foreach (var device in Enumerable.Range(0, 4).Where(device => (only ?? device) == device))
        {
            File.AppendAllLines(_folder[$"meter-{device}.csv"], Enumerable.Range(0, 30).Select(row => $"5,{row % 7},{4000 + row},20"));
        }
    }
}
