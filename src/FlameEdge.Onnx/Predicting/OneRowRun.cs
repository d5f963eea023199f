using FlameEdge.Models.Description;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// Runs a predictor on one row after the other. It keeps the tensors, because creating them takes a large part of a small model's time.
/// Not thread-safe; dispose it before its session.
/// </summary>
internal sealed class OneRowRun : IDisposable
{
    private readonly InferenceSession _session;
    private readonly string[] _names;
    private readonly float[] _numbers;
    private readonly OrtValue[] _values;
    private readonly int _firstText;
    private IDisposableReadOnlyCollection<OrtValue>? _results;

    /// <param name="session">Its first inputs are the numbers, if any, then the texts.</param>
    /// <param name="description">The description of the rows.</param>
    public OneRowRun(InferenceSession session, DataDescription description)
    {
        _session = session;
        var columns = MeasuredColumns.Of(description);
        var sample = description.Axes ?? [columns.Numbers.Count];

        // The runtime keeps a pointer into the array. An ordinary one would stay pinned among the program's young objects.
        _numbers = GC.AllocateArray<float>(sample.Aggregate(1, static (product, size) => product * size), pinned: true);
        _firstText = _numbers.Length > 0 ? 1 : 0;
        _values = new OrtValue[_firstText + columns.Texts.Count];
        for (var at = 0; at < _values.Length; at++)
        {
            _values[at] =
                at < _firstText
                    ? OrtValue.CreateTensorValueFromMemory(_numbers, [1, .. sample.Select(static size => (long)size)])
                    : OrtValue.CreateTensorWithEmptyStrings(OrtAllocator.DefaultInstance, [1, 1]);
        }

        _names = [.. session.InputNames.Take(_values.Length)];
    }

    /// <summary>Runs the session on a row. The result is valid until the next run.</summary>
    /// <param name="output">The name of the one output; the same in every run.</param>
    /// <exception cref="ArgumentException">The row does not have the model's columns.</exception>
    public OrtValue Run(RunOptions options, string[] output, ReadOnlySpan<float> numbers, ReadOnlySpan<string> texts)
    {
        Fill(numbers, texts);
        if (_results is null)
        {
            // Only the runtime knows the output's shape, so it creates the tensor.
            _results = _session.Run(options, _names, _values, output);
        }
        else
        {
            _session.Run(options, _names, _values, output, _results);
        }

        return _results[0];
    }

    public void Dispose()
    {
        _results?.Dispose();
        Array.ForEach(_values, static value => value.Dispose());
    }

    private void Fill(ReadOnlySpan<float> numbers, ReadOnlySpan<string> texts)
    {
        if (numbers.Length != _numbers.Length || _firstText + texts.Length != _values.Length)
        {
            throw new ArgumentException($"a row needs {_numbers.Length} numbers and {_values.Length - _firstText} texts", nameof(numbers));
        }

        numbers.CopyTo(_numbers);
        for (var at = 0; at < texts.Length; at++)
        {
            // The inputs for many rows end a text at its first zero character.
            var end = texts[at].IndexOf('\0', StringComparison.Ordinal);
            _values[_firstText + at].StringTensorSetElementAt(texts[at].AsSpan(0, end < 0 ? texts[at].Length : end), 0);
        }
    }
}
