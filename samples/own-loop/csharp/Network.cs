using TorchSharp.Modules;
using static TorchSharp.torch;

namespace Seams;

/// <summary>The network and its loss. Nothing here knows of FlameEdge.</summary>
internal static class Network
{
    public static Sequential Create() =>
        nn.Sequential(nn.Conv1d(1, 8, 5, padding: 2), nn.BatchNorm1d(8), nn.ReLU(), nn.Conv1d(8, 1, 5, padding: 2), nn.Sigmoid());

    /// <summary>Trains for one epoch with the Dice loss, and returns its mean.</summary>
    public static double Train(Sequential net, Scans scans, int seed)
    {
        net.train();
        using var scope = NewDisposeScope();
        using var optimizer = optim.Adam(net.parameters(), lr: 0.02);
        List<double> losses = [];
        foreach (var (heights, masks) in scans.Batches(8, seed))
        {
            optimizer.zero_grad();
            var loss = 1 - Overlap(net.call(heights), masks);
            loss.backward();
            optimizer.step();
            losses.Add(loss.item<float>());
        }

        return losses.Average();
    }

    public static double Score(Sequential net, Scans scans)
    {
        net.eval();
        using var scope = NewDisposeScope();
        var (heights, masks) = scans.Batches(scans.Count, seed: 0).Single();
        return Overlap(net.call(heights).round(), masks).item<float>();
    }

    // The Dice score: 1 if exactly the defects are found.
    private static Tensor Overlap(Tensor found, Tensor masks) => 2 * (found * masks).sum() / (found + masks).sum();
}
