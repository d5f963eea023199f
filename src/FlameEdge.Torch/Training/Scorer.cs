using System.Runtime.InteropServices;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Torch.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Training;

/// <summary>Runs a network in evaluation form and scores its logits.</summary>
internal sealed class Scorer(Network network, TrainingSpec training) : IDisposable
{
    private readonly Tensor _samples = zeros(
        network.BatchShape(Scoring.RowsAtOnce((int)network.BatchShape(1).Aggregate(static (product, size) => product * size)))
    );

    private int RowsPerRun => (int)_samples.size(0);

    public EvaluationResult Score(Dataset data, CancellationToken cancellationToken)
    {
        using var _ = no_grad();
        network.Module.eval();
        var score = new ScoreCounter(training, network.ClassCount);
        for (var row = 0; row < data.Count; row += RowsPerRun)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var count = Math.Min(RowsPerRun, data.Count - row);
            using var scope = NewDisposeScope();
            var logits = MemoryMarshal.Cast<byte, float>(LogitsOf(data, row, count).bytes);
            for (var i = 0; i < count; i++)
            {
                score.Add(logits.Slice(i * network.ClassCount, network.ClassCount), data, row + i);
            }
        }

        return score.ToResult();
    }

    public void Dispose() => _samples.Dispose();

    private Tensor LogitsOf(Dataset data, int row, int count)
    {
        var samples = MemoryMarshal.Cast<byte, float>(_samples.bytes);
        for (var i = 0; i < count; i++)
        {
            data.CopyRow(row + i, samples[(i * data.FeatureCount)..]);
        }

        return network.LogitsOf(count == RowsPerRun ? _samples : _samples.narrow(0, 0, count)).contiguous();
    }
}
