using FlameEdge.Diagnostics;
using FlameEdge.Models.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Parameters;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Declared;

/// <summary>Builds the forward graph of a model that a job declares.</summary>
internal sealed class LayerGraph
{
    private const string InputName = "input";
    private const string LogitsName = "logits";

    // A protobuf message must be smaller than 2 GiB, including the nodes.
    private const int MaxValues = 530_000_000;

    private readonly DeclaredModel _model;
    private readonly ParameterSet _start;
    private readonly GraphProto _graph = new() { Name = "flame-edge" };
    private readonly GraphWriter _writer;

    private LayerGraph(DeclaredModel model)
    {
        _model = model;
        _start = model.Start();
        _writer = new GraphWriter(_graph);
    }

    /// <summary>Builds the graph of <paramref name="model"/>.</summary>
    /// <exception cref="ModelMismatchException">The model is too large for an ONNX file.</exception>
    public static ClassifierModel Of(DeclaredModel model) =>
        model.Tensors.Length <= MaxValues
            ? new LayerGraph(model).Build()
            : throw new ModelMismatchException(
                $"the model has {model.Tensors.Length} parameters, and an ONNX file holds at most {MaxValues}; make it smaller"
            );

    private ClassifierModel Build()
    {
        var value = _writer.Input(InputName, DataType.Float, ["N", .. _model.SampleShape.Cast<object>()]);
        foreach (var layer in _model.Layers)
        {
            value = Append(layer, value);
        }

        _graph.Node[^1].Output[0] = LogitsName;
        _graph.Output.Add(GraphWriter.ValueInfo(LogitsName, DataType.Float, ["N", .. _model.Layers[^1].Shape.Cast<object>()]));
        var model = new ModelProto
        {
            IrVersion = 8,
            ProducerName = "FlameEdge",
            Graph = _graph,
        };
        model.OpsetImport.Add(new OperatorSetIdProto { Version = 17 });
        var trainables = _model.Layout.Entries.Select(entry => entry.Name).ToList();
        return new ClassifierModel(
            new ForwardGraph(model, _model.Kind),
            InputName,
            _model.SampleShape,
            LogitsName,
            trainables,
            (seed, _, parameters) => _model.Initialize(seed, parameters)
        );
    }

    private Value Append(Layer layer, Value value) =>
        layer switch
        {
            FlattenLayer => _writer.Op("Flatten", [value], Attributes.Of("axis", 1)),
            LinearLayer linear => _writer.Op("Gemm", [value, .. Tensors(linear.Name)], Attributes.Of("transB", 1)),
            ConvolutionLayer convolution => _writer.Op(
                "Conv",
                [value, .. Tensors(convolution.Name)],
                Attributes.Of("kernel_shape", PerAxis(layer, convolution.Window)),
                Attributes.Of("pads", [.. PerAxis(layer, convolution.Padding), .. PerAxis(layer, convolution.Padding)])
            ),
            MaxPoolLayer => _writer.Op(
                "MaxPool",
                [value],
                Attributes.Of("kernel_shape", PerAxis(layer, 2)),
                Attributes.Of("strides", PerAxis(layer, 2))
            ),
            ActivationLayer activation => _writer.Op(OperatorOf(activation.Function), value),
            _ => throw new ModelMismatchException($"the onnx runtime has no layer {layer.GetType().Name}"),
        };

    private static long[] PerAxis(Layer layer, long size) => [.. layer.Shape.Skip(1).Select(_ => size)];

    private static string OperatorOf(string function) =>
        function switch
        {
            "relu" => "Relu",
            "tanh" => "Tanh",
            _ => "Sigmoid",
        };

    private Value[] Tensors(string layer) => [Tensor($"{layer}.weight"), Tensor($"{layer}.bias")];

    private Value Tensor(string name)
    {
        var entry = _model.Tensors.Entries.First(entry => entry.Name == name);
        _graph.Initializer.Add(Graphs.Tensors.Of(_writer.Fresh(name), entry.Shape.Select(size => (long)size), _start[entry]));
        return _writer.Existing(name);
    }
}
