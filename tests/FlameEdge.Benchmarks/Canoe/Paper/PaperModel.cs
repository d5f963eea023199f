using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Models;
using FlameEdge.Onnx;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Canoe.Paper;

/// <summary>A row of the table: a model and its data.</summary>
/// <param name="Name">For the kind onnx, also the name of its file, unless the case is hard.</param>
internal sealed record PaperModel(string Name, string Dataset, string Kind)
{
    private const float WeightDecay = 1e-4f;

    public static IReadOnlyList<PaperModel> All { get; } =
    [
        new("mlp-digits", "digits", "mlp") { Hidden = [64, 32] },
        new("mlp-mnist", "mnist", "mlp") { Hidden = [128, 64], Preset = "images" },
        new("cnn", "gearbox", "cnn"),
        new("cnn-1d", "gearbox", "onnx") { HasControls = true },
        new("cnn-1d-trained", "gearbox", "onnx") { HasControls = true },
        new("residual", "mnist", "onnx") { HasControls = true },
        new("residual-trained", "mnist", "onnx") { HasControls = true },
        new("transformer", "digits", "onnx") { HasControls = true },
        new("transformer-trained", "digits", "onnx") { HasControls = true },
        new("keras", "mnist", "onnx"),
        new("large", "mnist", "onnx"),
        .. Hard("shuffled"),
        .. Hard("stretches"),
        .. Hard("loads"),
        new("mlp-shuffled", "spectra-shuffled", "mlp") { Hidden = [64, 32], IsHard = true },
        new("mlp-stretches", "spectra-stretches", "mlp") { Hidden = [64, 32], IsHard = true },
        new("mlp-machines", "wells", "mlp") { Hidden = [64, 32], IsHard = true },
        new("mlp-people", "people", "mlp") { Hidden = [64, 32], IsHard = true },
    ];

    public IReadOnlyList<int> Hidden { get; init; } = [];

    public string Preset { get; init; } = "common";

    /// <summary>True if the model also gets random changes and swapped heads as help.</summary>
    public bool HasControls { get; init; }

    /// <summary>True for a stream with one new class, as tests/tools/canoe_stretches.py writes it. Its bytes are not counted.</summary>
    public bool IsHard { get; init; }

    /// <summary>True for a file that has learned the target's old classes before, from other rows.</summary>
    public bool IsTrained => Name.EndsWith("-trained", StringComparison.Ordinal);

    /// <summary>The settings of a job that names only the preset.</summary>
    public CanoeSettings Settings =>
        Kind == "mlp" ? CanoeTerms.SettingsOf(new() { Preset = Preset }) : CanoeTerms.SettingsForPatches(new() { Preset = Preset });

    private string FileName => IsHard ? "cnn-1d.onnx" : $"{Name}.onnx";

    public PaperStream StreamOf(string folder, int seed) => new(Path.Combine(folder, $"{Dataset}-{seed}"), seed);

    private static PaperModel[] Hard(string stream) =>
        [
            new($"cnn-{stream}", $"gearbox-{stream}", "cnn") { IsHard = true },
            new($"cnn-1d-{stream}", $"gearbox-{stream}", "onnx") { IsHard = true },
        ];

    /// <summary>The model as a job in the stream's folder writes it.</summary>
    public string AsYaml() =>
        Kind switch
        {
            "mlp" => $"{{ kind: mlp, hidden: [{string.Join(", ", Hidden)}] }}",
            "onnx" => $"{{ kind: onnx, path: {FileName} }}",
            _ => $"{{ kind: {Kind} }}",
        };

    /// <summary>Opens a network at the start that all sites of the stream share.</summary>
    public ISiteModel Open(PaperStream stream)
    {
        if (Kind != "mlp")
        {
            return new OwnNetwork(OpenTrainer(), OpenTrainer, stream.SampleShape, stream.ClassCount);
        }

        var features = stream.SampleShape.Aggregate(static (product, size) => product * size);
        return DenseNetwork.Drawn((ulong)stream.Seed, [features, .. Hidden, stream.ClassCount], weightDecay: WeightDecay);

        ITrainer OpenTrainer()
        {
            var model = new ModelSpec { Kind = Kind, Path = Kind == "onnx" ? Path.Combine(stream.Folder, FileName) : null };
            var training = OwnNetwork.TrainingOf(new() { WeightDecay = WeightDecay, Threads = 1 });
            var trainer = new OnnxEngine().Open(model, stream.SampleShape, stream.ClassCount, training);
            trainer.Initialize((ulong)stream.Seed);
            return trainer;
        }
    }
}
