using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;

namespace FlameEdge.Tests.Federated.Trees.Growing;

/// <summary>A device's update by the definition: row by row, with the library's exponential, without vectors or a cache.</summary>
internal sealed class PlainSums(TreeShape shape, float[] model, double delta)
{
    private int Grown => (int)model[^1];

    public double[] Of(Dataset data)
    {
        var update = new double[shape.Sums.Length];
        var at = shape.Sums.Entries.Select(entry => entry.Offset).ToArray();
        var plan = shape.Model.Entries[2].Offset;
        for (var row = 0; row < data.Count; row++)
        {
            var bins = BinsOf(data, row);
            var (slopes, curvatures) = Slopes(data, row, Outputs(bins));
            for (var i = 0; i < shape.Depth * 8; i++)
            {
                if (Grown - (i / 8) is >= 0 and var tree && tree < shape.Trees)
                {
                    var step = (bins[(int)model[plan + (2 * i)]] + (int)model[plan + (2 * i) + 1]) / 16;
                    var cell = (((Node(bins, tree, i / 8) * 8) + (i % 8)) * 9) + step;
                    AddEach(update, at[1] + cell, shape.Nodes * 72, slopes);
                    update[at[2] + cell]++;
                    update[at[3] + cell] += curvatures.Average();
                }
            }

            if (Grown >= shape.Depth && Grown - shape.Depth < shape.Trees)
            {
                var leaf = Node(bins, Grown - shape.Depth, shape.Depth) - shape.Nodes;
                AddEach(update, at[0] + leaf, shape.Leaves, slopes);
                AddEach(update, at[4] + leaf, shape.Leaves, curvatures);
            }
        }

        return [.. update.Select(sum => sum / data.Count)];
    }

    private static void AddEach(double[] update, int first, int step, double[] values)
    {
        for (var output = 0; output < values.Length; output++)
        {
            update[first + (output * step)] += values[output];
        }
    }

    private static int[] BinsOf(Dataset data, int row)
    {
        var limits = TreeBins.Limits.ToArray();
        return [.. data.Features.Slice(row * data.FeatureCount, data.FeatureCount).ToArray().Select(x => limits.Count(limit => limit < x))];
    }

    private int Node(int[] bins, int tree, int levels)
    {
        var node = 0;
        for (var level = 0; level < levels; level++)
        {
            var split = 2 * ((tree * shape.Nodes) + node);
            node = (2 * node) + (bins[(int)model[split]] <= model[split + 1] ? 1 : 2);
        }

        return node;
    }

    private double[] Outputs(int[] bins)
    {
        var outputs = new double[shape.Outputs];
        for (var tree = 0; tree < Grown - shape.Depth; tree++)
        {
            var leaf = (tree * shape.Leaves) + Node(bins, tree, shape.Depth) - shape.Nodes;
            outputs = [.. outputs.Select((sum, output) => sum + model[(2 * shape.Trees * shape.Nodes) + (leaf * shape.Outputs) + output])];
        }

        return outputs;
    }

    private (double[] Slopes, double[] Curvatures) Slopes(Dataset data, int row, double[] outputs)
    {
        if (data.HasNumbers)
        {
            var errors = outputs.Select((z, output) => data.Targets.Span[(row * outputs.Length) + output] - z).ToArray();
            var weights = errors.Select(error => Math.Min(1, delta / Math.Abs(error))).ToArray();
            return ([.. errors.Zip(weights, (error, weight) => error * weight)], weights);
        }

        var chances = outputs.Select(z => Math.Exp(z) / outputs.Sum(Math.Exp)).ToArray();
        return ([.. chances.Select((p, output) => (output == data.Labels.Span[row] ? 1 : 0) - p)], [.. chances.Select(p => p * (1 - p))]);
    }
}
