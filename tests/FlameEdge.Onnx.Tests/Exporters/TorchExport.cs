using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>
/// Writes graphs as torch.onnx.export does today: nodes name their module, tensors their kind, and equal tensors are stored once.
/// </summary>
internal sealed class TorchExport
{
    private readonly GraphProto _graph = new() { Name = "main_graph" };
    private readonly Dictionary<string, string> _stored = new(StringComparer.Ordinal);
    private readonly bool _isMerging;

    public TorchExport(bool isMerging, params object[] input)
    {
        _isMerging = isMerging;
        Writer = new GraphWriter(_graph);
        X = Writer.Input("x", DataType.Float, input);
    }

    public GraphWriter Writer { get; }

    public Value X { get; }

    /// <summary>A tensor of a module; null as <paramref name="kind"/> is one that the exporter computed beforehand.</summary>
    public Value Tensor(string name, long[] shape, float[] values, string? kind = "PARAMETER")
    {
        var key = $"{string.Join(' ', shape)}: {string.Join(' ', values)}";
        if (_isMerging && _stored.TryGetValue(key, out var equal))
        {
            return Writer.Existing(equal);
        }

        _stored.TryAdd(key, name);
        if (kind is not null)
        {
            var value = GraphWriter.ValueInfo(name, DataType.Float, shape.Cast<object>());
            value.MetadataProps.Add(new StringStringEntryProto { Key = "pkg.torch.export.graph_signature.InputSpec.kind", Value = kind });
            _graph.ValueInfo.Add(value);
        }

        return Writer.Add(Tensors.Of(Writer.Fresh(name), shape, values));
    }

    public Value Parameter(string name, params long[] shape) => Tensor(name, shape, ModelBytes.Values(shape));

    public Value Uniform(string name, float value, params long[] shape) =>
        Tensor(name, shape, [.. Enumerable.Repeat(value, (int)shape.Aggregate((product, size) => product * size))]);

    /// <summary>A node of <paramref name="module"/>, in which dots part the modules around it.</summary>
    public Value Op(string module, string type, ReadOnlySpan<Value> inputs, params ReadOnlySpan<AttributeProto> attributes)
    {
        var value = Writer.Op(type, inputs, attributes);
        var names = module.Split('.').Index().Select(part => $"'{string.Join('.', module.Split('.').Take(part.Index + 1))}'");
        _graph
            .Node[^1]
            .MetadataProps.Add(
                new StringStringEntryProto { Key = "pkg.torch.onnx.name_scopes", Value = $"['', {string.Join(", ", names)}, '{type}']" }
            );
        return value;
    }

    public Value Linear(string module, Value x, Value weight, Value bias) =>
        Op(module, "Gemm", [x, weight, bias], Attributes.Of("transB", 1));

    public ModelProto Finish(Value output)
    {
        _graph.Output.Add(new ValueInfoProto { Name = output.Name });
        var model = new ModelProto
        {
            IrVersion = 10,
            ProducerName = "pytorch",
            ProducerVersion = "2.9.0",
            Graph = _graph,
        };
        model.OpsetImport.Add(new OperatorSetIdProto { Version = 18 });
        return model;
    }
}
