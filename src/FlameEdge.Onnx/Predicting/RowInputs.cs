using FlameEdge.Models.Description;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.OnnxRuntime.Tensors;

namespace FlameEdge.Onnx.Predicting;

/// <summary>Converts rows to the inputs of a predictor.</summary>
/// <param name="names">The graph's inputs in order: the numbers, if any, then the texts.</param>
/// <param name="description">The description of the rows.</param>
internal sealed class RowInputs(IReadOnlyList<string> names, DataDescription description)
{
    private readonly MeasuredColumns _columns = MeasuredColumns.Of(description);

    /// <summary>Creates the inputs for <paramref name="rows"/>. The rows must not change until the inputs are disposed.</summary>
    /// <exception cref="ArgumentException">The rows do not have the model's columns.</exception>
    public Inputs Of(MeasuredRows rows, StandardFigures? figures)
    {
        var sample = description.Axes ?? [_columns.Numbers.Count];
        var width = sample.Aggregate(1, (product, size) => product * size);
        if (
            rows.Numbers.Length != (long)rows.Count * width
            || rows.Texts.Count != _columns.Texts.Count
            || rows.Texts.Any(column => column.Length != rows.Count)
        )
        {
            throw new ArgumentException($"{rows.Count} rows need {width} numbers and {_columns.Texts.Count} texts each", nameof(rows));
        }

        var inputs = new Inputs();
        var texts = names.Skip(width > 0 ? 1 : 0);
        if (width > 0)
        {
            inputs.Add(names[0], OrtValue.CreateTensorValueFromMemory(rows.Numbers, [rows.Count, .. sample.Select(size => (long)size)]));
        }

        foreach (var (name, column) in texts.Zip(rows.Texts))
        {
            inputs.Add(name, OrtValue.CreateFromStringTensor(new DenseTensor<string>(column, [rows.Count, 1])));
        }

        if (figures is not null)
        {
            var shape = Preparation.FigureShape(description);
            inputs.Add(Preparation.Mean, OrtValue.CreateTensorValueFromMemory(figures.Mean, shape));
            inputs.Add(Preparation.Deviation, OrtValue.CreateTensorValueFromMemory(figures.Deviation, shape));
        }

        return inputs;
    }

    /// <summary>Values of one run, by name.</summary>
    internal sealed class Inputs : IDisposable
    {
        private readonly Dictionary<string, OrtValue> _values = new(StringComparer.Ordinal);

        public IReadOnlyDictionary<string, OrtValue> Values => _values;

        public void Add(string name, OrtValue value) => _values.Add(name, value);

        public void Dispose()
        {
            foreach (var value in _values.Values)
            {
                value.Dispose();
            }
        }
    }
}
