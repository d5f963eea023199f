using System.Buffers;
using FlameEdge.Onnx.Predicting;

namespace FlameEdge.Predicting;

/// <summary>Predicts single rows, and allocates little more than the result. Thread-safe.</summary>
internal sealed class RowPrediction(Predictor predictor)
{
    private readonly NamedRow _row = new(predictor.Description);
    private readonly OlderValues _older = new(predictor);

    /// <summary>The prediction for values by column name.</summary>
    /// <exception cref="ArgumentException">A column is missing, or holds a value that the model cannot take.</exception>
    public Prediction Of(IReadOnlyDictionary<string, object?> row)
    {
        var numberCount = predictor.Columns.Numbers.Count;
        var textCount = predictor.Columns.Texts.Count;
        var numbers = ArrayPool<float>.Shared.Rent(numberCount);
        var texts = ArrayPool<string>.Shared.Rent(textCount);
        try
        {
            _row.Read(row, numbers.AsSpan(0, numberCount), texts.AsSpan(0, textCount));
            return Of(numbers.AsSpan(0, numberCount), texts.AsSpan(0, textCount));
        }
        finally
        {
            ArrayPool<float>.Shared.Return(numbers);
            ArrayPool<string>.Shared.Return(texts, clearArray: true);
        }
    }

    /// <summary>The prediction for values in the model's order.</summary>
    public Prediction Of(ReadOnlySpan<float> numbers, ReadOnlySpan<string> texts)
    {
        if (predictor.MapShape.Count > 0 && texts.IsEmpty)
        {
            return Prediction.OfValues(predictor, predictor.PredictNumbers(new(1, numbers.ToArray(), []), out var map), map);
        }

        var rented = ArrayPool<float>.Shared.Rent(predictor.OutputCount);
        try
        {
            var outputs = rented.AsSpan(0, predictor.OutputCount);
            var hasValues = predictor.Labels.Count > 0;
            if (hasValues && _older.Lacking(numbers) is not null)
            {
                outputs.Fill(float.NaN);
            }
            else
            {
                predictor.PredictRow(numbers, texts, outputs);
            }

            return hasValues ? Prediction.OfValues(predictor, outputs) : Prediction.OfClass(predictor.PredictionOf(outputs), outputs);
        }
        finally
        {
            ArrayPool<float>.Shared.Return(rented);
        }
    }
}
