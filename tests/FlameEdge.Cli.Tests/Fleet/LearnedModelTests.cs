using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using static FlameEdge.Cli.Tests.Fleet.LiveFleet;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>What a job has learned, at work on live data of devices.</summary>
[Trait("group", "broker")]
public sealed class LearnedModelTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    private const string Sensors =
        """[{"name":"pumps","filter":"plant/+/flow","deviceLevel":1,"fields":["flow"],"window":{"samples":1},"features":["mean"]}]""";

    [Theory]
    [InlineData("machines", "{}")]
    [InlineData("canaried", """{"canary":1}""")]
    public async Task Devices_classify_with_the_model_of_a_completed_job_also_those_without_a_part_in_it(string job, string terms)
    {
        await File.WriteAllTextAsync(
            Path.Combine(fleet.PathOf("data"), "flow.csv"),
            "flow mean,label\n"
                + string.Concat(
                    Enumerable.Range(0, 100).Select(static row => row % 2 == 0 ? $"{row % 7},healthy\n" : $"{40 + (row % 7)},blocked\n")
                ),
            TestContext.Current.CancellationToken
        );
        await File.WriteAllTextAsync(
            fleet.PathOf("job.json"),
            $$"""
            {"job":"{{job}}","fleet":{{terms}},"topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"aggregator"}],
              "channels":[{"name":"param","pair":["trainer","aggregator"]}]},
            "datasets":[{"name":"flow","path":"flow.csv","label":"label"}],"model":{"kind":"softmax"},"rounds":{"count":20} }
            """,
            TestContext.Current.CancellationToken
        );
        await using var other = await fleet.JoinAsync("edge-2");
        foreach (var agent in new[] { "edge-1", "edge-2" })
        {
            var set = await fleet.AskAsync(
                "fleet",
                "config",
                agent,
                "--set",
                $"telemetry={Sensors}",
                "--set",
                $$"""monitors=[{"dataset":"pumps","model":"{{job}}"}]"""
            );
            Assert.True(set.Code == 0, set.Error);
        }

        var submitted = await fleet.AskAsync("job", "submit", fleet.PathOf("job.json"));
        Assert.True(submitted.Code == 0, submitted.Error);

        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("person"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        var models = new Dictionary<string, LiveModel>(StringComparer.Ordinal);
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(Eventually.Limit);
        await foreach (var message in session.Live.WatchAsync(null, [LiveKind.Model], bound.Token))
        {
            models[message.Topic.Agent.Value] = JsonSerializer.Deserialize(message.Payload.Span, LiveJson.Default.LiveModel)!;
            if (
                models.Count == 2
                && models.Values.All(model => model.Classes is not null && model.Model.StartsWith(job, StringComparison.Ordinal))
            )
            {
                break;
            }
        }

        Assert.All(models.Values, static model => Assert.Equal(["blocked", "healthy"], model.Classes!.Order()));
        Assert.Single(models.Values.Select(static model => model.Model).Distinct());
        Assert.StartsWith($"{job}@", models["edge-2"].Model, StringComparison.Ordinal);

        await session.PublishAsync($"plant/{job}-1/flow", "{\"flow\":43}"u8.ToArray(), retain: false, bound.Token);

        // The monitor may publish a state of the new device before its first window is complete.
        var state = await session
            .Live.WatchAsync(new("edge-2"), [LiveKind.State], bound.Token)
            .Where(message => message.Topic.Device == $"{job}-1")
            .Select(static message => Encoding.UTF8.GetString(message.Payload.Span))
            .FirstAsync(static text => text.Contains("\"class\":", StringComparison.Ordinal), bound.Token);
        Assert.Contains("\"class\":\"blocked\"", state, StringComparison.Ordinal);
    }
}
