using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Client.Jobs;

/// <summary>What a program can follow of all jobs, and of one.</summary>
[Trait("group", "broker")]
public sealed class ClientJobStreamTests(TestFleet fleet) : IClassFixture<TestFleet>
{
    private const string Rows =
        "state,a,b\nidle,0,0.1\nbusy,1,0.9\nidle,0.2,0\nbusy,0.9,1.1\nidle,0.1,0.2\nbusy,1.1,1\nidle,0,0\nbusy,1,1\nidle,0.1,0\nbusy,1,1.2\n";

    [Fact]
    public async Task All_jobs_are_followed_from_their_submission_to_their_end_and_deletion()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitTextAsync(Job("listed", rounds: 2), "listed.yaml", Token);

        var hasEnded = false;
        await foreach (var job in client.WatchJobsAsync(Token).Where(static job => job.Name == "listed"))
        {
            Assert.Null(job.Doubt);
            if (job.IsGone)
            {
                break;
            }

            if (job.Status.State == JobPhase.Completed && !hasEnded)
            {
                hasEnded = true;
                Assert.Equal(2, job.Status.Round);
                await client.ControlAsync("listed", JobCommand.Delete, Token);
            }
        }

        Assert.True(hasEnded);
    }

    [Fact]
    public async Task A_job_is_described_with_its_workers_and_the_records_of_its_rounds()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitTextAsync(Job("described", rounds: 3), "described.yaml", Token);
        await foreach (var _ in client.WatchJobAsync("described", Token))
        {
            // Until it is over.
        }

        var plan = client.ReadJobAsync("described", Token);
        var rounds = client.ReadRoundsAsync("described", Token);

        Assert.Equal(["trainer", "aggregator"], (await plan).Job.Graph.Roles.Select(static role => role.Name.Value));
        Assert.Equal(
            [("aggregator_0", "edge-1"), ("trainer_0", "edge-1")],
            (await plan).Workers.Select(static worker => (worker.Id.Value, worker.RunsOn.Value)).Order()
        );
        Assert.Equal([1, 2, 3], (await rounds).Select(static round => round.Round));
        Assert.All(await rounds, static round => Assert.Equal(Verdict.Counted, Assert.Single(round.Verdicts).Verdict));
        await Assert.ThrowsAsync<DatasetException>(() => client.ReadJobAsync("none", Token));
    }

    [Fact]
    public async Task News_tell_of_rounds_verdicts_and_phases()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitTextAsync(Job("told", rounds: 100_000), "told.yaml", Token);

        var round = false;
        var verdicts = false;
        await foreach (var news in client.WatchNewsAsync("told", Token))
        {
            Assert.Equal("told", news.Job);
            round |= news is { Round: { Counted: 1, Workers: 1 }, Sender: "edge-1" };
            verdicts |= news.Verdicts?.Verdicts is [{ Worker: "trainer_0", Verdict: Verdict.Counted }];
            if (round && verdicts)
            {
                break;
            }
        }

        await using var all = client
            .WatchNewsAsync(cancellationToken: Token)
            .Where(static news => news is { Job: "told", Change.State: JobPhase.Stopped })
            .GetAsyncEnumerator(Token);
        var stopped = all.MoveNextAsync();
        await client.ControlAsync("told", JobCommand.Stop, Token);
        Assert.True(await stopped);
        Assert.Equal("controller", all.Current.Sender);
    }

    [Fact]
    public async Task Workers_are_followed_with_their_agents_and_rounds()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitTextAsync(Job("followed", rounds: 100_000), "followed.yaml", Token);

        var seen = new Dictionary<string, JobWorker>(StringComparer.Ordinal);
        await foreach (var worker in client.WatchWorkersAsync("followed", Token))
        {
            seen[worker.Name] = worker;
            if (
                seen.Count == 2
                && seen["aggregator_0"].Round > 0
                && seen.Values.All(static worker => worker is { Agent: "edge-1", Condition: "running" })
            )
            {
                break;
            }
        }

        await client.ControlAsync("followed", JobCommand.Pause, Token);
        Assert.True(await client.WatchWorkersAsync("followed", Token).AnyAsync(static worker => worker.Condition == "paused", Token));
        await client.ControlAsync("followed", JobCommand.Delete, Token);
    }

    [Fact]
    public async Task A_deletion_is_asked_for_once()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitTextAsync(Job("deleted", rounds: 1), "deleted.yaml", Token);
        await foreach (var _ in client.WatchJobAsync("deleted", Token))
        {
            // Until it is over.
        }

        await client.ControlAsync("deleted", JobCommand.Delete, Token);

        // A second one would delete a job that is submitted again under this name.
        Assert.Null(
            await client.Bulletin.ReadAsync(BulletinTopic.AnyOfJob(new("deleted"), BulletinKind.Desired), TimeSpan.FromSeconds(3), Token)
        );
    }

    [Fact]
    public async Task A_text_brings_no_files_along()
    {
        await using var client = PatientClient.At(fleet.Url);

        var wrong = await Assert.ThrowsAsync<TopologyException>(() =>
            client.SubmitTextAsync("job: x\nrounds: { cuont: 3 }\n", "mine.yaml", Token)
        );
        var withModel = await Assert.ThrowsAsync<TopologyException>(() =>
            client.SubmitTextAsync(
                Job("onnx", rounds: 1).Replace("kind: softmax", "kind: onnx, path: /etc/hostname", StringComparison.Ordinal),
                "mine.yaml",
                Token
            )
        );

        Assert.Contains("mine.yaml:2:", wrong.Message, StringComparison.Ordinal);
        Assert.Contains("'hostname'", withModel.Message, StringComparison.Ordinal);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    // The agent has the file in its data folder.
    private string Job(string name, int rounds)
    {
        File.WriteAllText(Path.Combine(fleet.PathOf("data"), "edge-1.csv"), Rows);
        return $$$"""
            job: {{{name}}}
            topology: { roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }], channels: [{ name: param, pair: [trainer, aggregator] }] }
            datasets: [{ name: rows, devices: [edge-1], path: "{device}.csv", label: state, holdOut: 20% }]
            model: { kind: softmax }
            rounds: { count: {{{rounds}}} }
            """;
    }
}
