using FlameEdge.Models.Description;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Predicting;

/// <summary>
/// The inputs of a predictor for one row. They are filled again for each row, because creating them takes about as long as a small model's
/// run. Not thread-safe.
/// </summary>
internal sealed class OneRowInputs : IDisposable
{
    private readonly float[] _numbers;
    private readonly OrtValue[] _values;
    private readonly int _firstText;

    /// <param name="names">The graph's inputs in order: the numbers, if any, then the texts.</param>
    /// <param name="description">The description of the rows.</param>
    public OneRowInputs(IReadOnlyList<string> names, DataDescription description)
    {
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

        Names = names.Take(_values.Length).ToArray();
    }

    /// <summary>The names of <see cref="Values"/>.</summary>
    public IReadOnlyCollection<string> Names { get; }

    /// <summary>The inputs, with the row of the last <see cref="Fill"/>.</summary>
    public IReadOnlyCollection<OrtValue> Values => _values;

    /// <summary>Copies a row into the inputs.</summary>
    /// <exception cref="ArgumentException">The row does not have the model's columns.</exception>
    public void Fill(ReadOnlySpan<float> numbers, ReadOnlySpan<string> texts)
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

    public void Dispose() => Array.ForEach(_values, static value => value.Dispose());
}
