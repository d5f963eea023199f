using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.CExport;

/// <summary>Predictors for tests: with the values that a model starts with, or learned from files.</summary>
internal static class MadeModels
{
    public static ModelSpec Network { get; } = new() { Kind = "mlp", Hidden = [9, 12] };

    /// <summary>The second column changes very little compared with its size.</summary>
    public static DataDescription Press { get; } =
        new()
        {
            Label = "state",
            Classes = ["healthy", "worn", "hot"],
            Standardize = "pooled",
            Features = [Column("heat", 3, 5), Column("pressure", 101_325.004, 0.1)],
        };

    public static string Presses => Path.Combine(SharedData.RepositoryRoot, "samples", "three-machines");

    public static DescribedFeature Column(string name, double mean = 0, double deviation = 1) =>
        new()
        {
            Column = name,
            Mean = [mean],
            Deviation = [deviation],
        };

    /// <summary>Writes a predictor that has learned nothing: a network has random weights, and trees are empty.</summary>
    public static string Untrained(string folder, DataDescription data, ModelSpec? model = null, LossKind loss = LossKind.CrossEntropy)
    {
        var job = TestJobs.Flat(1, new(), new()).Job;
        var network = ForwardModel.Of(job, model ?? Network, data.SampleShape, data.Count, parameters: null);
        var path = Path.Combine(folder, "predictor.onnx");
        File.WriteAllBytes(path, PredictorModel.Of(network, data, loss, new("presses", 1, "0af3")));
        return path;
    }

    /// <summary>Runs the tool on the files of a folder that match a pattern, and returns the predictor's path.</summary>
    public static async Task<string> LearnAsync(string folder, string from, string pattern, string options)
    {
        var files = Directory.GetFiles(from, pattern).Order(StringComparer.Ordinal);
        var results = Path.Combine(folder, "out");
        await CTools.ToolAsync(["run", .. files, .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries), "--out", results]);
        return Path.Combine(results, "predictor.onnx");
    }
}
