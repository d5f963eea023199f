using FlameEdge.Agent.Reading;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.Mqtt;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Running;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Loops;

/// <summary>Jobs whose messages would exceed 1 GiB. No test reads or allocates their values.</summary>
public class MessageSizeTests
{
    [Theory]
    [InlineData(260, "", null)]
    [InlineData(275, "", "the model has 1100 MB")]
    [InlineData(275, "backend: memory", null)]
    [InlineData(85, "optimizer: fedadam", null)]
    [InlineData(93, "optimizer: fedadam", "on a fleet, a checkpoint with fedadam has 1116 MB")]
    [InlineData(93, "optimizer: fedavgm", null)]
    [InlineData(140, "optimizer: fedavgm", "on a fleet, a checkpoint with fedavgm has 1120 MB")]
    [InlineData(140, "secureAggregation: {}", "a masked update has 1120 MB")]
    public void The_largest_message_decides(int millions, string line, string? reason)
    {
        using var fit = Large(millions, line);
        var job = JobIn(fit);

        var error = Record.Exception(() => JobSizes.Require(job, MessageRoute.OfFleet));

        Assert.Equal(reason, error?.Message.Split(", but")[0]);
    }

    [Theory]
    [Trait("group", "broker")]
    [InlineData(93, "optimizer: fedadam", 1L << 30)]
    [InlineData(275, "", 2L << 30)]
    public async Task A_run_starts_its_loops_if_the_messages_that_it_sends_fit_its_limit(int millions, string line, long limit)
    {
        using var fit = Large(millions, line);
        await using var broker = await EmbeddedBroker.StartAsync(new() { Port = FreePort.Find() });
        fit.Options.Simulate = false;
        fit.Options.Mqtt = new() { Broker = broker.Uri };
        fit.Options.Mqtt.Transfer.MaximumAssemblyBytes = limit;

        var error = await Assert.ThrowsAnyAsync<FlameEdgeException>(() =>
            fit.RunAsync(static (_, _) => throw new InvalidOperationException("a loop has started"))
        );

        Assert.Contains("a loop has started", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task A_run_and_a_submission_give_the_same_refusal_before_any_loop_starts()
    {
        using var fit = Large(275, "");
        fit.Options.Simulate = false;
        fit.Options.Mqtt = new() { Broker = new($"mqtt://127.0.0.1:{FreePort.Find()}") };

        var ofRun = await Assert.ThrowsAsync<ModelMismatchException>(() =>
            fit.RunAsync(static (_, _) => throw new InvalidOperationException("a loop has started"))
        );
        var ofSubmission = Assert.Throws<ModelMismatchException>(() => JobParcel.Read(fit.PathOf("job.yaml"), isWithData: false));

        Assert.Equal(
            "the model has 1100 MB, but one message holds at most 1056 MB; freeze more of the model, or make it smaller",
            ofRun.Message
        );
        Assert.Equal(ofRun.Message, ofSubmission.Message);
    }

    [Fact]
    public void A_submission_is_refused_for_its_checkpoint()
    {
        using var fit = Large(93, "optimizer: fedadam");

        var error = Assert.Throws<ModelMismatchException>(() => JobParcel.Read(fit.PathOf("job.yaml"), isWithData: false));

        Assert.StartsWith("on a fleet, a checkpoint with fedadam has 1116 MB", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_declared_network_is_measured_without_its_data()
    {
        using var fit = Large(1, "optimizer: fedadam");
        var job = JobIn(fit) with
        {
            Model = new()
            {
                Kind = "mlp",
                Hidden = [10_000, 10_000],
                Input = [1],
                Classes = 2,
            },
        };

        var error = Assert.Throws<ModelMismatchException>(() => JobSizes.Require(job, MessageRoute.OfFleet));

        Assert.Contains("has 1201 MB", error.Message, StringComparison.Ordinal);
    }

    private static JobSpec JobIn(LineFit fit)
    {
        var reading = new JobSource(YamlSpecReader.Read).Read(fit.PathOf("job.yaml"), [], programs: null);
        return reading.Plan?.Job ?? throw new InvalidOperationException(string.Join('\n', reading.Found.All));
    }

    private static LineFit Large(int millions, string line)
    {
        var fit = new LineFit();
        SparseWeights.Write(fit.PathOf("first"), [new("w", TensorType.Float32, [millions, 1_000_000])]);
        var text = File.ReadAllText(fit.PathOf("job.yaml")).Replace("kind: own", "kind: own, path: first", StringComparison.Ordinal);
        File.WriteAllText(fit.PathOf("job.yaml"), $"{text}\n{line}");
        return fit;
    }
}
