using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Declared;

/// <summary>The input of a model that takes whole numbers, such as event codes or tokens.</summary>
/// <param name="Model">The model's name in errors.</param>
/// <param name="Codes">The number of rows in the table that the input looks up; null if it looks up none.</param>
internal sealed record WholeNumbers(string Model, long? Codes)
{
    // Rows are float32, which holds every whole number up to this one.
    private const long Largest = 1 << 24;

    /// <summary>True for the types of input that a Cast can feed.</summary>
    public static bool Takes(ValueInfoProto input) => (DataType)(input.Type?.TensorType?.ElemType ?? 0) is DataType.Int64 or DataType.Int32;

    /// <summary>Makes the only input of <paramref name="forward"/> float32, and puts a Cast behind it.</summary>
    public static WholeNumbers AddCast(ForwardGraph forward)
    {
        var graph = forward.Graph;
        var input = graph.Input[0];
        var tables = graph
            .Node.Where(node => node is { OpType: "Gather", Input: [_, var index] } && index == input.Name && node.Int("axis", 0) == 0)
            .Select(node => forward.ConstantOf(node.Input[0])?.Dims.FirstOrDefault());
        var numbers = new WholeNumbers(forward.Name, tables.Min());
        InputNode.Insert(graph, "Cast", "whole", Attributes.Of("to", input.Type.TensorType.ElemType));
        input.Type.TensorType.ElemType = (int)DataType.Float;
        return numbers;
    }

    /// <summary>Rejects rows that the Cast would change, or that name no row of the table.</summary>
    /// <exception cref="DatasetException">A value does not fit.</exception>
    public void Require(Dataset data)
    {
        var (least, most) = Codes is { } count ? (0, count - 1) : (-Largest, Largest);
        foreach (var value in data.Features.Span)
        {
            if (!float.IsInteger(value) || value < least || value > most)
            {
                throw new DatasetException(
                    FormattableString.Invariant($"{Model} takes whole numbers from {least} to {most}, but '{data.Name}' has {value}; ")
                        + "remove standardize and scale from the dataset, or correct its rows"
                );
            }
        }
    }
}
