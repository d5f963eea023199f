using System.Globalization;
using FlameEdge.Onnx.Format;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Graphs;

/// <summary>The label that a classifier of scikit-learn, XGBoost or LightGBM gives beside its scores.</summary>
/// <param name="Output">The value with one label for each row.</param>
/// <param name="IsText">True if the labels are texts; otherwise they are whole numbers.</param>
/// <param name="Scores">The value with the scores, before a ZipMap puts them into tables.</param>
/// <param name="Classes">The label of each score; null if the file lists none, so that a label is the index of a score.</param>
internal sealed record FileLabel(string Output, bool IsText, string Scores, IReadOnlyList<string>? Classes)
{
    // Exporters write shorter chains. The limit is needed because the graph is not yet checked for cycles.
    private const int MaxSteps = 8;

    /// <summary>True if the file computes its label as the place of the highest score.</summary>
    public bool IsHighestScore { get; private init; }

    /// <summary>True if the scores are those of support vectors for each pair of classes.</summary>
    public bool ScoresPairs { get; private init; }

    /// <summary>The label of a graph as it was read; null unless it has one label and one output of scores.</summary>
    public static FileLabel? Of(GraphProto graph)
    {
        var labels = graph.Output.Where(IsLabel).ToList();
        var others = graph.Output.Except(labels).ToList();
        var named = labels.Find(static output => output.Name is "label" or "output_label");
        if ((named ?? (labels is [var only] ? only : null)) is not { } label || others is not [var score])
        {
            return null;
        }

        var makers = graph
            .Node.SelectMany(static node => node.Output.Select(output => (output, node)))
            .DistinctBy(static pair => pair.output)
            .ToDictionary(static pair => pair.output, static pair => pair.node, StringComparer.Ordinal);
        var table = makers.GetValueOrDefault(score.Name) is { OpType: "ZipMap", Input.Count: 1 } zip ? zip : null;
        var scores = table?.Input[0] ?? score.Name;
        var chooser = MakerOf(label.Name, makers);
        var classes = ListedBy(chooser);
        if (chooser is { OpType: "ArrayFeatureExtractor" or "Gather", Input: [var list, var place] })
        {
            classes = ListedIn(graph.Initializer.FirstOrDefault(tensor => tensor.Name == list));
            chooser = MakerOf(place, makers);
        }

        classes ??= ListedBy(table);
        var isText = label.Type.TensorType.ElemType == (int)DataType.String;
        if (classes is null ? isText || named is null : !isText && !classes.All(static name => NumberOf(name) is not null))
        {
            return null;
        }

        var scorer = MakerOf(scores, makers);
        return new(label.Name, isText, scores, classes)
        {
            IsHighestScore = chooser is { OpType: "ArgMax", Input: [var compared] } && ReferenceEquals(MakerOf(compared, makers), scorer),
            ScoresPairs =
                classes is { Length: > 2 } && scorer is { OpType: "SVMClassifier" } && scorer.Find("prob_a") is not { Floats.Count: > 0 },
        };
    }

    /// <summary>True for an output of whole numbers or texts.</summary>
    public static bool IsLabel(ValueInfoProto output) =>
        output.Type?.TensorType is { } type && (DataType)type.ElemType is DataType.Int64 or DataType.Int32 or DataType.String;

    /// <summary>The number that a label stands for; null for other texts.</summary>
    public static long? NumberOf(string label) =>
        long.TryParse(label, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number) ? number : null;

    // Skips the nodes that only copy a value.
    private static NodeProto? MakerOf(string value, Dictionary<string, NodeProto> makers)
    {
        var maker = makers.GetValueOrDefault(value);
        for (var step = 0; step < MaxSteps && maker is { OpType: "Identity" or "Cast" or "Reshape", Input: [var source, ..] }; step++)
        {
            maker = makers.GetValueOrDefault(source);
        }

        return maker;
    }

    private static string[]? ListedBy(NodeProto? node) =>
        node?.Find("classlabels_strings") is { Strings: [_, ..] texts } ? [.. texts.Select(static text => text.ToStringUtf8())]
        : (node?.Ints("classlabels_int64s") ?? node?.Ints("classlabels_ints")) is [_, ..] numbers ? TextsOf(numbers)
        : null;

    private static string[]? ListedIn(TensorProto? tensor) =>
        tensor switch
        {
            { DataType: (int)DataType.String } => [.. tensor.StringData.Select(static text => text.ToStringUtf8())],
            { DataType: (int)DataType.Int64 or (int)DataType.Int32 } => TextsOf(Tensors.Integers(tensor)),
            _ => null,
        };

    private static string[] TextsOf(long[] numbers) => Array.ConvertAll(numbers, static one => one.ToString(CultureInfo.InvariantCulture));
}
