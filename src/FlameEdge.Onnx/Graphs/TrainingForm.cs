using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using Microsoft.ML.OnnxRuntime.Tensors;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Graphs;

/// <summary>The model in the form that is trained. Random masks and state are passed in, so that a step is a pure function.</summary>
/// <remarks>
/// A Dropout in training mode becomes a product with a mask that is a graph input. A BatchNormalization in training mode keeps its running
/// statistics in buffers, whose next values are outputs of the node. Nodes in evaluation mode stay as they are.
/// </remarks>
internal sealed class TrainingForm
{
    private readonly List<DropoutMask> _masks = [];
    private readonly List<StateBuffer> _buffers = [];

    private TrainingForm(ForwardGraph graph) => Graph = graph;

    /// <summary>The model, with the masks as inputs and the buffers still as initializers.</summary>
    public ForwardGraph Graph { get; private set; }

    /// <summary>The masks that must be drawn again for every step.</summary>
    public IReadOnlyList<DropoutMask> Masks => _masks;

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
        if (!forward.Graph.Node.Any(node => TrainingModes.IsOn(node, forward)))
        {
            return form;
        }

        // Type inference validates the model, so the code below can assume that every node has its inputs.
        _ = forward.Types;
        var model = forward.Model.Clone();
        var writer = new GraphWriter(model.Graph);
        foreach (var node in model.Graph.Node.Where(node => TrainingModes.IsOn(node, forward)).ToList())
        {
            if (node.OpType == "Dropout")
            {
                form.Mask(node, forward, model.Graph, writer);
            }
            else
            {
                form.AddBuffers(node, forward, writer);
            }
        }

        form.Graph = new ForwardGraph(model, forward.Name);
        return form;
    }

    private void Mask(NodeProto node, ForwardGraph forward, GraphProto graph, GraphWriter writer)
    {
        var ratio = TrainingModes.RatioOf(node, forward);
        if (forward.Types.Of(node.Input[0]) is not { Type: TensorElementType.Float } type || type.Dimensions.Skip(1).Any(size => size < 0))
        {
            throw TrainingModes.Refusal(node, forward, "its mask needs float32 values of a known size per sample");
        }

        object batch =
            type.Dimensions[0] >= 0 ? type.Dimensions[0]
            : type.Symbols[0].Length > 0 ? type.Symbols[0]
            : "N";
        var mask = writer.Input($"{node.Output[0]}.mask", DataType.Float, [batch, .. type.Dimensions.Skip(1).Cast<object>()]);
        _masks.Add(new DropoutMask(mask.Name, [.. type.Dimensions.Skip(1)], ratio));

        if (node.Output.Count > 1 && node.Output[1].Length > 0)
        {
            var kept = new NodeProto
            {
                OpType = "Cast",
                Name = writer.Fresh($"{node.Output[1]}.kept"),
                Input = { mask.Name },
                Output = { node.Output[1] },
            };
            kept.Attribute.Add(Attributes.Of("to", (long)DataType.Bool));
            graph.Node.Insert(graph.Node.IndexOf(node) + 1, kept);
        }

        var x = node.Input[0];
        var y = node.Output[0];
        node.OpType = "Mul";
        node.Input.Clear();
        node.Input.Add([x, mask.Name]);
        node.Output.Clear();
        node.Output.Add(y);
        node.Attribute.Clear();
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

/// <summary>
/// A float32 graph input that holds the mask of a Dropout: 0 with probability <paramref name="Ratio"/>, otherwise 1 / (1 - ratio).
/// </summary>
/// <param name="Input">The name of the input.</param>
/// <param name="SampleShape">Its dimensions after the batch.</param>
/// <param name="Ratio">Share of values that are dropped, in [0, 1).</param>
internal sealed record DropoutMask(string Input, IReadOnlyList<int> SampleShape, float Ratio);

/// <summary>A stored tensor that the forward pass updates, such as a running mean.</summary>
/// <param name="Name">The initializer with its first value.</param>
/// <param name="Next">The value of the training form that holds its next state.</param>
/// <param name="IsVariance">True for a running variance.</param>
internal sealed record StateBuffer(string Name, string Next, bool IsVariance);
