using FlameEdge.Diagnostics;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Declared;
using FlameEdge.Onnx.Inspection;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Tests;
using FlameEdge.Onnx.Tests.Rules;
using FlameEdge.Topology;
using Google.Protobuf;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>ONNX graphs. ONNX Runtime infers their shapes, but its own code is not instrumented.</summary>
internal static class OnnxParsers
{
    private const int Classes = 3;
    private const int OldestOpset = 7;

    private static readonly int[] s_image = [1, 4, 4];

    public static Parser[] All() =>
        [
            Of(
                "model file",
                "Onnx.Graphs Onnx.Declared",
                () => [.. Classifiers(), .. Operators()],
                input => TrainableFile.Read(FileOf(input))
            ),
            Of("gradients of a model", "Onnx.Gradients Onnx.Graphs", Operators, input => ModelInspection.Of(FileOf(input))),
            Of("model for training", "Onnx.Declared Onnx.Training", Classifiers, input =>
                new OnnxEngine().Open(new() { Kind = "onnx", Path = FileOf(input) }, s_image, Classes, new()).Dispose()
            ),
            Of("predictor", "Onnx.Predicting.PredictorFile Onnx.Predicting.Predictor Onnx.Predicting.RowInputs", Predictors, Open),
        ];

    private static Parser Of(string name, string code, Func<IEnumerable<byte[]>> seeds, Action<byte[]> read) =>
        new(name, code, seeds, read, typeof(ModelMismatchException)) { Editor = GraphEditor.Apply };

    private static string FileOf(byte[] input) => Scratch.Write("model.onnx", input);

    private static IEnumerable<byte[]> Operators() =>
        RuleCases.All.Values.Select(static rule =>
            ModelBytes
                .Of(["N", .. rule.Sample.Cast<object>()], (writer, x) => rule.Build(writer, x + ModelBytes.Weight(writer, 1)), rule.Opset)
                .ToByteArray()
        );

    private static IEnumerable<byte[]> Classifiers() =>
        [
            Export(new() { Kind = "mlp", Hidden = [2] }, s_image, Classes),
            .. new[] { OldestOpset, 11, 17 }.Select(static opset =>
                ModelBytes
                    .Of(
                        ["N", .. s_image.Cast<object>()],
                        static (writer, x) =>
                        {
                            var convolved = writer.Op("Conv", x, ModelBytes.Weight(writer, 2, 1, 3, 3));
                            var normal = writer.Op(
                                "BatchNormalization",
                                [convolved, .. Enumerable.Range(0, 4).Select(_ => writer.Tensor([2], [1, 2]))]
                            );
                            var flat = writer.Op(
                                "Dropout",
                                writer.Op("Flatten", writer.Op("GlobalAveragePool", writer.Op("Clip", normal)))
                            );
                            return writer.Op("Gemm", flat, ModelBytes.Weight(writer, 2, Classes), ModelBytes.Weight(writer, Classes));
                        },
                        opset
                    )
                    .ToByteArray()
            ),
        ];

    private static IEnumerable<byte[]> Predictors() =>
        FileParsers
            .Descriptions()
            .Take(1)
            .Select(static description =>
                PredictorModel.Of(
                    Export(new() { Kind = "mlp", Hidden = [2] }, [description.Width], description.Count),
                    description with
                    {
                        Standardize = "none",
                    },
                    new TrainingSpec().Loss,
                    new("weather", 1, "0af3")
                )
            );

    private static byte[] Export(ModelSpec model, int[] shape, int classes)
    {
        using var trainer = (OnnxTrainer)new OnnxEngine().Open(model, shape, classes, new());
        trainer.Initialize(1);
        return trainer.Export();
    }

    private static void Open(byte[] input)
    {
        using var predictor = Predictor.Open(input, "predictor.onnx");
        if (!predictor.NeedsMeanAndDeviation && predictor.Labels.Count == 0)
        {
            var columns = predictor.Columns;
            predictor.Predict(new MeasuredRows(1, new float[columns.Numbers.Count], [.. columns.Texts.Select(static _ => new[] { "N" })]));
        }
    }
}
