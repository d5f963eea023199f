using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Tests.Predicting;

/// <summary>What other programs find in the files, and which files are refused.</summary>
public class PredictorFileTests
{
    private static readonly DataDescription s_description = new()
    {
        Label = "state",
        Classes = ["healthy", "≤ 35 \"worn\""],
        Standardize = "pooled",
        Rows = 6000,
        Features =
        [
            new()
            {
                Column = "température",
                Mean = [60],
                Deviation = [5],
            },
            new()
            {
                Column = "hour",
                Kind = "cycle",
                Period = 24,
                Mean = [0, 0],
                Deviation = [1, 1],
            },
        ],
    };

    [Fact]
    public void A_predictor_made_from_values_has_the_same_bytes_and_copies_them_only_twice()
    {
        var spec = new ModelSpec { Kind = "mlp", Hidden = [700, 700] };
        using var trainer = (OnnxTrainer)new OnnxEngine().Open(spec, [s_description.Width], s_description.Count, new());
        var values = new float[trainer.Layout.Length];
        trainer.Initialize(3);
        trainer.Save(values);
        var expected = PredictorModel.Of(trainer.Export(), s_description, LossKind.CrossEntropy, LearnedModel.Origin);
        trainer.Initialize(4);
        var before = GC.GetAllocatedBytesForCurrentThread();

        var made = PredictorModel.Of(trainer, values, s_description, LossKind.CrossEntropy, LearnedModel.Origin);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, made.Length * 5L / 2);
        Assert.True(expected.AsSpan().SequenceEqual(made));
    }

    [Fact]
    public void Any_runtime_shows_names_and_origin()
    {
        using var model = new LearnedModel(s_description);

        var predictor = MetadataOf(model.PathOf("predictor.onnx"));
        var network = MetadataOf(model.PathOf("model.onnx"));

        Assert.Equal(["measured", "prepared"], new[] { predictor, network }.Select(metadata => metadata["flameedge.rows"]));
        Assert.Equal(["température", "hour"], Names(predictor["flameedge.features"]));
        Assert.Equal(["température", "hour (sine)", "hour (cosine)"], Names(network["flameedge.features"]));
        Assert.All([predictor, network], metadata =>
        {
            Assert.Equal(("presses", "7", "0af3"), (metadata["flameedge.job"], metadata["flameedge.round"], metadata["flameedge.model"]));
            Assert.Equal(["healthy", "≤ 35 \"worn\""], Names(metadata["flameedge.classes"]));
            Assert.Equal(60, JsonElement.Parse(metadata["flameedge.data"]).GetProperty("features")[0].GetProperty("mean")[0].GetDouble());
        });
    }

    [Fact]
    public void A_predictor_that_opens_but_cannot_run_is_reported_as_damaged()
    {
        using var model = new LearnedModel(s_description);
        var file = ModelProto.Parser.ParseFrom(File.ReadAllBytes(model.PathOf("predictor.onnx")));
        file.Graph.Output.Remove(file.Graph.Output.Single(static output => output.Name == "probabilities"));
        using var predictor = Predictor.Open(file.ToByteArray(), "odd.onnx");

        var error = Assert.Throws<ModelMismatchException>(() => predictor.Predict(new(1, [60, 1], [])));

        Assert.StartsWith("odd.onnx: ONNX Runtime cannot run it", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_predictor_with_a_huge_axis_is_refused_before_the_runtime_allocates_for_it()
    {
        using var model = new LearnedModel(s_description);
        var file = ModelProto.Parser.ParseFrom(File.ReadAllBytes(model.PathOf("predictor.onnx")));
        file.Graph.Input[0].Type.TensorType.Shape.Dim[1].DimValue = int.MaxValue;
        var bytes = file.ToByteArray();
        Action[] ways = [() => Predictor.Open(bytes, "odd.onnx"), () => Graphs.ModelFile.Parse(bytes, "odd.onnx")];

        Assert.All(ways, static open =>
            Assert.Contains("an axis of 2147483647 values", Assert.Throws<ModelMismatchException>(open).Message, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void A_file_of_numbers_needs_no_second_set_of_operators()
    {
        using var numbers = new LearnedModel(s_description);
        using var texts = new LearnedModel(
            s_description with
            {
                Features =
                [
                    new()
                    {
                        Column = "product",
                        Kind = "category",
                        Values = ["brass"],
                    },
                ],
            }
        );

        Assert.Equal([""], DomainsOf(numbers));
        Assert.Equal(["", "ai.onnx.ml"], DomainsOf(texts));
    }

    [Fact]
    public void Columns_may_have_the_names_of_anything_in_the_network()
    {
        string[] columns = ["numbers", "logits", "probabilities", "input", "fc1.weight", "Gemm", "mean", "Cast", "constant"];
        var description = new DataDescription
        {
            Classes = ["a", "b"],
            Standardize = "local",
            Cells = new(columns, []),
            Features =
            [
                .. columns.Select(column => new DescribedFeature
                {
                    Column = column,
                    Kind = "category",
                    Values = ["on"],
                }),
                new() { Column = "numbers" },
            ],
        };
        using var model = new LearnedModel(description);
        using var predictor = model.Open();

        var prediction = predictor.Predict(new(1, [0.5f], [.. columns.Select((_, at) => new[] { at % 2 == 0 ? "on" : "off" })]))[0];

        var logits = model.Logits([1, 0, 1, 0, 1, 0, 1, 0, 1, 0.5f], 1, 10);
        Assert.Equal(Scoring.ArgMax(logits), prediction.Index);
        Assert.Equal(1 / (1 + Math.Exp(-Math.Abs((double)logits[0] - logits[1]))), prediction.Confidence, 1e-6);
        Assert.Equal(columns, predictor.Columns.Texts);
    }

    [Theory]
    [InlineData(13)]
    [InlineData(21)]
    public void A_network_of_any_operator_set_can_stand_alone(long opset) => ModelBytes.WithFile(ModelBytes.Classifier(opset), path =>
        {
            var description = new DataDescription
            {
                Classes = ["a", "b", "c"],
                Standardize = "given",
                Features =
                [
                    .. "wxyz".Select(column => new DescribedFeature
                    {
                        Column = $"{column}",
                        Mean = [2],
                        Deviation = [4],
                    }),
                ],
            };
            using var model = new LearnedModel(description, new ModelSpec { Kind = "onnx", Path = path });

            using var session = new InferenceSession(path);
            using var plain = session.Run([
                NamedOnnxValue.CreateFromTensor("x", new DenseTensor<float>(new float[] { 1, 0, -0.5f, 0.25f }, [1, 4])),
            ]);

            Assert.Equal(
                plain[0].AsEnumerable<float>(),
                model.Run(
                    "predictor.onnx",
                    "logits",
                    new() { ["numbers"] = OrtValue.CreateTensorValueFromMemory(new float[] { 6, 2, 0, 3 }, [1, 4]) }
                ),
                TestModels.Close(1e-6)
            );
        });

    [Fact]
    public void Classes_beyond_the_named_ones_are_called_by_their_number()
    {
        using var model = new LearnedModel(s_description with { Classes = ["a", "b", "c", "d"] });
        File.WriteAllBytes(
            model.PathOf("predictor.onnx"),
            PredictorModel.Of(model.Network, s_description with { ClassCount = 4 }, LossKind.CrossEntropy, LearnedModel.Origin)
        );
        using var predictor = model.Open();

        Assert.Equal([.. s_description.Classes, "2", "3"], predictor.Classes);
    }

    [Fact]
    public void Rows_of_another_width_than_the_network_takes_are_refused()
    {
        using var model = new LearnedModel(s_description);

        var error = Assert.Throws<ModelMismatchException>(() =>
            PredictorModel.Of(
                model.Network,
                s_description with
                {
                    Features = [s_description.Features[0]],
                },
                LossKind.CrossEntropy,
                LearnedModel.Origin
            )
        );

        Assert.Contains("[3]", error.Message, StringComparison.Ordinal);
        Assert.Contains("1 features", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Files_that_are_no_predictor_are_refused_by_name()
    {
        using var model = new LearnedModel(s_description);
        File.WriteAllBytes(model.PathOf("bare.onnx"), model.Network);
        File.WriteAllText(model.PathOf("rows.csv"), "a,b\n1,2\n");

        Refused("model.onnx", "prepared already", "predictor.onnx");
        Refused("bare.onnx", "does not describe its input rows", "predictor.onnx");
        Refused("rows.csv", "predictor.onnx");
        Refused("none.onnx", "does not exist");

        void Refused(string file, params string[] words)
        {
            var error = Assert.Throws<ModelMismatchException>(() => Predictor.Open(model.PathOf(file)));
            Assert.All([file, .. words], word => Assert.Contains(word, error.Message, StringComparison.Ordinal));
        }
    }

    [Fact]
    public void A_damaged_file_is_refused_or_still_a_predictor()
    {
        using var model = new LearnedModel(s_description);
        var sound = File.ReadAllBytes(model.PathOf("predictor.onnx"));
        var generator = new PortableRandom(14);
        for (var trial = 0; trial < 300; trial++)
        {
            var damaged = sound[..(trial % 3 == 0 ? generator.Below(sound.Length) : sound.Length)];
            for (var hit = 0; hit < 3 && damaged.Length > 0; hit++)
            {
                damaged[generator.Below(damaged.Length)] = (byte)generator.Below(256);
            }

            File.WriteAllBytes(model.PathOf("damaged.onnx"), damaged);
            try
            {
                using var predictor = Predictor.Open(model.PathOf("damaged.onnx"));
            }
            catch (ModelMismatchException error)
            {
                Assert.Contains("damaged.onnx", error.Message, StringComparison.Ordinal);
            }
        }
    }

    [Fact]
    public void A_tensor_in_another_file_is_not_opened()
    {
        using var model = new LearnedModel(s_description);
        var predictor = ModelProto.Parser.ParseFrom(File.ReadAllBytes(model.PathOf("predictor.onnx")));
        predictor.Graph.Initializer[0].ExternalData.Add(new StringStringEntryProto { Key = "location", Value = "/etc/hostname" });
        File.WriteAllBytes(model.PathOf("outside.onnx"), predictor.ToByteArray());

        Assert.Contains(
            "another file",
            Assert.Throws<ModelMismatchException>(() => Predictor.Open(model.PathOf("outside.onnx"))).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_column_that_float32_cannot_follow_is_named()
    {
        DescribedFeature pascal = new()
        {
            Column = "pascal",
            Mean = [101325],
            Deviation = [1.5],
        };

        Assert.Empty(InputPrecision.Warnings(s_description));
        Assert.Contains(
            "'pascal'",
            Assert.Single(InputPrecision.Warnings(s_description with { Features = [.. s_description.Features, pascal] })),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(4_136_001, 1, false)]
    [InlineData(4_136_001, 0.01, false)]
    [InlineData(1_000_000_007, 1, true)]
    public void A_constant_column_is_named_only_if_float32_cannot_hold_it(double value, double scale, bool isNamed)
    {
        var plant = new DescribedFeature
        {
            Column = "plant",
            Mean = [value * scale],
            Deviation = [1],
        };

        var warnings = InputPrecision.Warnings(s_description with { Features = [plant], Scale = scale });

        Assert.Equal(isNamed ? 1 : 0, warnings.Count);
        Assert.All(warnings, static warning => Assert.Contains("'plant' is around", warning, StringComparison.Ordinal));
    }

    private static IReadOnlyDictionary<string, string> MetadataOf(string path)
    {
        using var session = new InferenceSession(path);
        return new Dictionary<string, string>(session.ModelMetadata.CustomMetadataMap);
    }

    private static string[] Names(string json) => JsonSerializer.Deserialize<string[]>(json)!; // not null: it is a list

    private static IEnumerable<string> DomainsOf(LearnedModel model) =>
        ModelProto.Parser.ParseFrom(File.ReadAllBytes(model.PathOf("predictor.onnx"))).OpsetImport.Select(import => import.Domain);
}
