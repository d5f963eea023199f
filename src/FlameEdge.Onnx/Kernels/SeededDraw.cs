using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Graphs.Chance;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Draws random values in the shape of another value.</summary>
/// <remarks>Each node passes the generator's state to the next, so the order of draws does not depend on the runtime's schedule.</remarks>
internal sealed class SeededDraw(nint node)
{
    /// <summary>The number of float32 values whose bits hold the generator's state.</summary>
    public const int StateLength = 8;

    private readonly float[] _settings = OrtApi.Floats(node, "settings"u8);
    private readonly PortableRandom _random = new(0);

    /// <summary>Takes a value of the wanted shape and the generator's state. Gives the values and the next state.</summary>
    public static OwnOperator Operator { get; } = new("Draw", Inputs: 2, Outputs: 2, static node => new SeededDraw(node).Compute);

    /// <summary>Makes the draws of a graph nodes of this operator. Returns the new input for the state, and the state after all.</summary>
    public static (Value First, Value Last) Chain(GraphProto graph, GraphWriter writer, IReadOnlyList<Draw> draws, ValueTypes types)
    {
        var first = writer.Input("generator", DataType.Float, [StateLength]);
        var state = first.Name;
        var named = draws.ToDictionary(static draw => draw.Name, StringComparer.Ordinal);

        // Other names of open sizes were made by one inference, and may mean something else in the next.
        var symbols = graph.Input.SelectMany(static input => input.Type?.TensorType?.Shape?.Dim ?? []).Select(static size => size.DimParam);
        var stated = symbols.ToHashSet(StringComparer.Ordinal);
        foreach (var node in graph.Node.Where(node => named.ContainsKey(node.Output[0])))
        {
            var draw = named[node.Output[0]];
            Operator.Replace(node, Attributes.OfFloats("settings", [(float)draw.Kind, draw.First, draw.Second]));
            node.Input.Add(state);
            state = writer.Fresh("generator");
            node.Output.Add(state);
            if (types.Of(draw.Name) is { } type)
            {
                var sizes = type.Dimensions.Zip(type.Symbols, (size, symbol) =>
                    size >= 0 ? size : (object)(stated.Contains(symbol) ? symbol : "")
                );
                graph.ValueInfo.Add(GraphWriter.ValueInfo(draw.Name, DataType.Float, sizes));
            }
        }

        return (first, writer.Existing(state));
    }

    /// <summary>Writes the state of a generator.</summary>
    public static void Save(PortableRandom random, Span<float> state)
    {
        var words = MemoryMarshal.Cast<float, ulong>(state);
        (words[0], words[1], words[2], words[3]) = random.State;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Compute(KernelCall call)
    {
        var words = MemoryMarshal.Cast<float, ulong>(call.Input(1, StateLength));
        _random.State = (words[0], words[1], words[2], words[3]);
        var kind = (DrawKind)_settings[0];
        var first = _settings[1];
        var second = _settings[2];
        foreach (ref var value in call.Output(0, call.ShapeOf(0)))
        {
            value = kind switch
            {
                DrawKind.Mask => _random.NextDouble() < first ? 0 : second,

                // 24 bits fit into a float32, so no value is rounded up to 1.
                DrawKind.Uniform => first + ((second - first) * ((_random.NextBits() >> 40) / (float)(1 << 24))),
                _ => first + (second * (float)_random.Normal()),
            };
        }

        Save(_random, call.Output(1, StateLength));
    }
}
