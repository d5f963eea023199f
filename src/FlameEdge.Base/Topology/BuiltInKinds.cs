namespace FlameEdge.Topology;

/// <summary>The names of the built-in kinds that a job file can use, by family.</summary>
internal static class BuiltInKinds
{
    public const string Selector = "selector",
        Robust = "robust",
        Optimizer = "optimizer",
        Format = "format",
        Codec = "codec",
        Trainer = "trainer",
        Loss = "loss",
        Runtime = "runtime";

    // A test compares these names with the names that the readers accept.
    private static readonly Dictionary<string, IReadOnlyCollection<string>> s_words = new(StringComparer.Ordinal)
    {
        [Selector] =
        [
            SelectorSpec.All,
            SelectorSpec.Random,
            SelectorSpec.PowerOfChoice,
            SelectorSpec.Oort,
            SelectorSpec.Deadline,
            SelectorSpec.Budget,
            SelectorSpec.Poisson,
            "default",
        ],
        [Robust] = ["norm-clipping", "median", "trimmed-mean", "krum", "multi-krum", "bulyan", "geometric-median"],
        [Optimizer] =
        [
            "fedavg",
            "fedavgm",
            "fedadagrad",
            "fedadam",
            "fedyogi",
            OptimizerSpec.FedProx,
            OptimizerSpec.FedDyn,
            OptimizerSpec.Scaffold,
            OptimizerSpec.FedNova,
            OptimizerSpec.FedGft,
            // These belong under training, and users write them here by mistake.
            "sgd",
            "adam",
            "adamw",
        ],
        [Format] = ["csv", "idx", "vibration"],
        [Codec] = [.. Enum.GetValues<ValueKind>().Select(CodecSpec.NameOf), "top-k", "delta"],
        [Loss] = TrainingReader.Losses,
        [Runtime] = ["onnx", "torch"],
    };

    /// <summary>The names in a family; empty for an unknown family.</summary>
    public static IReadOnlyCollection<string> Of(string family) => s_words.GetValueOrDefault(family) ?? [];

    /// <summary>The custom kind that a node names; null if the name is built in or unknown.</summary>
    public static OwnKind? OwnOf(string family, SpecNode? node, string element, KindCatalog kinds, SpecProblems problems) =>
        (node is SpecMapping mapping ? mapping["kind"] : node) is SpecScalar { IsNull: false, Text: { Length: > 0 } word }
        && !Of(family).Contains(word.Trim(), StringComparer.OrdinalIgnoreCase)
            ? kinds.Read(family, word, new(element, node!, problems)) // The node is not null, because it holds the word.
            : null;
}
