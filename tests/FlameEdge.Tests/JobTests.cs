using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Tests;

/// <summary>What a program gets from a run, and what the run leaves.</summary>
[Trait("group", "all")]
public sealed class JobTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_run_without_a_broker_learns_the_same_model_as_one_over_a_broker()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions { Port = 0 });
        var mqtt = new MqttOptions { Broker = broker.Uri };

        using var inside = await FlameEdgeJob.RunAsync(Presses.Folder, Short());
        using var over = await FlameEdgeJob.RunAsync(Presses.Folder, Short(mqtt));

        Assert.Equal(over.Record.Model, inside.Record.Model);
        Assert.Null(mqtt.Job); // The caller's options are as they were.
        Assert.Null(mqtt.Transfer.AssemblyFolder);
    }

    [Fact]
    public async Task A_result_has_the_doubts_about_its_model_and_the_features_of_its_trees()
    {
        var token = TestContext.Current.CancellationToken;
        var rows = Enumerable.Range(0, 100).Select(static row => $"{row % 7},{row % 2},{(row % 2 == 0 ? "worn" : "ok")}");
        await File.WriteAllLinesAsync(_folder["press.csv"], rows.Prepend("level,repair,state"), token);
        await File.WriteAllTextAsync(
            _folder["job.yaml"],
            """
            job: press
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: press, path: press.csv, label: state, holdOut: 20% }]
            model: { kind: trees, trees: 5, depth: 2 }
            """,
            token
        );

        using var result = await FlameEdgeJob.RunAsync(_folder["job.yaml"], cancellationToken: token);

        Assert.Equal(["the score rests on only 20 rows and may be chance: score at least 30"], result.Doubts);
        Assert.Equal(new FeatureShare("repair", 1), result.Importance[0]);
    }

    [Fact]
    public async Task Rounds_are_reported_in_order_and_a_stopped_run_continues()
    {
        using var stop = new CancellationTokenSource();
        var seen = new List<int>();
        var options = Short();
        options.Folder = _folder.Path;

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            FlameEdgeJob.RunAsync(
                Presses.Folder,
                options,
                new Each(round =>
                {
                    seen.Add(round.Round);
                    if (round.Round == 2)
                    {
                        stop.Cancel();
                    }
                }),
                stop.Token
            )
        );
        Assert.Equal([1, 2], seen);
        Assert.Contains(
            "FlameEdgeJobOptions.Resume",
            (await Assert.ThrowsAsync<TopologyException>(() => FlameEdgeJob.RunAsync(Presses.Folder, options))).Message,
            StringComparison.Ordinal
        );

        options.Resume = true;
        using var result = await FlameEdgeJob.RunAsync(Presses.Folder, options, new Each(round => seen.Add(round.Round)));
        using var whole = await FlameEdgeJob.RunAsync(Presses.Folder, Short());

        Assert.Equal([1, 2, 3, 4], seen);
        Assert.Equal(whole.Record.Model, result.Record.Model);
    }

    [Fact]
    public async Task The_files_of_a_run_without_a_folder_go_with_its_result()
    {
        var result = await FlameEdgeJob.RunAsync(Presses.Folder, Short());
        Assert.True(File.Exists(Path.Combine(result.Folder, "result.json")));
        result.Model.Save(_folder["model.onnx"]);
        result.Dispose();

        Assert.False(Directory.Exists(result.Folder));
        using var model = FlameEdgeModel.Open(_folder["model.onnx"]);
        Assert.Equal(["normal", "oil leak", "overheating", "worn bearing"], model.Classes.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task What_progress_throws_ends_the_run_and_reaches_the_caller() =>
        Assert.Equal(
            "full",
            (
                await Assert.ThrowsAsync<IOException>(() =>
                    FlameEdgeJob.RunAsync(Presses.Folder, Short(), new Each(static _ => throw new IOException("full")))
                )
            ).Message
        );

    [Fact]
    public void A_program_may_wait_on_its_only_thread()
    {
        var former = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(new Blocked());
        try
        {
            var run = FlameEdgeJob.RunAsync(Presses.Folder, Short());
#pragma warning disable xUnit1031 // This is what must work.
            Assert.True(run.Wait(TimeSpan.FromMinutes(2)));
            run.Result.Dispose();
#pragma warning restore xUnit1031
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(former);
        }
    }

    [Fact]
    public async Task Wrong_arguments_are_named()
    {
        await Assert.ThrowsAsync<ArgumentException>("path", () => FlameEdgeJob.RunAsync(""));
        Assert.Throws<ArgumentException>("files", () => FlameEdgeJob.FromCsv([], "state"));
        Assert.Contains(
            "none.csv",
            Assert.Throws<ArgumentException>("files", () => FlameEdgeJob.FromCsv([_folder["none.csv"]], "state")).Message,
            StringComparison.Ordinal
        );
        Assert.Throws<ArgumentOutOfRangeException>("rounds", () => FlameEdgeJob.FromCsv(Presses.Files, "state", 0));
        Assert.Contains(
            "trainer_0",
            (
                await Assert.ThrowsAsync<ArgumentException>("options", () =>
                    FlameEdgeJob.RunAsync(Presses.Folder, new FlameEdgeJobOptions { Workers = { "trainer-0" } })
                )
            ).Message,
            StringComparison.Ordinal
        );
        await Assert.ThrowsAsync<ArgumentException>("options", () =>
            FlameEdgeJob.RunAsync(Presses.Folder, new FlameEdgeJobOptions { Workers = { "trainer_0" } })
        );
        await Assert.ThrowsAsync<ArgumentException>("options", () =>
            FlameEdgeJob.RunAsync(Presses.Folder, new FlameEdgeJobOptions { Resume = true })
        );
        await Assert.ThrowsAsync<ArgumentException>("options", () =>
            FlameEdgeJob.RunAsync(Presses.Folder, new FlameEdgeJobOptions { Simulate = true, Mqtt = new() })
        );
        await Assert.ThrowsAsync<ArgumentException>("options", () =>
            FlameEdgeJob.RunAsync(FlameEdgeJob.FromCsv(Presses.Files, "state"), Short())
        );
    }

    [Fact]
    public async Task A_job_that_cannot_run_is_refused_with_every_reason()
    {
        File.WriteAllText(_folder["job.yaml"], "job: odd\nrounds: { count: none }\n");

        var refusal = (await Assert.ThrowsAsync<TopologyException>(() => FlameEdgeJob.RunAsync(_folder.Path))).Message;

        Assert.Contains("job.yaml:2", refusal, StringComparison.Ordinal);
        Assert.Contains("topology is missing", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_without_a_quorum_fails()
    {
        File.WriteAllText(_folder["press-1.csv"], "a,state\n1,x\n2,y\n");
        var job = FlameEdgeJob.FromCsv([_folder["press-1.csv"]], "nothing");

        var error = await Assert.ThrowsAnyAsync<FlameEdgeException>(() => FlameEdgeJob.RunAsync(job));

        Assert.Contains("nothing", error.Message, StringComparison.Ordinal);
    }

    private static FlameEdgeJobOptions Short(MqttOptions? mqtt = null) => new() { Mqtt = mqtt, Overrides = { ["rounds.count"] = "4" } };

    private sealed class Each(Action<RoundResult> act) : IProgress<RoundResult>
    {
        public void Report(RoundResult value) => act(value);
    }

    private sealed class Blocked : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state)
        {
            // Its thread waits for the result.
        }
    }
}
