using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>Adds up the score of a model, row by row. Not thread-safe.</summary>
/// <param name="training">Names the loss.</param>
/// <param name="classCount">The number of model outputs: one per class, or one per measured value.</param>
public sealed class ScoreCounter(TrainingSpec training, int classCount)
{
    private readonly ClassCounter _classes = new(classCount);
    private readonly double[] _values = new double[classCount];
    private NumberCounter? _numbers;
    private ReconstructionCounter? _inputs;
    private double _loss;
    private int _rows;

    /// <summary>Scores one row.</summary>
    /// <param name="logits">The model's outputs, one per class.</param>
    /// <param name="label">The row's class.</param>
    public void Add(ReadOnlySpan<float> logits, int label) => AddClass(logits, label, weights: null);

    /// <summary>Scores one row of a dataset, against its class or its measured values.</summary>
    /// <param name="outputs">The model's outputs for the row.</param>
    /// <param name="data">The dataset. It must be the same in every call.</param>
    /// <param name="row">The index of the row.</param>
    public void Add(ReadOnlySpan<float> outputs, Dataset data, int row)
    {
        if (!data.HasNumbers)
        {
            AddClass(outputs, data.Labels.Span[row], data.ClassWeights);
            return;
        }

        if (data.Measured is { } measured && !data.IsOwnTarget)
        {
            _numbers ??= new(measured);
            for (var label = 0; label < outputs.Length; label++)
            {
                _values[label] = measured.Labels[label].Of(outputs[label]) + measured.StartAt((row * outputs.Length) + label);
            }

            _numbers.Add(_values, row);
        }
        else
        {
            _inputs ??= new(data);
            _inputs.Add(outputs, row);
        }

        _loss += Scoring.Loss(training, outputs, data, row);
        _rows++;
    }

    /// <summary>The score of all rows so far; zeros without rows.</summary>
    public EvaluationResult ToResult()
    {
        if (_rows == 0)
        {
            return new EvaluationResult(0, 0, 0);
        }

        if (_numbers is not null)
        {
            return new EvaluationResult(_rows, 0, _loss / _rows) { Sums = _numbers.ToSums(), Numbers = _numbers.ToScores() };
        }

        if (_inputs?.ToSums() is { } sums)
        {
            return new EvaluationResult(_rows, 0, _loss / _rows)
            {
                Sums = sums,
                Numbers = NumberSums.ScoresOf(sums, [DataDescription.Reconstruction]),
            };
        }

        var matrix = _classes.ToMatrix();
        return new EvaluationResult(_rows, (double)matrix.Right / _rows, _loss / _rows) { Matrix = matrix };
    }

    private void AddClass(ReadOnlySpan<float> logits, int label, IReadOnlyList<float>? weights)
    {
        _classes.Add(label, ClassWeights.Choose(weights, training.Loss, logits));
        _loss += Scoring.Loss(training, logits, label);
        _rows++;
    }
}
