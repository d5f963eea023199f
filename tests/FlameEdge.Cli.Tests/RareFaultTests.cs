using System.Text.Json;
using FlameEdge.Live.Devices;
using FlameEdge.Onnx.Predicting;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Cli.Tests;

/// <summary>Every tenth part is hot. Three of ten hot parts fail, and no others. Each reader of the model names the fault.</summary>
public sealed class RareFaultTests : Tool
{
    [Fact]
    public async Task Every_reader_names_the_rare_fault_with_its_true_probability()
    {
        var (output, path) = await LearnAsync("out");
        var predicted = await RunAsync("model", "predict", path, Write("new.csv", Parts(500)));
        using var model = FlameEdgeModel.Open(path);
        var hot = model.Predict(new Dictionary<string, object?> { ["heat"] = 9 });

        Assert.Contains("finds 15 of the 15 rows of the rare class 'scrap'", output, StringComparison.Ordinal);
        Assert.Contains("it counts the probability of 'scrap' 4 times", output, StringComparison.Ordinal);
        Assert.Contains("accuracy 0.9300 on 500 rows", output, StringComparison.Ordinal);
        Assert.Contains("accuracy 0.9300 on 500 rows", predicted.Error, StringComparison.Ordinal);
        Assert.Equal(("scrap", "ok"), (hot.Class, hot.WithThreshold("scrap", 0.4).Class));
        Assert.Equal(0.3, hot.Confidence, tolerance: 0.03);
        Assert.Equal([0, 1], ClassesOfRuntime(path, 2, 9));
        Assert.Equal(("scrap", true), OfMonitor(path, 9));
        Assert.Equal(("ok", true), OfMonitor(path, 2));
    }

    [Fact]
    public async Task The_option_names_the_most_probable_class_of_the_same_learned_model()
    {
        var (_, favoring) = await LearnAsync("one");
        var (output, plain) = await LearnAsync("other", "--set", "favorRare=false");
        using var one = Predictor.Open(favoring);
        using var other = Predictor.Open(plain);

        Assert.Equal(one.Origin.Model, other.Origin.Model);
        Assert.Equal([0, 0], ClassesOfRuntime(plain, 2, 9));
        Assert.Equal(("ok", true), OfMonitor(plain, 9));
        Assert.DoesNotContain("favors", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_that_only_scores_the_predictor_counts_its_answers()
    {
        var (_, path) = await LearnAsync("out");

        var scored = await RunAsync(
            "run",
            Write("new.csv", Parts(500)),
            "--label",
            "state",
            "--model",
            path,
            "--set",
            "rounds.count=0",
            "--out",
            Path.Combine(Folder, "scored")
        );

        Assert.Contains("accuracy 0.9300", scored.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_stored_result_with_a_lowered_threshold_still_opens()
    {
        const string Json =
            """{"classes":[{"name":"ok"},{"name":"scrap","lowered":{"threshold":0.1,"predicted":9,"right":4}}],"counts":[[95,0],[5,0]]}""";

        Assert.Equal(100, JsonSerializer.Deserialize<Rounds.ConfusionMatrix>(Json)!.Rows);
    }

    private static string Parts(int rows) =>
        string.Concat(
            Enumerable
                .Range(0, rows)
                .Select(static row => $"{row % 10},{(row % 100 is 9 or 39 or 69 ? "scrap" : "ok")}\n")
                .Prepend("heat,state\n")
        );

    private static long[] ClassesOfRuntime(string path, params float[] heat)
    {
        using var session = new InferenceSession(path);
        var rows = NamedOnnxValue.CreateFromTensor("numbers", new DenseTensor<float>(heat, [heat.Length, 1]));
        using var results = session.Run([rows], ["class_index"]);
        return [.. results[0].AsEnumerable<long>()];
    }

    private static (string Class, bool IsSure) OfMonitor(string path, float heat)
    {
        var monitor = new ModelInUse();
        monitor.Use(LiveClassifier.OpenerWith([])(File.ReadAllBytes(path), "parts", ["heat"], ["ok", "scrap"]));
        var named = monitor.ClassOf([heat])!.Value;
        var isSure = monitor.IsSure(named);
        monitor.Use(null);
        return (named.Class, isSure);
    }

    private async Task<(string Output, string Predictor)> LearnAsync(string name, params string[] options)
    {
        var results = Path.Combine(Folder, name);
        var run = await RunAsync(["run", Write("parts.csv", Parts(2500)), "--label", "state", "--out", results, .. options]);
        Assert.True(run.Exit == ExitCode.Ok, run.Error);
        return (run.Output, Path.Combine(results, "predictor.onnx"));
    }
}
