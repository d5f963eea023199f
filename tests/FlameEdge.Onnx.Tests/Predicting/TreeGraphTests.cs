using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Live.Numbers;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Inspection;
using FlameEdge.Onnx.Kernels;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Training;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Testing;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>Boosted trees in ONNX Runtime, against trees made by hand and against the trainer.</summary>
public sealed class TreeGraphTests
{
    // Two finished trees and an unfinished one. Limit 70 is 0.167 and limit 40 is -0.576. No row reaches a leaf of 99.
    private static readonly TreeShape s_byHand = new(3, 2, 2, 2);

    private static readonly float[] s_handMade =
    [
        0,
        70,
        1,
        40,
        0,
        128, /**/
        0,
        128,
        1,
        126,
        1,
        3, /**/
        1,
        5,
        1,
        6,
        0,
        0,
        1,
        -1,
        2,
        -2,
        3,
        -3,
        99,
        99, /**/
        0.25f,
        0,
        0.5f,
        0,
        99,
        99,
        99,
        99, /**/
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        .. new float[32],
        4,
    ];

    private static readonly DataDescription s_presses = new()
    {
        Classes = ["healthy", "worn"],
        Standardize = "pooled",
        Features =
        [
            new()
            {
                Column = "temperature",
                Mean = [60],
                Deviation = [5],
            },
            new()
            {
                Column = "pressure",
                Mean = [1000],
                Deviation = [40],
            },
        ],
    };

    public static TheoryData<float, float, float, float> Rows =>
        new()
        {
            { 0, -1, 1.25f, -1 },
            { 0, 0, 2.25f, -2 },
            { 1, -1, 3.25f, -3 },
            { TreeBins.Limits[70], TreeBins.Limits[40], 1.25f, -1 },
            { TreeBins.Limits[70], MathF.BitIncrement(TreeBins.Limits[40]), 2.25f, -2 },
            { MathF.BitIncrement(TreeBins.Limits[70]), TreeBins.Limits[126], 3.25f, -3 },
            { float.NaN, float.NaN, 2.25f, -2 },
            { float.PositiveInfinity, float.PositiveInfinity, 3.5f, -3 },
            { float.NegativeInfinity, float.NegativeInfinity, 1.25f, -1 },
        };

    [Theory]
    [MemberData(nameof(Rows))]
    public void Trees_made_by_hand_give_the_same_outputs_everywhere(float x, float y, float first, float second)
    {
        Assert.Equal([first, second], Logits(Forward(s_byHand, s_handMade), [x, y], 1, 2));
        Assert.Equal([first, second], OwnLogits(Forward(s_byHand, s_handMade), [x, y], 1, 2));
        Assert.Equal([first, second], TrainersOutputs(s_byHand, s_handMade, [x, y]));
    }

    [Theory]
    [InlineData(1, 8)]
    [InlineData(2, 5)]
    [InlineData(7, 3)]
    public void Grown_trees_give_the_trainers_outputs_on_every_limit(int outputs, int depth)
    {
        var shape = new TreeShape(20, depth, 4, outputs);
        var random = new PortableRandom(1);
        var model = new float[shape.Model.Length];
        var mean = new float[shape.Sums.Length];
        var grower = new TreeGrower(shape, 0.2, 1);
        for (var round = 0; round < shape.Rounds - 2; round++)
        {
            mean = [.. mean.Select(_ => (float)random.Uniform(-0.01, 0.012))];
            grower.Step(new RoundChange(mean) { Rows = 300 }, model);
        }

        float[] limits = [.. TreeBins.Limits];
        float[] values = [.. limits, .. limits.Select(MathF.BitIncrement), float.NaN, float.PositiveInfinity, float.NegativeInfinity];
        float[] rows = [.. Enumerable.Range(0, 4 * 2000).Select(_ => values[random.Below(values.Length)])];

        var logits = Logits(Forward(shape, model, [2, 2]), rows, 2000, 2, 2);

        Assert.Equal(TrainersOutputs(shape, model, rows), logits, TestModels.Close(1e-5));
        Assert.InRange(logits.Distinct().Count(), 500, int.MaxValue);
        foreach (var count in new[] { 1, 3, 63, 2000 })
        {
            Assert.Equal(logits[..(count * outputs)], OwnLogits(Forward(shape, model, [2, 2]), rows[..(4 * count)], count, 2, 2));
        }
    }

    [Fact]
    public void The_file_has_only_nodes_that_rows_can_reach() =>
        Assert.Equal(5 + 3, ModelProto.Parser.ParseFrom(Forward(s_byHand, s_handMade)).Graph.Node.Single().Ints("nodes_nodeids")!.Length);

    [Fact]
    public void A_model_without_trees_gives_zeros()
    {
        Assert.Equal([0, 0], Logits(Forward(s_byHand, null), [1, 2], 1, 2));
        Assert.Equal([0, 0], OwnLogits(Forward(s_byHand, null), [1, 2], 1, 2));
    }

    [Fact]
    public void A_predictor_runs_its_trees_with_our_own_operator() =>
        Assert.Contains(TreeGraph.WithOwnOperator(PredictorOf(s_presses))!.Graph.Node, TreeSums.Operator.Is);

    [Fact]
    public void A_damaged_model_gives_no_file()
    {
        float[] damaged = [.. s_handMade];
        damaged[1] = 500;

        Assert.Throws<PayloadException>(() => Forward(s_byHand, damaged));
    }

    [Fact]
    public void A_predictor_takes_measured_values_and_texts()
    {
        var description = s_presses with
        {
            Features =
            [
                s_presses.Features[0],
                new()
                {
                    Column = "oil",
                    Kind = "category",
                    Values = ["old"],
                },
            ],
        };
        using var predictor = Predictor.Open(PredictorOf(description), "predictor.onnx");

        predictor.Predict(
            new(
                2,
                [60.5f, 61],
                [
                    ["old", "new"],
                ]
            ),
            out var probabilities
        );

        Assert.Equal([Chance(4.25), Chance(-4.25), Chance(6.25), Chance(-6.25)], probabilities, TestModels.Close(1e-6));

        static float Chance(double lead) => (float)(1 / (1 + Math.Exp(-lead)));
    }

    [Fact]
    public void Monitors_get_classes_and_numbers_from_trees()
    {
        var numbers = s_presses with
        {
            Classes = [],
            Labels = LabelKind.Measured,
            Measured =
            [
                new()
                {
                    Column = "power",
                    Mean = 10,
                    Deviation = 2,
                },
                new()
                {
                    Column = "flow",
                    Mean = 0,
                    Deviation = 1,
                },
            ],
        };
        using var classifier = LiveClassifier.OpenerWith([])(PredictorOf(s_presses), "predictor.onnx", ["pressure", "temperature"], []);
        using var model = LiveClassifier.OpenerWith([])(PredictorOf(numbers), "predictor.onnx", ["pressure", "temperature"], []);

        Assert.Equal(1 / (1 + Math.Exp(-2.25)), classifier.Classify([960, 60])!.Value.Confidence, 1e-6);
        Assert.Equal(
            [12.5f, -1, 14.5f, -2],
            ((INumberModel)model).Predict([
                [960, 60],
                [float.NaN, 60],
            ])
        );
    }

    [Fact]
    public void Whatever_number_of_the_trees_is_changed_a_predictor_is_refused_or_runs()
    {
        var intact = ModelProto.Parser.ParseFrom(PredictorOf(s_presses));
        var places = TreesOf(intact).Attribute.SelectMany(list => Enumerable.Range(-1, list.Ints.Count + 1).Select(at => (list.Name, at)));
        foreach (var ((name, at), value) in places.SelectMany(place => new[] { -1, 0, 2, 1L << 31 }.Select(value => (place, value))))
        {
            var damaged = intact.Clone();
            Change(TreesOf(damaged).Find(name)!, at, value);

            var error = Record.Exception(() =>
            {
                using var predictor = Predictor.Open(damaged.ToByteArray(), "predictor.onnx");
                predictor.Predict(new(4, [60, 900, 60, 1000, 70, 1000, 60, 2000], []));
            });

            Assert.True(error is null or ModelMismatchException, $"{name}[{at}] = {value}: {error}");
        }

        static NodeProto TreesOf(ModelProto model) => model.Graph.Node.Single(node => node.OpType == TreeChecks.Operator);

        // Place -1 is the attribute's single number, or the length of its list.
        static void Change(AttributeProto attribute, int at, long value)
        {
            if (at >= 0)
            {
                attribute.Ints[at] = value;
            }
            else if (attribute.HasI)
            {
                attribute.I = value;
            }
            else
            {
                attribute.Ints.Add(value);
            }
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_file_of_trees_is_shown_but_cannot_be_trained(bool isPredictor)
    {
        const string Reason = "holds boosted trees";
        var folder = Directory.CreateTempSubdirectory("flame-edge-trees-");
        try
        {
            var path = Path.Combine(folder.FullName, "model.onnx");
            File.WriteAllBytes(path, isPredictor ? PredictorOf(s_presses) : Forward(s_byHand, s_handMade));

            var report = ModelInspection.Of(path);

            Assert.Equal("2", report.Nodes.Single(node => node.Operator == TreeChecks.Operator).Shape![^1]);
            Assert.Contains(Reason, report.Obstacle, StringComparison.Ordinal);
            AssertRefused(() => Inspection.GradientCheck.Of(path, new Dictionary<string, IReadOnlyList<long>>()));
            AssertRefused(() => new OnnxEngine().Open(new() { Kind = "onnx", Path = path }, [2], 2, new()));
            Assert.Contains(ModelProto.Parser.ParseFrom(PlainModel.Of(path)).Graph.Node, node => node.OpType == TreeChecks.Operator);
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        static void AssertRefused(Func<object> open) =>
            Assert.Contains(Reason, Assert.Throws<ModelMismatchException>(open).Message, StringComparison.Ordinal);
    }

    private static byte[] PredictorOf(DataDescription description) =>
        PredictorModel.Of(Forward(s_byHand, s_handMade), description, LossKind.CrossEntropy, LearnedModel.Origin);

    private static byte[] Forward(TreeShape shape, float[]? model, int[]? sampleShape = null)
    {
        var spec = new ModelSpec
        {
            Kind = "trees",
            Trees = shape.Trees,
            Depth = shape.Depth,
        };
        var parameters = new ArrayBufferWriter<byte>();
        UpdateCodec.Plain.Encode(shape.Model, model ?? new float[shape.Model.Length], parameters);
        var learned = model is null ? default(ReadOnlyMemory<byte>?) : parameters.WrittenMemory;
        return ForwardModel.Of(TestJobs.Flat(1, new(), new()).Job, spec, sampleShape ?? [shape.Features], shape.Outputs, learned);
    }

    private static float[] Logits(byte[] model, float[] rows, params long[] shape)
    {
        // With several threads, the runtime adds the trees in another order.
        using var session = Sessions.OpenPredictor(model, "trees", takesPixels: false);
        return Logits(session, rows, shape);
    }

    private static float[] OwnLogits(byte[] file, float[] rows, params long[] shape)
    {
        var model = ModelProto.Parser.ParseFrom(file);
        Assert.True(TreeSums.TryReplace(model.Graph));
        using var session = Sessions.OpenBuilt(model, "trees");
        return Logits(session, rows, shape);
    }

    private static float[] Logits(InferenceSession session, float[] rows, long[] shape)
    {
        using var options = new RunOptions();
        using var input = OrtValue.CreateTensorValueFromMemory(rows, shape);
        using var outputs = session.Run(options, ["input"], [input], ["logits"]);
        return outputs[0].GetTensorDataAsSpan<float>().ToArray();
    }

    // What the trainer scores and sums.
    private static float[] TrainersOutputs(TreeShape shape, float[] model, float[] rows)
    {
        var data = new Dataset("rows", [shape.Features], shape.Outputs, rows, new int[rows.Length / shape.Features]);
        var outputs = new List<float>();
        for (var first = 0; first < data.Count; first += RowBlock.MaxRows)
        {
            var block = new RowBlock(data, first, shape.Outputs);
            block.AddNewTrees(new(shape, model));
            for (var i = 0; i < block.Count * shape.Outputs; i++)
            {
                outputs.Add((float)block.Outputs(i % shape.Outputs)[i / shape.Outputs]);
            }
        }

        return [.. outputs];
    }
}
