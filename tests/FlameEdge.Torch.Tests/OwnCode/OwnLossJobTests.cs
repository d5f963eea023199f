using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx;
using FlameEdge.Testing;
using FlameEdge.Topology;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.OwnCode;

/// <summary>Whole jobs with an own loss, in one process.</summary>
[Collection("Torch has one generator per process")]
public sealed class OwnLossJobTests : IDisposable
{
    private const string Classes =
        "datasets: [ { name: d, path: rows.csv, label: state, ignore: [wear], holdOut: 20%, partition: { kind: iid, parts: 2 } } ]";
    private readonly TemporaryFolder _folder = new();

    // The wear is uniform from 0 to 10, whatever the features are.
    public OwnLossJobTests()
    {
        var random = new PortableRandom(1);
        var rows = Enumerable
            .Range(0, 400)
            .Select(row =>
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{(row % 2 * 4) + random.Normal():F3},{random.Normal():F3},{10 * random.NextDouble():F3},s{row % 2}"
                )
            );
        File.WriteAllLines(_folder["rows.csv"], ["a,b,wear,state", .. rows]);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("{ kind: torch, module: net }", "")]
    [InlineData("{ kind: mlp, hidden: [8] }", "")]
    [InlineData("{ kind: softmax }", "optimizer: scaffold")]
    [InlineData("{ kind: softmax }", "sampler: fedbalancer")]
    public async Task A_job_learns_with_the_loss_and_reports_it(string model, string more)
    {
        var options = Options(static (logits, labels) => OwnLossTests.Focal(logits, labels) + 100);

        using var result = await RunAsync($"{Classes}\nmodel: {model}\ntraining: {{ loss: mine, epochs: 3 }}\n{more}", options);

        var last = result.Record.Rounds[^1];
        Assert.InRange(result.Accuracy ?? 0, 0.9, 1);
        Assert.InRange(last.Loss ?? 0, 100, 100.2);
        Assert.InRange(last.TrainingLoss ?? 0, 100, 100.5);
        Assert.Empty(result.Doubts);
        Assert.Equal(["loss/mine"], options.Kinds.All);
    }

    [Fact]
    public async Task A_large_loss_is_not_taken_for_divergence()
    {
        var options = Options(static (logits, _) => logits.square().mean() + 100);

        using var result = await RunAsync($"{Classes}\nevaluation: d-0\nmodel: {{ kind: softmax }}\ntraining: {{ loss: mine }}", options);

        Assert.DoesNotContain(result.Doubts, static doubt => doubt.Contains("diverged", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_quantile_loss_predicts_that_quantile_of_a_measured_value()
    {
        var options = Options(static (outputs, targets) => maximum(0.9 * (targets - outputs), 0.1 * (outputs - targets)).mean());

        using var result = await RunAsync(
            """
            predict: number
            datasets: [ { name: d, path: rows.csv, label: wear, ignore: [state], partition: { kind: iid, parts: 2 } } ]
            model: { kind: softmax }
            training: { loss: mine, epochs: 5 }
            """,
            options
        );

        var predicted = result.Model.Predict(new Dictionary<string, object?>(StringComparer.Ordinal) { ["a"] = 2.0, ["b"] = 0.0 });
        Assert.InRange(predicted.Values["wear"], 8.5, 9.5);
    }

    [Fact]
    public async Task A_loss_that_the_program_lacks_is_named_with_its_line()
    {
        var error = await Assert.ThrowsAsync<TopologyException>(() =>
            RunAsync($"{Classes}\nmodel: {{ kind: softmax }}\ntraining: {{ loss: mien }}", Options(OwnLossTests.Focal))
        );

        Assert.Matches(@"job\.yaml:3:.*did you mean 'mine'.*AddLoss", error.Message);
    }

    [Theory]
    [InlineData("trees", "mine", "trees grow with built-in losses")]
    [InlineData("softmax", "other", "AddLoss(\"other\"")]
    public async Task A_job_from_code_is_checked_before_its_first_round(string kind, string loss, string words)
    {
        var job = FlameEdgeJob.FromCsv([_folder["rows.csv"]], "state", new ModelSpec { Kind = kind });

        var error = await Assert.ThrowsAsync<TopologyException>(() =>
            FlameEdgeJob.RunAsync(job with { Training = job.Training with { OwnLoss = loss } }, Options(OwnLossTests.Focal), null, Token)
        );

        Assert.Contains(words, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_exception_of_the_loss_ends_the_job_as_one_of_the_users_code()
    {
        var thrown = new FormatException("no weights");

        var error = await Assert.ThrowsAsync<UserCodeException>(() =>
            RunAsync($"{Classes}\nmodel: {{ kind: torch, module: net }}\ntraining: {{ loss: mine }}", Options((_, _) => throw thrown))
        );

        Assert.Equal(("loss", "mine", thrown), (error.Kind, error.Name, error.InnerException));
    }

    [Fact]
    public void The_name_of_the_loss_is_part_of_a_runs_fingerprint()
    {
        var job = FlameEdgeJob.FromCsv([_folder["rows.csv"]], "state");

        var prints = new[] { null, "one", "two" }.Select(loss =>
            Hosting.JobFingerprint.Of(Expansion.Expand(job with { Training = job.Training with { OwnLoss = loss } }))
        );

        Assert.Distinct(prints, StringComparer.Ordinal);
    }

    // ONNX Runtime comes first, as in an agent.
    private static FlameEdgeJobOptions Options(LossFunction loss)
    {
        var torch = new TorchEngine()
            .AddLoss("mine", loss)
            .AddModule("net", static (shape, classes) =>
                nn.Sequential(nn.Linear(shape[0], 8), nn.BatchNorm1d(8), nn.ReLU(), nn.Dropout(0.1), nn.Linear(8, classes))
            );
        return new() { Engines = { new OnnxEngine(), torch } };
    }

    private async Task<FlameEdgeResult> RunAsync(string sections, FlameEdgeJobOptions options)
    {
        const string Rest = """
            job: own-loss
            rounds: { count: 6 }
            topology:
              roles: [ { name: trainer, isDataConsumer: true }, { name: aggregator } ]
              channels: [ { name: param, pair: [trainer, aggregator] } ]
            """;
        await File.WriteAllTextAsync(_folder["job.yaml"], $"{sections}\n{Rest}", Token);
        return await FlameEdgeJob.RunAsync(_folder["job.yaml"], options, null, Token);
    }
}
