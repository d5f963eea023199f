using System.IO.Enumeration;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Gradients;
using FlameEdge.Onnx.Gradients.Rules;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Graphs.Chance;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Declared;

/// <summary>Finds the ways in which a file learns differently from the network that was exported.</summary>
internal static class ExportDoubts
{
    /// <summary>How PyTorch exports a network with all its names, statistics and dropout.</summary>
    public const string WholeExport = "export it with dynamo=False, training=torch.onnx.TrainingMode.TRAINING, do_constant_folding=False";

    /// <summary>One line with every doubt and its remedy; null if there is none.</summary>
    /// <param name="file">The file.</param>
    /// <param name="spec">The job's model; null without a job.</param>
    public static string? Of(TrainableFile file, ModelSpec? spec)
    {
        string?[] doubts =
        [
            Optimized(file),
            MissedByFreeze(file, spec),
            FixedStatistics(file, spec),
            Untrained(file, spec),
            OfRandomNodes(file),
        ];
        return doubts.OfType<string>().ToList() is { Count: > 0 } found ? $"{file.Graph.Name}: {string.Join(". ", found)}" : null;
    }

    /// <summary>The doubt about nodes that stay random in scores and exported models; null if there is none.</summary>
    public static string? OfRandomNodes(TrainableFile file)
    {
        try
        {
            var nodes = file.Graph.Graph.Node.Any(RandomNodes.Is) ? EvaluationForm.Of(file.Graph).Graph.Node : [];
            List<string> names = [.. nodes.Where(RandomNodes.Is).Select(static node => node.Name.Length > 0 ? node.Name : node.Output[0])];
            return names.Count == 0
                ? null
                : $"its scores and predictions are random, because what {List(names)} draws is no mask; export it without such nodes";
        }
        catch (ModelMismatchException)
        {
            // The fault is reported when the model is opened for training.
            return null;
        }
    }

    private static string? Optimized(TrainableFile file)
    {
        if (!file.Marks.IsOfPyTorch)
        {
            return null;
        }

        var nodes = file.Graph.Graph.Node;
        var hasModules = nodes.Any(static node => ExportMarks.ModuleOf(node) is not null);
        List<string> changed =
        [
            .. file.Weights.Where(name => ExportMarks.IsNumbered(name) || (file.Marks.HasKinds && file.Marks.IsParameter(name) is null)),
            .. nodes.Where(node => hasModules && IsRewritten(node)).Select(static node => node.Input[1]).Intersect(file.Weights),
        ];
        return changed.Count > 0
                ? $"the exporter has merged or renamed {List(changed)}, so it may learn differently from your network, and its weights "
                    + $"cannot go back into it; {WholeExport}{(hasModules ? ", or with optimize=False" : "")}"
            : nodes.Any(ExportMarks.WasDropout) ? $"the exporter has removed its dropout; {WholeExport}"
            : null;
    }

    // The optimizer writes a new node when it merges a normalization into a layer, or drops a bias of zeros.
    private static bool IsRewritten(NodeProto node) =>
        node is { OpType: "Conv" or "ConvTranspose" or "Gemm", Input.Count: > 1 } && ExportMarks.ModuleOf(node) is null;

    private static string? MissedByFreeze(TrainableFile file, ModelSpec? spec)
    {
        if (spec is not { Freeze.Count: > 0 })
        {
            return null;
        }

        List<string> missed =
        [
            .. file.Weights.Where(name =>
                ExportMarks.IsNumbered(name)
                && !spec.Freeze.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false))
            ),
        ];
        return missed.Count == 0 ? null : $"model.freeze may have missed the renamed weights {List(missed)}, which learn and are sent";
    }

    private static string? FixedStatistics(TrainableFile file, ModelSpec? spec)
    {
        var norms = file.Graph.Graph.Node.Where(static node => node.OpType == "BatchNormalization").ToList();
        if (spec?.TrainingMode is null && norms.Exists(static node => node.Int("training_mode", 0) == 0))
        {
            return "its batch normalization keeps the stored statistics; write model.trainingMode: true to use those of each batch, "
                + "as PyTorch and Keras do in training, or false to keep them";
        }

        return spec?.TrainingMode != false && norms.Count == 0 && file.Graph.Initializers.Keys.Any(ExportMarks.IsStatistic)
            ? "its batch normalization is plain arithmetic, so it keeps the stored statistics; use layer or group normalization, "
                + "or write model.trainingMode: false to keep them"
            : null;
    }

    private static string? Untrained(TrainableFile file, ModelSpec? spec)
    {
        var weights = file.Weights.ToHashSet(StringComparer.Ordinal);
        var layers = file
            .Graph.Graph.Node.Where(static node => GradientRules.Find(node.OpType) is null || RecurrentRules.IsRecurrent(node))
            .Where(node =>
                node.Input.Any(input => !weights.Contains(input) && IsWeightOf(node, file.Graph.Initializers.GetValueOrDefault(input)))
            )
            .ToList();
        if (layers.Count == 0)
        {
            return null;
        }

        var isOlder =
            spec?.HasFormerTensors == true
            && layers.Exists(static node => RecurrentRules.IsRecurrent(node) && RecurrentRules.Obstacle(node) is null);
        return $"{string.Join(", ", layers.Select(static node => $"{node.OpType} '{node.Name}'"))} cannot be trained"
            + (isOlder ? " in a run that an older release began" : "")
            + $" and {(layers.Count == 1 ? "keeps its" : "keep their")} stored weights; only the other layers learn";
    }

    private static bool IsWeightOf(NodeProto node, TensorProto? tensor) =>
        tensor is not null
        && TrainableTensors.CanLearn(tensor)
        && (!RecurrentRules.IsRecurrent(node) || node.Input.IndexOf(tensor.Name) is >= 1 and <= 3);

    private static string List(List<string> names) =>
        ShortList.Of(names.Distinct(StringComparer.Ordinal).Select(static name => $"'{name}'"), most: 12);
}
