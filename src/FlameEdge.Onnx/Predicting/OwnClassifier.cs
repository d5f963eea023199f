using FlameEdge.Collaborative.Networks;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.Classifying;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.OnlyScoring;
using FlameEdge.Onnx.Training;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using Google.Protobuf;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// A classifier that the user made elsewhere. Its input is the values of a window, in order. Its outputs are the dataset's classes, in
/// order, unless the file lists these classes itself.
/// </summary>
internal sealed class OwnClassifier : IWindowClassifier
{
    private const float Rounding = 1e-5f;

    private readonly InferenceSession _session;
    private readonly RunOptions _options = Sessions.NewRunOptions();
    private readonly string _output;
    private readonly string _name;
    private readonly float[] _probabilities;
    private readonly long[] _shape = [];
    private readonly int[]? _order;
    private readonly CallGuard _calls;

    private OwnClassifier(byte[] content, string name, IReadOnlyList<string> values, IReadOnlyList<string> classes)
    {
        var valueCount = values.Count;
        if (classes.Count == 0)
        {
            throw new ModelMismatchException(
                $"{name} does not name its classes; give the dataset 'classes' in the order of the model's outputs"
            );
        }

        _name = name;
        Classes = classes;
        _probabilities = new float[classes.Count];
        _session = Sessions.Open(content, name, GraphOptimizationLevel.ORT_ENABLE_ALL);
        _calls = new(this, Free);
        try
        {
            var outputs = _session
                .OutputMetadata.Where(output => output.Value is { IsTensor: true } && output.Value.ElementType == typeof(float))
                .Select(output => output.Key)
                .ToList();
            _output = outputs.Find(output => output.Contains("prob", StringComparison.OrdinalIgnoreCase))
                ?? outputs.FirstOrDefault()
                ?? throw new ModelMismatchException(
                    $"{name} has no output of float numbers; export it with a tensor of probabilities or logits (in skl2onnx: zipmap=False)"
                );
            if (_session.InputMetadata.Count != 1)
            {
                throw new ModelMismatchException(
                    $"{name} has {_session.InputMetadata.Count} inputs ({string.Join(", ", _session.InputNames)}); "
                        + $"export it with one that takes rows of {valueCount} float numbers"
                );
            }

            (_shape, _order) = LayoutOf(_session.InputMetadata.Values.Single(), values);
            Classify(new float[valueCount]);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Classes { get; }

    /// <summary>Opens a file. One with a label of its own answers with that label, as in a job that scores it.</summary>
    /// <param name="model">The parsed <paramref name="content"/>. It is changed.</param>
    /// <exception cref="ModelMismatchException">The file does not fit the values or the classes.</exception>
    public static OwnClassifier Open(
        byte[] content,
        ModelProto model,
        string name,
        IReadOnlyList<string> values,
        IReadOnlyList<string> classes
    )
    {
        if (
            FileLabel.Of(model.Graph) is not { } label
            || model.Graph.Input.Any(static input => input.Type?.TensorType?.Shape?.Dim.Count != 2)
        )
        {
            return new(content, name, values, classes);
        }

        var named = label.Classes is { } listed ? ClassesOf(new(listed), name, classes) : classes;
        var scored = ScoredGraph.Of(model, name, [values.Count], label.Classes?.Count ?? named.Count, PredictionKind.Class);
        return new(scored.Model.ToByteArray(), name, values, named);
    }

    /// <inheritdoc/>
    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window)
    {
        using var call = _calls.Enter();
        try
        {
            using var input = OrtValue.CreateTensorValueFromMemory(
                _order is null ? window.ToArray() : NamedValues.Pick(window, _order, 0),
                _shape
            );
            using var outputs = _session.Run(_options, _session.InputNames, [input], [_output]);
            var found = outputs[0].GetTensorDataAsSpan<float>();
            if (found.Length != Classes.Count)
            {
                throw new ModelMismatchException(
                    $"{_name} has {found.Length} outputs, the dataset {Classes.Count} classes; name as many, in the order of the outputs"
                );
            }

            found.CopyTo(_probabilities);
        }
        catch (OnnxRuntimeException exception)
        {
            throw new ModelMismatchException(
                $"{_name} does not take rows of {window.Length} float numbers: {exception.Message.TrimEnd('.', '\n', ' ')}",
                exception
            );
        }

        if (!IsDistribution(_probabilities))
        {
            Logits.Softmax(_probabilities, _probabilities);
        }

        var best = Scoring.ArgMax(_probabilities);
        return float.IsNaN(_probabilities[best]) ? null : (Classes[best], Math.Min(_probabilities[best], 1));
    }

    /// <inheritdoc/>
    public void Dispose() => _calls.Close();

    private static IReadOnlyList<string> ClassesOf(OutputNames outputs, string name, IReadOnlyList<string> classes) =>
        outputs.Cover(classes) && (classes.Count > 0 || !outputs.AreIndices) ? outputs.All
        : outputs.ConflictWith(classes) is { } conflict
            ? throw new ModelMismatchException($"{name} {conflict}; correct the dataset's 'classes', or use another file")
        : classes;

    private void Free()
    {
        _options.Dispose();
        _session.Dispose();
    }

    // A network of raw samples takes [rows, fields, samples] or [rows, samples, fields].
    private static (long[] Shape, int[]? Order) LayoutOf(NodeMetadata input, IReadOnlyList<string> values)
    {
        var samples = WindowNames.SamplesIn(values);
        if (samples == 0 || input is not { IsTensor: true, Dimensions: [_, var first, var last] })
        {
            return ([1, values.Count], null);
        }

        var fields = values.Count / samples;
        return first == fields || (first < 0 && last != fields)
            ? ([1, fields, samples], null)
            : ([1, samples, fields], [.. Enumerable.Range(0, fields * samples).Select(at => (at % fields * samples) + (at / fields))]);
    }

    // Outputs that are not a probability distribution are treated as logits. The shares of a forest's trees may add up to just over 1.
    private static bool IsDistribution(float[] values) =>
        Array.TrueForAll(values, static value => value is >= -Rounding and <= 1 + Rounding) && Math.Abs(values.Sum() - 1) < 1e-3;
}
