using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Microsoft.ML.OnnxRuntime.Tensors;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Gradients;

/// <summary>Reverse-mode differentiation: walks the path backwards and appends the nodes that compute gradients.</summary>
internal sealed class Differentiation(GradientPath path, ValueTypes types, GraphWriter writer)
{
    private readonly Dictionary<string, List<Share>> _shares = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Value> _sums = new(StringComparer.Ordinal);

    /// <summary>Types and shapes of the forward values.</summary>
    public ValueTypes Types => types;

    /// <summary>The writer for the backward nodes.</summary>
    public GraphWriter Writer => writer;

    /// <summary>True if <paramref name="value"/> is trainable or requested, or depends on such a value.</summary>
    public bool IsActive(string value) => path.IsActive(value);

    /// <summary>Appends the backward pass. It starts from the gradients of the values that the loss reads.</summary>
    /// <exception cref="ModelMismatchException">
    /// A node uses a feature that its rule does not support; all such nodes are listed.
    /// </exception>
    public void Sweep(IEnumerable<(string Value, Value Gradient)> seeds, string model)
    {
        foreach (var (value, gradient) in seeds)
        {
            Give(value, gradient);
        }

        var refusals = path.Nodes.Select(Visit).OfType<string>().Reverse().ToList();
        if (refusals.Count > 0)
        {
            throw new ModelMismatchException($"{model} cannot be trained: {string.Join("; ", refusals)}; {GradientPath.Remedy}");
        }
    }

    /// <summary>
    /// Adds a share to the gradient of <paramref name="value"/>; shares of values that lead to nothing trainable are dropped.
    /// </summary>
    public void Give(string value, Value gradient, AxisPart? part = null)
    {
        if (!IsActive(value))
        {
            return;
        }

        if (!_shares.TryGetValue(value, out var shares))
        {
            _shares.Add(value, shares = []);
        }

        shares.Add(new(gradient, part));
    }

    /// <summary>
    /// The gradient of <paramref name="value"/> as the sum of its shares; null if it has none. It is final once all readers of the value
    /// were visited.
    /// </summary>
    public Value? GradientOf(string value)
    {
        if (!_sums.TryGetValue(value, out var sum) && _shares.TryGetValue(value, out var shares))
        {
            sum = Share.Sum(shares);
            _sums.Add(value, sum);
        }

        return sum.Graph is null ? null : sum;
    }

    // The reason why the node cannot be differentiated, or null.
    private string? Visit(NodeProto node)
    {
        if (!node.Output.Any(_shares.ContainsKey))
        {
            return null;
        }

        try
        {
            var elements = types.ElementsOf(node.Output.First(static output => output.Length > 0));
            var rule = GradientRules.Find(node.OpType);
            if (node.OpType is not ("Cast" or "CastLike") && elements is not (TensorElementType.Float or TensorElementType.Double))
            {
                return $"{node.OpType} '{node.Name}': a gradient passes float32 and double, not {elements}";
            }

            if (rule?.HasSeveralOutputs != true && node.Output.Skip(1).Any(_shares.ContainsKey))
            {
                return $"{node.OpType} '{node.Name}': only its first output passes a gradient";
            }

            writer.Precision = elements == TensorElementType.Double ? DataType.Double : DataType.Float;
            rule?.Differentiate?.Invoke(new NodeGradient(node, this));
            return null;
        }
        catch (UnsupportedNodeException refusal)
        {
            return refusal.Message;
        }
        catch (Exception error) when (error is ArgumentOutOfRangeException or IndexOutOfRangeException)
        {
            // A rule accesses inputs and axes by position. ONNX Runtime checks some of their counts only when it runs the node.
            return $"{node.OpType} '{node.Name}': its inputs and attributes do not have the same axes";
        }
        finally
        {
            writer.Precision = DataType.Float;
        }
    }
}
