using System.Runtime.InteropServices;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Torch.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Training;

/// <summary>Runs a network in evaluation form and scores its logits.</summary>
internal sealed class Scorer(Network network, TrainingSpec training, OwnLoss? ownLoss) : IDisposable
{
    private readonly Tensor _samples = zeros(
        network.BatchShape(Scoring.RowsAtOnce((int)network.BatchShape(1).Aggregate(static (product, size) => product * size)))
    );

    private int RowsPerRun => (int)_samples.size(0);

    public EvaluationResult Score(Dataset data, CancellationToken cancellationToken)
    {
        var score = new ScoreCounter(training, network.ClassCount);
        var ownSum = 0.0;
        ForEachBatch(data, Add, cancellationToken);
        return ownLoss is null || data.Count == 0 ? score.ToResult() : score.ToResult() with { Loss = ownSum / data.Count };

        void Add(Tensor logits, int row, int count)
        {
            var values = MemoryMarshal.Cast<byte, float>(logits.bytes);
            for (var i = 0; i < count; i++)
            {
                score.Add(values.Slice(i * network.ClassCount, network.ClassCount), data, row + i);
            }

            ownSum += ownLoss is null ? 0 : (double)count * ownLoss.Of(logits, LabelsOf(data, row, count)).item<float>();
        }
    }

    /// <summary>The loss of each row as a batch of its own.</summary>
    public float[] LossesOf(Dataset data, CancellationToken cancellationToken)
    {
        var losses = new float[data.Count];
        ForEachBatch(data, Add, cancellationToken);
        return losses;

        void Add(Tensor logits, int row, int count)
        {
            var labels = LabelsOf(data, row, count);
            for (var i = 0; i < count; i++)
            {
                using var scope = NewDisposeScope();
                var (outputs, label) = (logits.narrow(0, i, 1), labels.narrow(0, i, 1));
                losses[row + i] = (ownLoss?.Of(outputs, label) ?? Losses.Of(training, outputs, label)).item<float>();
                ownLoss?.RequireNotNegative(losses[row + i]);
            }
        }
    }

    public void Dispose() => _samples.Dispose();

    // Passes on the logits of each batch, with its first row and its number of rows.
    private void ForEachBatch(Dataset data, Action<Tensor, int, int> take, CancellationToken cancellationToken)
    {
        using var _ = no_grad();
        network.Module.eval();
        for (var row = 0; row < data.Count; row += RowsPerRun)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var count = Math.Min(RowsPerRun, data.Count - row);
            using var scope = NewDisposeScope();
            take(LogitsOf(data, row, count), row, count);
        }
    }

    private Tensor LogitsOf(Dataset data, int row, int count)
    {
        var samples = MemoryMarshal.Cast<byte, float>(_samples.bytes);
        for (var i = 0; i < count; i++)
        {
            data.CopyRow(row + i, samples[(i * data.FeatureCount)..]);
        }

        // The module gets a view, which it may dispose.
        return network.LogitsOf(_samples.narrow(0, 0, count)).contiguous();
    }

    private static Tensor LabelsOf(Dataset data, int row, int count)
    {
        var labels = data.HasNumbers ? zeros([count, data.ClassCount]) : zeros([count], ScalarType.Int64);
        for (var i = 0; i < count; i++)
        {
            if (data.HasNumbers)
            {
                data.CopyTargets(row + i, MemoryMarshal.Cast<byte, float>(labels.bytes)[(i * data.ClassCount)..]);
            }
            else
            {
                MemoryMarshal.Cast<byte, long>(labels.bytes)[i] = data.Labels.Span[row + i];
            }
        }

        return labels;
    }
}
