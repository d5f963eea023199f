using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Testing;
using static FlameEdge.Torch.Tests.Predicting.Presses;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.Predicting;

/// <summary>The result of a local job with a user's module.</summary>
public sealed class ModuleModelTests : IDisposable
{
    private const string Model = "model: { kind: torch, module: net }\nrounds: { count: 5 }\n";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("training: { loss: binary-cross-entropy }")]
    [InlineData("training: { loss: mean-squared, learningRate: 0.05 }")]
    [InlineData("optimizer: fedadam")]
    public async Task The_result_and_its_file_get_the_jobs_score_row_by_row_and_from_a_file(string more)
    {
        using var result = await RunAsync(Job(_folder, Model + more));
        using var opened = FlameEdgeModel.Open(FileOf(result), Engine());

        Assert.InRange(result.Accuracy ?? 0, 0.7, 0.99);
        Assert.Equal(result.Accuracy, AccuracyOf(row => result.Model.Predict(row)));
        Assert.Equal(result.Accuracy, AccuracyOf(row => opened.Predict(row)));
        var streamed = await opened.PredictAsync(_folder["test.csv"], Token).ToListAsync(Token);
        Assert.Equal(Rows(0).Select(row => opened.Predict(row).Class), streamed.Select(static one => one.Class));
        Assert.All(streamed.SelectMany(static one => one.Probabilities), static share => Assert.InRange(share, 0, 1));
        Assert.Equal(["Oil", "Shake"], opened.Features);
    }

    [Fact]
    public async Task The_engine_that_has_the_module_predicts_also_if_another_comes_first()
    {
        using var result = await RunAsync(Job(_folder, Model));
        IEngine[] engines = [new TorchEngine(), Engine()];
        using var predictor = Predictor.Open(PredictorFile.Read(FileOf(result)), "model.safetensors", engines);

        Assert.Equal(result.Model.Classes, predictor.Classes);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Layers_of_an_earlier_call_are_named_as_the_mistake(bool isWhole)
    {
        var kept = isWhole ? Net(2, 3) : nn.Linear(2, 2);
        var engine = new TorchEngine().AddModule("net", (_, classes) => isWhole ? kept : nn.Sequential(kept, nn.Linear(2, classes)));

        var error = await Assert.ThrowsAsync<UserCodeException>(() => RunAsync(Job(_folder, Model), engine));

        Assert.Contains("Create all layers anew in each call", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Another_kind_of_model_leaves_no_old_file_among_its_results()
    {
        var options = new FlameEdgeJobOptions { Engines = { Engine(), new OnnxEngine() }, Folder = _folder["out"] };
        using var first = await FlameEdgeJob.RunAsync(Job(_folder, Model), options, cancellationToken: Token);
        var error = Assert.Throws<ModelMismatchException>(() => ModelFile.Read(FileOf(first)));
        Assert.Contains("but safetensors", error.Message, StringComparison.Ordinal);

        var job = Job(_folder, "model: { kind: softmax }\nrounds: { count: 2 }\n");
        using var second = await FlameEdgeJob.RunAsync(job, options, cancellationToken: Token);

        Assert.False(File.Exists(FileOf(second)));
    }

    [Fact]
    public async Task The_file_alone_tells_another_program_how_to_compute_the_same_probabilities()
    {
        using var result = await RunAsync(Job(_folder, Model));
        using var file = new TensorFile(File.OpenRead(FileOf(result)));
        using var scope = NewDisposeScope();
        var net = Net(2, 3);
        new TorchWeights(net).Load(FileOf(result));
        net.eval();

        var row = new Press(530, 0.027, "");
        var samples = (tensor([row.Oil, row.Shake]) - tensor(ListOf<double>("mean"))) / tensor(ListOf<double>("deviation"));
        var shares = net.call(samples.to(float32).view(1, 2)).softmax(1).data<float>().ToArray();

        Assert.Equal(net.state_dict().Keys.Order(), file.Header.Entries.Select(static entry => entry.Name).Order());
        Assert.Equal(result.Model.Classes, ListOf<string>("classes"));
        Assert.Equal(["Oil", "Shake"], ListOf<string>("features"));
        Assert.All(shares.Zip(result.Model.Predict(row).Probabilities), static pair => Assert.Equal(pair.First, pair.Second, 1e-4));

        T[] ListOf<T>(string key) => JsonSerializer.Deserialize<T[]>(file.Header.Metadata[$"flameedge.{key}"]) ?? [];
    }

    [Fact]
    public async Task Measured_values_come_in_their_own_unit()
    {
        using var result = await RunAsync(Job(_folder, Model + "predict: number\n", data: "label: Oil, features: [Shake]"));

        var errors = Rows(0).Select(row => Math.Abs(result.Model.Predict(row).Values["Oil"] - row.Oil));

        Assert.Equal(result.Record.Rounds[^1].Numbers![0].Mae, errors.Average(), 1e-2);
    }

    [Fact]
    public async Task An_autoencoder_gives_its_error_and_a_limit_for_it()
    {
        using var result = await RunAsync(Job(_folder, Model + "predict: input\n", data: "features: [Oil, Shake]"));

        Assert.InRange(Rows(0).Count(row => result.Model.Predict(row).IsUnusual == true), 1, 6);
        Assert.True(result.Model.Predict(new Press(5000, -3, "")).IsUnusual);
    }

    [Fact]
    public async Task A_layer_that_the_module_has_twice_is_stored_under_both_names()
    {
        var engine = new TorchEngine().AddModule("net", static (shape, classes) =>
        {
            var shared = nn.Linear(shape[0], shape[0]);
            return nn.Sequential(("one", shared), ("tanh", nn.Tanh()), ("two", shared), ("head", nn.Linear(shape[0], classes)));
        });

        using var result = await RunAsync(Job(_folder, Model), engine);

        Assert.Equal(result.Accuracy, AccuracyOf(row => result.Model.Predict(row)));
    }

    [Fact]
    public async Task Each_personal_model_and_the_model_of_a_ring_predict()
    {
        using var personal = await RunAsync(Job(_folder, Model + "personal: { kind: fine-tune, steps: 20 }\n"));
        var ring = File.ReadAllText(Job(_folder, Model))
            .Replace(", { name: aggregator }", "", StringComparison.Ordinal)
            .Replace("[trainer, aggregator]", "[trainer, trainer]", StringComparison.Ordinal);
        File.WriteAllText(_folder["job.yaml"], ring);
        using var ofRing = await RunAsync(_folder["job.yaml"]);
        using var own = FlameEdgeModel.Open(Path.Combine(personal.Folder, "personal", "trainer_0.safetensors"), Engine());

        Assert.InRange(AccuracyOf(row => own.Predict(row)), 0.7, 1);
        Assert.Equal(ofRing.Accuracy, AccuracyOf(row => ofRing.Model.Predict(row)));
    }

    [Fact]
    public async Task Many_threads_get_the_answers_of_one_and_leave_no_tensor_behind()
    {
        using var result = await RunAsync(Job(_folder, Model));
        var rows = Rows(7).ToList();
        var model = result.Model;
        model.Predict(rows[0]);
        var before = TorchSharp.DisposeScopeManager.Statistics.ThreadTotalLiveCount;

        var alone = rows.ConvertAll(row => model.Predict(row).Probabilities[0]);

        Assert.Equal(before, TorchSharp.DisposeScopeManager.Statistics.ThreadTotalLiveCount);
        Assert.Equal(alone, rows.AsParallel().AsOrdered().WithDegreeOfParallelism(8).Select(row => model.Predict(row).Probabilities[0]));
    }

    [Fact]
    public async Task A_missing_or_changed_module_is_named()
    {
        using var result = await RunAsync(Job(_folder, Model));
        var longer = new TorchEngine().AddModule("net", static (shape, classes) =>
        {
            var net = (TorchSharp.Modules.Sequential)Net(shape[0], classes);
            return net.append("more", nn.Linear(classes, classes));
        });

        Assert.Contains("AddModule(\"net\", ...)", Refusal(() => FlameEdgeModel.Open(FileOf(result))), StringComparison.Ordinal);
        Assert.Contains(
            "AddModule(\"net\", ...)",
            Refusal(() => FlameEdgeModel.Open(FileOf(result), new TorchEngine())),
            StringComparison.Ordinal
        );
        Assert.Contains("has it with the shape", Refusal(() => FlameEdgeModel.Open(FileOf(result), Engine(8))), StringComparison.Ordinal);
        Assert.Contains("has the tensor more.weight", Refusal(() => FlameEdgeModel.Open(FileOf(result), longer)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Bare_weights_and_damaged_files_are_refused_with_a_message()
    {
        using var result = await RunAsync(Job(_folder, Model));
        using var net = Net(2, 3);
        new TorchWeights(net).Save(_folder["bare.safetensors"]);
        Assert.Contains(
            "holds only weights",
            Refusal(() => FlameEdgeModel.Open(_folder["bare.safetensors"], Engine())),
            StringComparison.Ordinal
        );

        var content = await File.ReadAllBytesAsync(FileOf(result), Token);
        var header = TensorHeader.PrefixBytes + BitConverter.ToInt32(content);
        var random = new Random(5);
        var refused = 0;
        for (var turn = 0; turn < 300; turn++)
        {
            var damaged = turn % 10 == 0 ? content[..random.Next(content.Length)] : [.. content];
            damaged[random.Next(Math.Min(header, damaged.Length))] = "0129-\"x,[]{} "u8[random.Next(13)];
            await File.WriteAllBytesAsync(_folder["damaged.safetensors"], damaged, Token);
            var error = Record.Exception(() =>
            {
                using var model = FlameEdgeModel.Open(_folder["damaged.safetensors"], Engine());
                model.Predict(model.Features.ToDictionary(static name => name, static object? (_) => 1));
            });
            Assert.True(error is null or ModelMismatchException, $"turn {turn}: {error}");
            refused += error is null ? 0 : 1;
        }

        Assert.InRange(refused, 150, 300);
    }

    private static string FileOf(FlameEdgeResult result) => Path.Combine(result.Folder, "model.safetensors");

    private static string Refusal(Func<FlameEdgeModel> open) => Assert.Throws<ModelMismatchException>(open).Message;
}
