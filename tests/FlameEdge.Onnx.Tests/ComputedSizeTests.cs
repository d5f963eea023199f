using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Graphs.Sizes;
using FlameEdge.Onnx.Tests.Exporters;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Tests;

/// <summary>Sizes that a file computes when it runs are settled when it is read.</summary>
public class ComputedSizeTests
{
    private static readonly Dictionary<string, (Func<GraphWriter, Value, Value> Computed, Func<GraphWriter, Value, Value> Plain)> s_pairs =
        new(StringComparer.Ordinal)
        {
            ["axes of a mean"] = ((w, x) => Mean(w, x, w.Integer(1).Reshape(-1)), (w, x) => Mean(w, x, w.Integers(1))),
            ["pads as PyTorch reverses them"] = (
                (w, x) =>
                    w.Op(
                            "Pad",
                            x,
                            Reversed(w, w.Concat(0, w.Integers(1, 0), Filled(w, w.Integers(2), 0)).Reshape(-1, 2))
                                .Transpose(1, 0)
                                .Reshape(-1)
                        )
                        .Slice(1, 0, 3),
                (w, x) => w.Op("Pad", x, w.Integers(0, 1, 0, 0)).Slice(1, 0, 3)
            ),
            ["a token for each row"] = (
                (w, x) => x + ModelBytes.Weight(w, 1, 3).Expand(WithoutMinusOne(w, w.Concat(0, x.Size(0), w.Integers(-1)))),
                (w, x) => x + ModelBytes.Weight(w, 1, 3)
            ),
        };

    public static TheoryData<string> Pairs => [.. s_pairs.Keys];

    [Theory]
    [MemberData(nameof(Pairs))]
    public void Computed_sizes_learn_like_stored_ones(string name)
    {
        var computed = Network(s_pairs[name].Computed);
        var plain = Network(s_pairs[name].Plain);

        Assert.Equal(Learning.Of(plain).Values, Learning.Of(computed).Values, Testing.Models.TestModels.Close(1e-6));
    }

    [Fact]
    public void The_batch_size_is_followed_through_merged_axes_but_not_through_a_slice()
    {
        List<string> names = [];
        var model = Network(
            (_, x) =>
            {
                var merged = x.Reshape(-1, 1);
                var rows = merged.Reshape(-1, 3);
                var sum = x + rows;
                var first = rows.Slice(0, 0, 1);
                names.AddRange(x.Name, rows.Name, sum.Name, merged.Name, first.Name);
                return sum + first;
            }
        );

        var sizes = new ForwardGraph(model, "model").Types.OpenSizes;

        Assert.Equal([true, true, true, false, false], names.Select(name => sizes.AreEqual(names[0], name)));
    }

    [Fact]
    public void Sizes_that_pass_through_floats_are_settled()
    {
        var model = Network(
            (w, x) =>
            {
                var sizes = w.Concat(0, x.Shape().ToFloat().Slice(0, 0, 1), w.Integers(3).ToFloat());
                return x.Reshape(w.Op("Cast", [sizes], Attributes.Of("to", (long)TensorProto.Types.DataType.Int64)));
            }
        );

        Assert.Equal(Learning.Of(Network((_, x) => x)).Values, Learning.Of(model).Values, Testing.Models.TestModels.Close(1e-6));
    }

    [Fact]
    public void A_computed_size_beyond_the_limit_is_refused()
    {
        var model = Network((w, x) => x + w.Zeros(w.Integers(30_000, 30_000) + w.Integers(1)).Total());

        Assert.Contains(
            "values per sample",
            Assert.Throws<ModelMismatchException>(() => Learning.Of(model)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait("group", "all")]
    public void Random_arithmetic_on_sizes_gives_what_the_runtime_computes()
    {
        var generator = new PortableRandom(5);
        var compared = 0;
        for (var turn = 0; turn < 300; turn++)
        {
            var model = ModelBytes.Of([2, 3, 4], (w, x) =>
                Enumerable.Range(0, 4).Aggregate(x.Shape(), (sizes, _) => Step(w, sizes, generator))
            );
            if (Evaluate(model) is { Numbers: { } ours })
            {
                Assert.Equal(Run(model), ours);
                compared++;
            }
        }

        Assert.InRange(compared, 150, 300);
    }

    private static SizeTable? Evaluate(ModelProto model)
    {
        try
        {
            var graph = new ForwardGraph(model.Clone(), "sizes");
            return new SizeArithmetic(graph, new ValueTypes(graph)).Computed(model.Graph.Output[0].Name);
        }
        catch (ModelMismatchException)
        {
            return null;
        }
    }

    private static long[] Run(ModelProto model)
    {
        using var session = Training.Sessions.Open(model.ToByteArray(), "sizes", GraphOptimizationLevel.ORT_DISABLE_ALL);
        using var options = new RunOptions();
        using var x = OrtValue.CreateTensorValueFromMemory(new float[24], [2, 3, 4]);
        using var results = session.Run(options, ["x"], [x], session.OutputNames);
        return results[0].GetTensorDataAsSpan<long>().ToArray();
    }

    private static Value Step(GraphWriter w, Value sizes, PortableRandom generator)
    {
        return generator.Below(8) switch
        {
            0 => w.Op("Slice", sizes, Any(), Any(), w.Integers(0), w.Integers(generator.Below(2) == 0 ? -1 : 2)),
            1 => w.Concat(0, sizes, Any(), sizes),
            2 => w.Op("Gather", sizes, w.Integers(-1, 0)),
            3 => w.Concat(0, sizes, sizes + Any()).Reshape(2, -1).Transpose(1, 0).Reshape(-1),
            4 => w.Op("Where", w.Op("Less", sizes, Any()), Any(), -sizes),
            5 => w.Op("Abs", sizes * Any()) - Any(),
            6 => sizes / w.Integers(2),
            _ => w.Op("Squeeze", sizes.Unsqueeze(-1, 0), w.Integers(0, -1)),
        };

        Value Any() => w.Integers(generator.Below(11) - 5);
    }

    private static ModelProto Network(Func<GraphWriter, Value, Value> build) =>
        ModelBytes.Of(["N", 4], (w, x) => build(w, x.MatMul(ModelBytes.Weight(w, 4, 3))), opset: 18);

    private static Value Mean(GraphWriter w, Value x, Value axes) => x * w.Op("ReduceMean", x, axes);

    private static Value Filled(GraphWriter w, Value shape, long value) =>
        w.Op("ConstantOfShape", [shape], Attributes.Of("value", Tensors.Of("", [1], [value])));

    private static Value Reversed(GraphWriter w, Value rows) =>
        w.Op("Slice", rows, w.Integers(-1), w.Integers(long.MinValue + 1), w.Integers(0), w.Integers(-1));

    private static Value WithoutMinusOne(GraphWriter w, Value sizes)
    {
        var ones = Filled(w, sizes.Shape(), 1);
        return w.Op("Equal", sizes, ones * w.Integer(-1)).Choose(ones, sizes);
    }
}
