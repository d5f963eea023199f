using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>The loss of each row of a dataset. Not thread-safe; dispose it before the trainer.</summary>
public sealed class SampleLosses : IDisposable
{
    private readonly ITrainer _trainer;
    private readonly TrainingSpec _training;
    private readonly IGradientPass? _pass;

    /// <summary>Prepares to measure the losses of a trainer's model.</summary>
    /// <param name="trainer">The trainer. If it cannot return the outputs of single rows, it is evaluated row by row.</param>
    /// <param name="training">Names the loss.</param>
    public SampleLosses(ITrainer trainer, TrainingSpec training)
    {
        _trainer = trainer;
        _training = training;
        _pass = training.OwnLoss is null ? (trainer as IGradientSource)?.OpenPass([]) : null;
    }

    /// <summary>The loss of every row, in their order.</summary>
    /// <param name="data">Rows with the sample shape and the classes that the trainer was opened for.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    public float[] Measure(Dataset data, CancellationToken cancellationToken)
    {
        if (_training.OwnLoss is not null && _trainer is IRowLosses own)
        {
            return own.LossesOf(data, cancellationToken);
        }

        var losses = new float[data.Count];
        var atOnce = Scoring.RowsAtOnce(data.FeatureCount);
        float[] converted = [];
        var logits = new float[Math.Min(atOnce, data.Count) * data.ClassCount];
        for (var start = 0; start < data.Count; start += _pass is null ? 1 : atOnce)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (_pass is null)
            {
                losses[start] = (float)_trainer.Evaluate(data.Of([start]), cancellationToken).Loss;
                continue;
            }

            var count = Math.Min(atOnce, data.Count - start);
            _pass.Forward(data.RowsAt(start, count, ref converted), logits.AsSpan(0, count * data.ClassCount));
            for (var row = 0; row < count; row++)
            {
                losses[start + row] = (float)
                    Scoring.Loss(_training, logits.AsSpan(row * data.ClassCount, data.ClassCount), data, start + row);
            }
        }

        return losses;
    }

    /// <summary>The mean of the squared losses; null if there are none, or if one is not finite.</summary>
    public static double? MeanSquare(ReadOnlySpan<float> losses)
    {
        var sum = 0.0;
        foreach (var loss in losses)
        {
            sum += (double)loss * loss;
        }

        return losses.IsEmpty || !double.IsFinite(sum) ? null : sum / losses.Length;
    }

    /// <inheritdoc/>
    public void Dispose() => _pass?.Dispose();
}
