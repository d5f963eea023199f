using FlameEdge.Models;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Microsoft.ML.OnnxRuntime;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.Tests.Exporters;

/// <summary>Classifiers of Keras and scikit-learn end in probabilities and labels; they learn by the logits before those.</summary>
public class ClassifierHeadTests
{
    private static readonly Dataset s_two = TestModels.Clusters(50, 2, seed: 3, shape: 4);

    [Fact]
    public void A_keras_network_learns_as_if_it_had_no_softmax() =>
        Assert.Equal(Learning.Of(Keras(classes: 3, end: "")).Values, Learning.Of(Keras(classes: 3, end: "Softmax")).Values);

    [Fact]
    public void The_scale_of_a_keras_normalization_is_no_weight() =>
        Assert.Equal(
            [
                "seq/dense/MatMul/ReadVariableOp:0",
                "seq/dense/BiasAdd/ReadVariableOp:0",
                "seq/out/MatMul/ReadVariableOp:0",
                "seq/out/BiasAdd/ReadVariableOp:0",
            ],
            Learning.Of(Keras(classes: 3, end: "Softmax")).Names
        );

    [Fact]
    public void A_grey_image_whose_channel_comes_last_takes_samples_with_the_channel_first()
    {
        // As tf2onnx writes a convolution of Keras: the image is turned for Conv, and what follows is turned back.
        var model = ModelBytes.Of(["unk__6", 6, 6, 1], (writer, x) =>
        {
            var convolved = writer.Op(
                "Relu",
                writer.Op("Conv", x.Transpose(0, 3, 1, 2), ModelBytes.Weight(writer, 2, 1, 3, 3), ModelBytes.Weight(writer, 2))
            );
            return writer.Op(
                "Softmax",
                writer.Op(
                    "Gemm",
                    convolved.Transpose(0, 2, 3, 1).Reshape(-1, 32),
                    ModelBytes.Weight(writer, 32, 3),
                    ModelBytes.Weight(writer, 3)
                )
            );
        });

        Assert.Equal(4, Learning.Of(model, TestModels.Clusters(40, 3, seed: 3, shape: [1, 6, 6])).Names.Length);
    }

    [Fact]
    public void A_network_of_scikit_learn_learns_without_its_labels()
    {
        var (names, _) = Learning.Of(ScikitLearn(classes: 3, isZipped: true));

        Assert.Equal(["coefficient", "intercepts", "coefficient1", "intercepts1"], names);
    }

    [Fact]
    public void Labels_beside_the_logits_are_left_out()
    {
        var model = Keras(classes: 3, end: "");
        var logits = model.Graph.Output[0].Name;
        model.Graph.Node.Add(
            new NodeProto
            {
                OpType = "ArgMax",
                Name = "ArgMax",
                Input = { logits },
                Output = { "labels" },
                Attribute = { Attributes.Of("axis", 1L) },
            }
        );
        model.Graph.Output.Add(GraphWriter.ValueInfo("labels", DataType.Int64, ["unk__6", 1]));

        Assert.Equal(Learning.Of(Keras(classes: 3, end: "")).Values, Learning.Of(model).Values);
    }

    [Theory]
    [InlineData("keras")]
    [InlineData("scikit-learn")]
    [InlineData("one logit")]
    public void Two_classes_that_share_one_logit_get_one_each_and_keep_their_probabilities(string exporter)
    {
        var model = exporter switch
        {
            "keras" => Keras(classes: 1, end: "Sigmoid"),
            "one logit" => Keras(classes: 1, end: ""),
            _ => ScikitLearn(classes: 2, isZipped: false),
        };
        ModelBytes.WithFile(model, path =>
        {
            float[] before = [.. Run(path, exporter == "scikit-learn" ? "probabilities" : model.Graph.Output[0].Name)];
            using var trainer = Trainers.Open(new ModelSpec { Kind = "onnx", Path = path }, s_two, new TrainingSpec { Epochs = 20 });
            trainer.Initialize(1);
            trainer.Export(path);

            var logits = Run(path, null);
            for (var row = 0; row < s_two.Count; row++)
            {
                var second = 1 / (1 + MathF.Exp(logits[2 * row] - logits[(2 * row) + 1]));
                var expected = exporter switch
                {
                    "keras" => before[row],
                    "one logit" => 1 / (1 + MathF.Exp(-before[row])),
                    _ => before[(2 * row) + 1],
                };
                Assert.Equal(expected, second, 1e-6f);
            }

            var start = trainer.Evaluate(s_two, TestContext.Current.CancellationToken);
            trainer.Train(s_two, 1, TestContext.Current.CancellationToken);
            Assert.True(trainer.Evaluate(s_two, TestContext.Current.CancellationToken).Loss < start.Loss / 2);
        });
    }

    // tf2onnx: a Normalization layer, two dense layers, the names of TensorFlow.
    private static ModelProto Keras(int classes, string end) =>
        ModelBytes.Of(
            ["unk__6", 4],
            (writer, x) =>
            {
                var value = writer.Op(
                    "Mul",
                    x - Stored("seq/normalization/Sub/y:0", 1, 4),
                    Stored("ConstantFolding/seq/normalization/truediv_recip:0", 1, 4)
                );
                value = writer.Op("Relu", Dense(value, "seq/dense", 4, 5));
                value = Dense(value, "seq/out", 5, classes);
                return end.Length > 0 ? writer.Op(end, value) : value;

                Value Dense(Value input, string layer, int width, int units) =>
                    writer.Op("MatMul", input, Stored($"{layer}/MatMul/ReadVariableOp:0", width, units))
                    + Stored($"{layer}/BiasAdd/ReadVariableOp:0", units);

                Value Stored(string name, params long[] shape) =>
                    writer.Add(Tensors.Of(writer.Fresh(name), shape, ModelBytes.Values(shape)));
            },
            opset: 15
        );

    // skl2onnx: MLPClassifier gives labels and probabilities, by default as a list of tables.
    private static ModelProto ScikitLearn(int classes, bool isZipped)
    {
        var graph = new GraphProto { Name = "mlp" };
        var writer = new GraphWriter(graph);
        var value = writer.Op("Cast", [writer.Input("X", DataType.Float, ["", 4])], Attributes.Of("to", (long)DataType.Float));
        var units = classes == 2 ? 1 : classes;
        value = writer.Op("Relu", writer.Op("MatMul", value, Stored("coefficient", 4, 5)) + Stored("intercepts", 1, 5));
        value = writer.Op("MatMul", value, Stored("coefficient1", 5, units)) + Stored("intercepts1", 1, units);
        value = classes == 2 ? Both(writer.Op("Sigmoid", value)) : writer.Op("Identity", writer.Op("Softmax", value));
        graph.Node[^1].Output[0] = "probabilities";

        var labels = new TensorProto
        {
            Name = "classes",
            DataType = (int)DataType.String,
            Dims = { classes },
        };
        labels.StringData.AddRange(
            Enumerable.Range(0, classes).Select(number => Google.Protobuf.ByteString.CopyFromUtf8($"state {number}"))
        );
        graph.Initializer.Add(labels);
        graph.Node.Add(
            new NodeProto
            {
                OpType = "ArgMax",
                Name = "ArgMax",
                Input = { "probabilities" },
                Output = { "argmax_output" },
                Attribute = { Attributes.Of("axis", 1L) },
            }
        );
        graph.Node.Add(
            new NodeProto
            {
                OpType = "ArrayFeatureExtractor",
                Domain = "ai.onnx.ml",
                Name = "Extractor",
                Input = { "classes", "argmax_output" },
                Output = { "extracted" },
            }
        );
        graph.Node.Add(
            new NodeProto
            {
                OpType = "Reshape",
                Name = "Labels",
                Input = { "extracted", writer.Integers(-1).Name },
                Output = { "output_label" },
            }
        );
        graph.Output.Add(GraphWriter.ValueInfo("output_label", DataType.String, [""]));
        if (isZipped)
        {
            var zip = new NodeProto
            {
                OpType = "ZipMap",
                Domain = "ai.onnx.ml",
                Name = "ZipMap",
                Input = { "probabilities" },
                Output = { "output_probability" },
            };
            zip.Attribute.Add(Attributes.Of("classlabels_strings", Enumerable.Range(0, classes).Select(number => $"state {number}")));
            graph.Node.Add(zip);
            graph.Output.Add(new ValueInfoProto { Name = "output_probability" });
        }
        else
        {
            graph.Output.Add(GraphWriter.ValueInfo("probabilities", DataType.Float, ["", classes]));
        }

        var model = new ModelProto
        {
            IrVersion = 8,
            ProducerName = "skl2onnx",
            Graph = graph,
        };
        model.OpsetImport.Add([new OperatorSetIdProto { Version = 15 }, new OperatorSetIdProto { Domain = "ai.onnx.ml", Version = 1 }]);
        return model;

        Value Both(Value p) => writer.Op("Concat", [writer.Scalar(1) - p, p], Attributes.Of("axis", 1L));

        Value Stored(string name, params long[] shape) => writer.Add(Tensors.Of(writer.Fresh(name), shape, ModelBytes.Values(shape)));
    }

    private static float[] Run(string path, string? output)
    {
        using var session = new InferenceSession(path);
        using var options = new RunOptions();
        using var samples = OrtValue.CreateTensorValueFromMemory(s_two.Features.ToArray(), [s_two.Count, 4]);
        using var results = session.Run(
            options,
            new Dictionary<string, OrtValue> { [session.InputNames[0]] = samples },
            [output ?? session.OutputNames[0]]
        );
        return results[0].GetTensorDataAsSpan<float>().ToArray();
    }
}
