using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Client.Jobs;

/// <summary>Jobs of a running fleet, as a program sees them.</summary>
[Trait("group", "broker")]
public sealed class ClientJobTests(TestFleet fleet) : IClassFixture<TestFleet>
{
    [Fact]
    public async Task A_fleet_learns_the_model_that_the_same_job_learns_here()
    {
        await using var client = PatientClient.At(fleet.Url);
        var path = JobFile("presses", rounds: 3);

        Assert.Equal("presses", (await client.SubmitAsync(path, withData: true)).Job);
        var seen = new List<JobStatus>();
        await foreach (var status in client.WatchJobAsync("presses"))
        {
            seen.Add(status);
        }

        Assert.Equal((JobPhase.Completed, 3), (seen[^1].State, seen[^1].Round));
        using var model = await client.FetchModelAsync("presses");
        using var here = await FlameEdgeJob.RunAsync(path);
        Assert.Equal(here.Accuracy!.Value, seen[^1].Accuracy!.Value, 1e-9);
        Assert.All(Presses.Rows(Presses.Files[0]), row => Assert.Equal(here.Model.Predict(row).Confidence, model.Predict(row).Confidence));
    }

    [Fact]
    public async Task The_only_version_is_withdrawn_by_its_name_and_cannot_be_accepted_afterwards()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitAsync(JobFile("only", rounds: 1), withData: true);
        await client.WatchJobAsync("only").LastAsync();
        var name = Assert.Single(await client.ListVersionsAsync("only")).Name;
        Assert.Equal(VersionState.Current, (await client.AcceptVersionAsync(name)).Versions?.Single().State);

        Assert.Equal([name], (await client.WithdrawVersionAsync(name)).Withdrawn);

        var none = await Assert.ThrowsAsync<DatasetException>(() => client.FetchModelAsync("only"));
        Assert.Contains("are withdrawn", none.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<TopologyException>(() => client.AcceptVersionAsync(name));
        await Assert.ThrowsAsync<ArgumentException>(() => client.WithdrawVersionAsync("only"));
    }

    [Fact]
    public async Task Versions_are_listed_with_their_scores_and_fetched_by_name_also_after_a_revert()
    {
        await using var client = PatientClient.At(fleet.Url);
        List<(double? Accuracy, double Confidence)> runs = [];
        foreach (var rounds in new[] { 1, 3 })
        {
            await client.SubmitAsync(JobFile("twice", rounds), withData: true);
            runs.Insert(0, ((await client.WatchJobAsync("twice").LastAsync()).Accuracy, await ConfidenceAsync("twice")));
        }

        await client.ControlAsync("twice", JobCommand.PreviousModel);

        var versions = await client.ListVersionsAsync("twice");
        Assert.Equal([VersionState.Withdrawn, VersionState.Current], versions.Select(static version => version.State));
        Assert.NotEqual(runs[0].Confidence, runs[1].Confidence);
        Assert.Equal(runs[0], (versions[0].Accuracy, await ConfidenceAsync(versions[0].Name)));
        Assert.Equal(runs[1], (versions[1].Accuracy, await ConfidenceAsync("twice")));
        Assert.Equal(3, (await client.ReadRoundsAsync("twice")).Count);
        await Assert.ThrowsAsync<DatasetException>(() => client.FetchModelAsync("twice@00000000"));

        async Task<double> ConfidenceAsync(string name)
        {
            using var model = await client.FetchModelAsync(name);
            return model.Predict(Presses.Rows(Presses.Files[0]).First()).Confidence;
        }
    }

    [Fact]
    public async Task A_job_is_paused_resumed_stopped_and_deleted()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitAsync(JobFile("long", rounds: 100_000), withData: true);

        Assert.Equal(JobPhase.Paused, (await client.ControlAsync("long", JobCommand.Pause))?.State);
        Assert.NotEqual(JobPhase.Paused, (await client.ControlAsync("long", JobCommand.Resume))?.State);
        Assert.True((await client.ControlAsync("long", JobCommand.Stop))?.State is JobPhase.Stopping or JobPhase.Stopped);
        // Its workers stop first.
        Assert.True(await client.ControlAsync("long", JobCommand.Delete) is null or { State: JobPhase.Stopping or JobPhase.Stopped });
    }

    [Fact]
    public async Task Wrong_names_are_refused_with_what_to_do()
    {
        await using var client = PatientClient.At(fleet.Url);
        await client.SubmitAsync(JobFile("short", rounds: 1), withData: true);

        Assert.Contains(
            "did you mean 'short'?",
            (
                await Assert.ThrowsAsync<TopologyException>(async () =>
                    await client.WatchJobAsync("shart").GetAsyncEnumerator().MoveNextAsync()
                )
            ).Message,
            StringComparison.Ordinal
        );
        await Assert.ThrowsAsync<ArgumentException>("job", () => client.FetchModelAsync("No Name"));
        await Assert.ThrowsAsync<DatasetException>(() => client.FetchModelAsync("none"));
        await Assert.ThrowsAsync<TopologyException>(() => client.SubmitAsync(fleet.PathOf("none.yaml")));
        Assert.Throws<ArgumentException>("broker", () => new FlameEdgeClient("localhost"));

        await using var other = new FlameEdgeClient(
            new FlameEdgeClientOptions
            {
                Mqtt = { Broker = new(fleet.Url) },
                Controller = "nobody",
                Timeout = TimeSpan.FromSeconds(1),
            }
        );
        Assert.Contains(
            "FlameEdgeClientOptions.Controller",
            (await Assert.ThrowsAsync<JobFailedException>(() => other.ControlAsync("short", JobCommand.Stop))).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Agents_are_listed_with_their_hardware()
    {
        await using var client = new FlameEdgeClient(fleet.Url);
        Assert.False(client.IsConnected);

        var agent = Assert.Single(await client.ListAgentsAsync());

        Assert.True(client.IsConnected);
        Assert.Equal(("edge-1", true, false), (agent.Name, agent.IsUp, agent.IsDrained));
        Assert.Equal(Environment.ProcessorCount, agent.Birth.Hardware.Cores);
    }

    private string JobFile(string name, int rounds)
    {
        File.Copy(Presses.Files[0], fleet.PathOf("press.csv"), overwrite: true);
        var path = fleet.PathOf($"{name}.yaml");
        File.WriteAllText(
            path,
            $$"""
            job: {{name}}
            topology: { roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }], channels: [{ name: param, pair: [trainer, aggregator] }] }
            datasets: [{ name: {{name}}-rows, path: press.csv, label: state, standardize: pooled, holdOut: 20% }]
            model: { kind: softmax }
            rounds: { count: {{rounds}} }
            """
        );
        return path;
    }
}
