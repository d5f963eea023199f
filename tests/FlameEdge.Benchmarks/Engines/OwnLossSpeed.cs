using System.Diagnostics;
using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Testing.Models;
using FlameEdge.Topology;
using FlameEdge.Torch;
using FlameEdge.Torch.Native;
using static TorchSharp.torch;

namespace FlameEdge.Benchmarks.Engines;

/// <summary>Compares a training step with an own module and an own loss with the same step in a plain TorchSharp loop.</summary>
/// <remarks>The two take turns on one thread, so other load on the machine slows both.</remarks>
internal static class OwnLossSpeed
{
    private const double Bound = 1.1;
    private const int Features = 64;
    private const int Classes = 6;
    private const int StepsPerTurn = 32;
    private const int WarmTurns = 10;
    private const double Rate = 0.001;
    private const double Momentum = 0.9;

    /// <summary>Writes a table of median times, and returns true if every ratio is within the bound.</summary>
    public static bool Run(TextWriter output, int turns)
    {
        TorchRuntime.Start();
        TorchRuntime.UseThreads(1);
        output.WriteLine("| width | batch | optimizer | FlameEdge, µs a step | plain loop, µs a step | ratio |");
        output.WriteLine("|---|---|---|---|---|---|");
        var worst = 0.0;
        foreach (var (width, batch) in new[] { (32, 32), (256, 128) })
        {
            foreach (var optimizer in new[] { OptimizerKind.Sgd, OptimizerKind.Adam })
            {
                var (ours, plain, ratio) = Measure(width, batch, optimizer, turns);
                worst = Math.Max(worst, ratio);
                output.WriteLine(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"| {width} | {batch} | {optimizer} | {ours:F0} | {plain:F0} | {ratio:F2} |"
                    )
                );
            }
        }

        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"The largest ratio is {worst:F2}; the bound is {Bound}."));
        return worst <= Bound;
    }

    private static (double Ours, double Plain, double Ratio) Measure(int width, int batch, OptimizerKind kind, int turns)
    {
        var data = TestModels.Clusters(batch * StepsPerTurn, Classes, seed: 1, shape: Features);
        var training = new TrainingSpec
        {
            OwnLoss = "focal",
            Optimizer = kind,
            LearningRate = Rate,
            Momentum = Momentum,
            BatchSize = batch,
        };
        var engine = new TorchEngine().AddModule("net", (_, _) => ModuleOf(width)).AddLoss("focal", Focal);
        using var trainer = engine.Open(new ModelSpec { Kind = "torch", Module = "net" }, data, training);
        using var module = ModuleOf(width);
        using optim.Optimizer optimizer =
            kind == OptimizerKind.Sgd ? optim.SGD(module.parameters(), Rate, Momentum) : optim.Adam(module.parameters(), Rate);
        using var samples = tensor(data.Features.ToArray(), [data.Count, Features]);
        using var labels = tensor(data.Labels.ToArray(), ScalarType.Int64);

        var times = new List<(double Ours, double Plain)>();
        for (var turn = -WarmTurns; turn < turns; turn++)
        {
            var start = Stopwatch.GetTimestamp();
            var loss = trainer.Train(data, (ulong)(turn + WarmTurns), CancellationToken.None).Loss;
            var middle = Stopwatch.GetTimestamp();
            loss += PlainEpoch(module, optimizer, samples, labels, batch);
            times.Add((Stopwatch.GetElapsedTime(start, middle).TotalMicroseconds, Stopwatch.GetElapsedTime(middle).TotalMicroseconds));
            if (!double.IsFinite(loss))
            {
                throw new InvalidOperationException("a loop has diverged, so its time means nothing");
            }
        }

        times.RemoveRange(0, WarmTurns);
        return (
            Median(times.Select(static time => time.Ours)) / StepsPerTurn,
            Median(times.Select(static time => time.Plain)) / StepsPerTurn,
            Median(times.Select(static time => time.Ours / time.Plain))
        );
    }

    private static double PlainEpoch(nn.Module<Tensor, Tensor> module, optim.Optimizer optimizer, Tensor samples, Tensor labels, int batch)
    {
        using var order = randperm(samples.size(0));
        var sum = 0.0;
        module.train();
        for (var step = 0; step < StepsPerTurn; step++)
        {
            using var scope = NewDisposeScope();
            var rows = order.narrow(0, (long)step * batch, batch);
            optimizer.zero_grad();
            var loss = Focal(module.call(samples.index_select(0, rows)), labels.index_select(0, rows));
            loss.backward();
            optimizer.step();
            sum += loss.item<float>();
        }

        return sum;
    }

    private static TorchSharp.Modules.Sequential ModuleOf(int width) =>
        nn.Sequential(
            nn.Linear(Features, width),
            nn.BatchNorm1d(width),
            nn.ReLU(),
            nn.Dropout(0.2),
            nn.Linear(width, width),
            nn.ReLU(),
            nn.Linear(width, Classes)
        );

    private static Tensor Focal(Tensor logits, Tensor labels)
    {
        var each = nn.functional.cross_entropy(logits, labels, reduction: nn.Reduction.None);
        return ((1 - (-each).exp()).square() * each).mean();
    }

    private static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted[sorted.Length / 2];
    }
}
