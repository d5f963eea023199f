using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Training;
using FlameEdge.Topology;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.OnlyScoring;

/// <summary>Runs a <see cref="ScoredGraph"/> as a predictor would, and checks the size of its answers.</summary>
internal sealed class ScoredSession(ScoredGraph graph, string name, int outputs, TrainingSpec training) : IDisposable
{
    private const int TrialRows = 3;
    private const float Rounding = 1e-3f;
    private readonly InferenceSession _session = Sessions.Open(
        graph.Model.ToByteArray(),
        name,
        GraphOptimizationLevel.ORT_ENABLE_ALL,
        training.Threads
    );
    private readonly RunOptions _options = new();

    /// <summary>The number of values in a row.</summary>
    public int Width { get; } = graph.Shape.Aggregate(1, static (product, size) => checked(product * size));

    // skl2onnx 1.20 writes faulty graphs for ensembles of classifiers that have no probabilities.
    private bool JoinsClassifiers => graph.Model.Graph.Node.Count(static node => node.OpType is "SVMClassifier" or "LinearClassifier") > 1;

    /// <summary>Runs a few made rows. Returns true if the outputs of each are probabilities, as those of a random forest are.</summary>
    /// <inheritdoc cref="Run" path="/exception"/>
    public bool GivesProbabilities() => Run(MadeRows(), TrialRows).Chunk(outputs).All(AreProbabilities);

    /// <summary>True if the outputs of a row are not negative and add up to 1.</summary>
    public static bool AreProbabilities(float[] row) => row.Min() > -Rounding && Math.Abs(row.Sum() - 1) < Rounding;

    /// <summary>The outputs of a few made rows, whatever their number is.</summary>
    /// <exception cref="ModelMismatchException">The model cannot run, or gives no values.</exception>
    public float[][] TrialAnswers() =>
        Answer(MadeRows(), TrialRows).Values is [_, ..] values ? [.. values.Chunk(values.Length / TrialRows)] : throw OtherOutputs(0);

    /// <summary>The sizes of one row's output. The runtime cannot infer them behind some operators, so made rows are run.</summary>
    /// <exception cref="ModelMismatchException">The model cannot run.</exception>
    public long[] OutputSizes() => Answer(MadeRows(), TrialRows).Sizes;

    /// <summary>The outputs for these rows, [count, outputs]; or their maps.</summary>
    /// <exception cref="ModelMismatchException">The model cannot run, or has another number of outputs.</exception>
    public float[] Run(ReadOnlyMemory<float> rows, int count)
    {
        var (sizes, values) = Answer(rows, count);
        var fits = graph.Places is { } places ? values.Length == (long)count * places : sizes is [var width] && width == outputs;
        return fits ? values : throw OtherOutputs(values.Length / count);
    }

    public void Dispose()
    {
        _options.Dispose();
        _session.Dispose();
    }

    // Zeros, ones, and both in turn. They are also valid codes.
    private float[] MadeRows() => [.. Enumerable.Range(0, TrialRows * Width).Select(at => at < 2 * Width ? at / Width : at % 2)];

    private (long[] Sizes, float[] Values) Answer(ReadOnlyMemory<float> rows, int count)
    {
        long[] shape = [count, .. graph.Shape.Select(static size => (long)size)];
        using var input = OrtValue.CreateTensorValueFromMemory(OrtMemoryInfo.DefaultInstance, MemoryMarshal.AsMemory(rows), shape);
        try
        {
            using var answers = _session.Run(_options, _session.InputNames, [input], _session.OutputNames);
            var type = answers[0].GetTensorTypeAndShape();
            return type is { ElementDataType: TensorElementType.Float, Shape: [var answered, .. var sizes] } && answered == count
                ? (sizes, answers[0].GetTensorDataAsSpan<float>().ToArray())
                : throw NoAnswer(count, $"its output is {type.ElementDataType} [{string.Join(", ", type.Shape)}]");
        }
        catch (OnnxRuntimeException error)
        {
            throw NoAnswer(count, error.Message.ReplaceLineEndings(" ").TrimEnd('.', ' '));
        }
    }

    private ModelMismatchException NoAnswer(int count, string cause) =>
        new(
            $"{name} must give float32 [{count}, {outputs}] for {count} rows; "
                + (
                    JoinsClassifiers
                        ? "for bagging or stacking, put each SVC or LinearSVC into CalibratedClassifierCV, and export it again"
                        : "export it so"
                )
                + $", with an open batch axis ({cause})"
        );

    private ModelMismatchException OtherOutputs(long width) =>
        new(
            $"{name} has {width} {(width == 1 ? "output" : "outputs")}, but "
                + (
                    training.PredictsNumbers ? $"the job predicts {outputs} values; correct the job's labels, or use another file"
                    : width > outputs ? $"the rows have {outputs} classes; list the class of each output under 'classes' in the dataset"
                    : $"the rows have {outputs} classes; correct the labels, or train it with rounds.count above 0 and newLastLayer"
                )
        );
}
