using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using Google.Protobuf;
using static TorchSharp.torch;

namespace FlameEdge.Benchmarks.Engines;

/// <summary>Three networks that users bring, for images of 32 × 32: as an ONNX file in training mode, and as a Torch module.</summary>
internal static class UsualNetworks
{
    private static readonly Dictionary<string, Layer> s_all = new(StringComparer.Ordinal)
    {
        ["resnet-8"] = Chain(Unit(1, 16), Relu, Block(16, 16, 1), Block(16, 32, 2), Block(32, 64, 2), Head(64)),
        ["mobile"] = Chain(
            Unit(1, 16),
            Relu,
            Separable(16, 32, 1),
            Separable(32, 64, 2),
            Separable(64, 64, 1),
            Separable(64, 128, 2),
            Head(128)
        ),
        ["cnn-1d"] = Chain(Flatten, Line(1, 16, 33, 4), Line(16, 32, 3, 1), Line(32, 64, 3, 1), Head(64)),
    };

    private static Layer Relu => new(static x => x.Graph.Op("Relu", x), static () => nn.ReLU());

    private static Layer Flatten => new(static x => x.Reshape(0, 0, -1), static () => nn.Flatten(2));

    public static bool Has(string name) => s_all.ContainsKey(name);

    public static nn.Module<Tensor, Tensor> ModuleOf(string name) => s_all[name].Torch();

    public static byte[] FileOf(string name)
    {
        var graph = new GraphProto { Name = name };
        var x = new GraphWriter(graph).Input("x", TensorProto.Types.DataType.Float, ["N", 1, 32, 32]);
        graph.Output.Add(new ValueInfoProto { Name = s_all[name].Onnx(x).Name });
        return new ModelProto
        {
            IrVersion = 8,
            Graph = graph,
            OpsetImport = { new OperatorSetIdProto { Version = 17 } },
        }.ToByteArray();
    }

    private static Layer Chain(params Layer[] layers) =>
        new(
            x => layers.Aggregate(x, static (value, layer) => layer.Onnx(value)),
            () => nn.Sequential(layers.Select(static layer => layer.Torch()))
        );

    private static Layer Unit(long inputs, long outputs, long stride = 1, long size = 3, long groups = 1) =>
        new(
            x => Normalized(Conv(x, [outputs, inputs / groups, size, size], stride, groups), outputs),
            () => nn.Sequential(nn.Conv2d(inputs, outputs, size, stride, size / 2, groups: groups, bias: false), nn.BatchNorm2d(outputs))
        );

    private static Layer Separable(long inputs, long outputs, long stride) =>
        Chain(Unit(inputs, inputs, stride, groups: inputs), Relu, Unit(inputs, outputs, size: 1), Relu);

    private static Layer Block(long inputs, long outputs, long stride)
    {
        var main = Chain(Unit(inputs, outputs, stride), Relu, Unit(outputs, outputs));
        var side = inputs == outputs ? new(static x => x, static () => nn.Identity()) : Unit(inputs, outputs, stride, size: 1);
        return Chain(new(x => main.Onnx(x) + side.Onnx(x), () => new Residual(main.Torch(), side.Torch())), Relu);
    }

    private static Layer Line(long inputs, long outputs, long size, long stride) =>
        new(
            x =>
                x.Graph.Op(
                    "MaxPool",
                    [Relu.Onnx(Normalized(Conv(x, [outputs, inputs, size], stride, 1), outputs))],
                    Attributes.Of("kernel_shape", [2L]),
                    Attributes.Of("strides", [2L])
                ),
            () =>
                nn.Sequential(
                    nn.Conv1d(inputs, outputs, size, stride, size / 2, bias: false),
                    nn.BatchNorm1d(outputs),
                    nn.ReLU(),
                    nn.MaxPool1d(2)
                )
        );

    private static Layer Head(long width) =>
        new(
            x => x.Graph.Op("Gemm", x.Graph.Op("Flatten", x.Graph.Op("GlobalAveragePool", x)), Weights(x, [width, 10]), Filled(x, 0, 10)),
            () => nn.Sequential(nn.Flatten(2), nn.AdaptiveAvgPool1d(1), nn.Flatten(), nn.Linear(width, 10))
        );

    private static Value Conv(Value x, long[] shape, long stride, long groups) =>
        x.Graph.Op(
            "Conv",
            [x, Weights(x, shape)],
            Attributes.Of("group", groups),
            Attributes.Of("strides", Enumerable.Repeat(stride, shape.Length - 2)),
            Attributes.Of("pads", Enumerable.Repeat(shape[2] / 2, 2 * (shape.Length - 2)))
        );

    private static Value Normalized(Value x, long channels) =>
        x.Graph.Op(
            "BatchNormalization",
            3,
            [x, Filled(x, 1, channels), Filled(x, 0, channels), Filled(x, 0, channels), Filled(x, 1, channels)],
            Attributes.Of("training_mode", 1)
        )[0];

    private static Value Filled(Value beside, float value, long count) =>
        beside.Graph.Tensor([count], [.. Enumerable.Repeat(value, (int)count)]);

    private static Value Weights(Value beside, long[] shape)
    {
        var count = (int)shape.Aggregate(static (product, size) => product * size);
        var generator = new PortableRandom((ulong)count);
        return beside.Graph.Tensor(shape, [.. Enumerable.Range(0, count).Select(_ => (float)generator.Uniform(-0.1, 0.1))]);
    }

    private sealed record Layer(Func<Value, Value> Onnx, Func<nn.Module<Tensor, Tensor>> Torch);

    private sealed class Residual : nn.Module<Tensor, Tensor>
    {
        private readonly nn.Module<Tensor, Tensor> _main;
        private readonly nn.Module<Tensor, Tensor> _side;

        public Residual(nn.Module<Tensor, Tensor> main, nn.Module<Tensor, Tensor> side)
            : base(nameof(Residual))
        {
            _main = main;
            _side = side;
            RegisterComponents();
        }

        public override Tensor forward(Tensor input) => _main.call(input) + _side.call(input);
    }
}
