using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs.Chance;
using Microsoft.ML.OnnxRuntime.Tensors;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Graphs;

/// <summary>The model in the form that is trained. Its draws and its state are listed, so that a step can be a pure function.</summary>
/// <remarks>
/// A Dropout in training mode becomes a product with a drawn mask. A BatchNormalization in training mode keeps its running statistics in
/// buffers, whose next values are outputs of the node. Nodes in evaluation mode stay as they are.
/// </remarks>
internal sealed class TrainingForm
{
    private readonly List<StateBuffer> _buffers = [];

    private TrainingForm(ForwardGraph graph) => Graph = graph;

    /// <summary>The model, with the buffers still as initializers.</summary>
    public ForwardGraph Graph { get; private set; }

    /// <summary>The values that must be drawn again for every step.</summary>
    public IReadOnlyList<Draw> Draws { get; private set; } = [];

    /// <summary>
    /// Stored tensors that every step replaces. They must not be constants, or the runtime folds a Conv and the following
    /// BatchNormalization as in evaluation mode.
    /// </summary>
    public IReadOnlyList<StateBuffer> Buffers => _buffers;

    /// <summary>Returns the training form without changing <paramref name="forward"/>.</summary>
    /// <exception cref="ModelMismatchException">
    /// A mask or a buffer cannot be separated from the rest of the model. The message names it.
    /// </exception>
    public static TrainingForm Of(ForwardGraph forward)
    {
        var form = new TrainingForm(forward);
        if (!forward.Graph.Node.Any(node => TrainingModes.IsOn(node, forward) || RandomNodes.Is(node)))
        {
            return form;
        }

        // Type inference validates the model, so the code below can assume that every node has its inputs.
        _ = forward.Types;
        var model = forward.Model.Clone();
        var writer = new GraphWriter(model.Graph);
        var random = new RandomNodes(writer);
        var nodes = model.Graph.Node.ToList();
        var read = nodes.SelectMany(static node => node.Input).Concat(model.Graph.Output.Select(static output => output.Name)).ToHashSet();
        var dropouts = nodes.FindAll(node => node.OpType == "Dropout" && TrainingModes.IsOn(node, forward));

        // Beside other dropouts, one that drops nothing still draws. So each mask keeps its place in the seed's numbers.
        var isDropping = dropouts.Exists(node => TrainingModes.RatioOf(node, forward) > 0);
        model.Graph.Node.Clear();
        foreach (var node in nodes)
        {
            model.Graph.Node.AddRange(Replaced(node));
        }

        form.Draws = random.Draws;
        form.Graph = new ForwardGraph(model, forward.Name);
        return form;

        NodeProto[] Replaced(NodeProto node)
        {
            switch (node.OpType)
            {
                case var _ when RandomNodes.Is(node):
                    return [Rewriting.Cast(random.Replace(node), forward.Types.ElementsOf(node.Output[0]), node.Output[0])];
                case "Dropout" when isDropping && TrainingModes.IsOn(node, forward):
                    return Masked(node, forward, random.Mask(writer.Existing(node.Input[0]), TrainingModes.RatioOf(node, forward)));
                case "Dropout" when TrainingModes.IsOn(node, forward):
                    node.Input[2] = "";

                    // The runtime removes the node only if it has no second output.
                    if (node.Output is [_, var kept] && !read.Contains(kept))
                    {
                        node.Output.RemoveAt(1);
                    }

                    break;
                case "BatchNormalization" when TrainingModes.IsOn(node, forward):
                    form.AddBuffers(node, forward, writer);
                    break;
            }

            return [node];
        }
    }

    private static NodeProto[] Masked(NodeProto node, ForwardGraph forward, Value mask)
    {
        if (forward.Types.ElementsOf(node.Input[0]) != TensorElementType.Float)
        {
            throw TrainingModes.Refusal(node, forward, "its mask needs float32 values; export the model as float32");
        }

        var product = new NodeProto
        {
            OpType = "Mul",
            Name = node.Name,
            Input = { node.Input[0], mask.Name },
            Output = { node.Output[0] },
        };
        return node.Output is [_, { Length: > 0 } kept] ? [product, Rewriting.Cast(mask, TensorElementType.Bool, kept)] : [product];
    }

    private void AddBuffers(NodeProto node, ForwardGraph forward, GraphWriter writer)
    {
        while (node.Output.Count < 3)
        {
            node.Output.Add("");
        }

        for (var index = 1; index < 3; index++)
        {
            var statistic = node.Input[index + 2];
            if (!forward.Initializers.TryGetValue(statistic, out var tensor) || tensor.DataType != (int)DataType.Float)
            {
                throw TrainingModes.Refusal(node, forward, $"its running statistic '{statistic}' must be a stored float32 tensor");
            }

            if (_buffers.Any(buffer => buffer.Name == statistic))
            {
                throw TrainingModes.Refusal(node, forward, $"its running statistic '{statistic}' belongs to another node as well");
            }

            if (!(node.Output[index].Length > 0))
            {
                node.Output[index] = writer.Fresh($"{node.Output[0]}.next{index}");
            }

            _buffers.Add(new StateBuffer(statistic, node.Output[index], IsVariance: index == 2));
        }
    }
}

/// <summary>A stored tensor that the forward pass updates, such as a running mean.</summary>
/// <param name="Name">The initializer with its first value.</param>
/// <param name="Next">The value of the training form that holds its next state.</param>
/// <param name="IsVariance">True for a running variance.</param>
internal sealed record StateBuffer(string Name, string Next, bool IsVariance);
