using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Significance;

/// <summary>Extracts a network's knowledge of one class as a small, independent one-against-rest network (§4, our design).</summary>
/// <remarks>
/// It keeps the most significant whole units and repairs them on the helper's rows. It then calibrates the result to log-odds, quantizes
/// it, and tests it on held-out rows.
/// </remarks>
internal sealed class SpecialistExtractor(ISignificance significance, ExtractionSettings settings)
{
    private const int BatchRows = 32;
    private const float RepairRate = 0.02f;

    /// <summary>
    /// Extracts the specialist for <paramref name="label"/> from <paramref name="model"/>. Returns null if there are too few
    /// <paramref name="examples"/>, or the model has no hidden layer. Also returns null if its images are too large for packets; use a
    /// common backbone then.
    /// </summary>
    /// <param name="labelId">Hash of the label's name.</param>
    /// <param name="label">The index of the class in the model.</param>
    /// <param name="model">The network. Its parameters are not changed.</param>
    /// <param name="known">An active stage of the class, which is passed on in place of the network's knowledge; null for none.</param>
    /// <param name="examples">Rows of the class and of others.</param>
    /// <param name="averaging">The averaging that is applied to samples first.</param>
    /// <param name="random">Chooses the rows.</param>
    public ClassKnowledge? Extract(
        ulong labelId,
        int label,
        ISiteModel model,
        Stage? known,
        ExampleStore examples,
        InputAveraging averaging,
        PortableRandom random
    )
    {
        var rows = HeldOutRows.Of(examples, label, settings.Examples, random);
        if (
            rows is null
            || model.Layers.Count < 2
            || model.Layers.Any(layer => layer.Convolution is { } shape && Math.Max(shape.Height, shape.Width) > PacketReader.MaxImageEdge)
        )
        {
            return null;
        }

        var cut = known is not null && known.Averaging == averaging ? SpecialistCut.Of(known) : Cut(model, rows, label, averaging);
        var stage = new Stage(0, cut.Network, averaging, PacketOrigin.Nowhere, cut.Front);
        var mask = settings.ScatteredWeights > 0 ? WeightSelection.Mask(stage, rows, settings.ScatteredWeights) : null;
        Repair(stage, rows, mask, random);
        Calibrate(stage, rows);
        if (!ClassKnowledge.CanHold(stage.Network))
        {
            return null;
        }

        var knowledge = mask is null
            ? ClassKnowledge.Of(labelId, cut.Network, cut.Units, cut.Front, cut.Channels)
            : ClassKnowledge.OfScattered(labelId, cut.Network, cut.Front, cut.Channels);
        return knowledge with { Origin = known?.Origin.ModelHash ?? 0, Claims = Test(knowledge, rows, averaging) };
    }

    /// <summary>Trains and tests one linear layer on rows that hold a front's outputs. Returns null if its training diverges.</summary>
    internal ClassKnowledge? Head(ulong labelId, HeldOutRows rows, PortableRandom random)
    {
        var averaging = InputAveraging.None(rows.Positives[0].Length);
        var stage = new Stage(0, DenseNetwork.Drawn(random.NextBits(), [averaging.Inputs, 1]), averaging, PacketOrigin.Nowhere);
        Repair(stage, rows, mask: null, random);
        Calibrate(stage, rows);
        if (!ClassKnowledge.CanHold(stage.Network))
        {
            return null;
        }

        var knowledge = ClassKnowledge.OfScattered(labelId, stage.Network);
        return knowledge with { Claims = Test(knowledge, rows, averaging) };
    }

    /// <summary>
    /// Returns the averaging for specialists of <paramref name="model"/> when a target requests <paramref name="wished"/>. Convolutions get
    /// none, because their windows were learned at full resolution.
    /// </summary>
    public static InputAveraging Averaging(ISiteModel model, InputAveraging wished) =>
        model.Layers is [{ Convolution: not null }, ..] ? wished with { Factor = 1 } : wished;

    /// <summary>
    /// Returns the number of units to keep in each hidden layer of <paramref name="model"/>. The counts come from the settings, or are an
    /// eighth, and shrink in proportion to fit the budget.
    /// </summary>
    public int[] UnitCounts(ISiteModel model, int inputs)
    {
        var convolutions = model.Layers.Count(layer => layer.Convolution is not null);
        int[] wanted =
        [
            .. model
                .Layers.SkipLast(1)
                .Select(
                    (layer, i) =>
                        Wanted(layer, i < convolutions ? settings.Channels : settings.Units, i < convolutions ? i : i - convolutions)
                ),
        ];
        while (SizeBytes(model, inputs, wanted) > settings.BudgetBytes && wanted.Any(units => units > 1))
        {
            wanted = [.. wanted.Select(units => Math.Max(1, units - Math.Max(1, units / 8)))];
        }

        return wanted;
    }

    /// <summary>
    /// Returns the size in bytes of a dense specialist's weights: k (fan-in + 3) for each layer of k units, and k + 6 for the output.
    /// </summary>
    public static int SizeBytes(int inputs, IReadOnlyList<int> units)
    {
        var bytes = 6 + units[^1];
        var below = inputs;
        foreach (var count in units)
        {
            bytes += count * (below + 3);
            below = count;
        }

        return bytes;
    }

    private static int Wanted(UnitLayer layer, IReadOnlyList<int> settings, int index) =>
        Math.Min(layer.Outputs, index < settings.Count ? settings[index] : Math.Max(2, (layer.Outputs + 7) / 8));

    private static int SizeBytes(ISiteModel model, int inputs, int[] counts)
    {
        var bytes = 0;
        var below = inputs;
        var convolutions = 0;
        foreach (var (layer, count) in model.Layers.TakeWhile(layer => layer.Convolution is not null).Zip(counts))
        {
            var shape = layer.Convolution!; // TakeWhile passes only convolutions.
            var channels = convolutions == 0 ? shape.Channels : counts[convolutions - 1];
            bytes += count * ((channels * shape.Window * shape.Window) + 3);
            below = count * shape.PooledHigh * shape.PooledWide;
            convolutions++;
        }

        return bytes + SizeBytes(below, [.. counts.Skip(convolutions)]);
    }

    private SpecialistCut Cut(ISiteModel model, HeldOutRows rows, int label, InputAveraging averaging) =>
        Cut(model, new ClassSample(label, BinaryTraining.Stack(rows.Positives), BinaryTraining.Stack(rows.Negatives)), averaging);

    /// <summary>Extracts the most significant units for a class, without repairing them.</summary>
    internal SpecialistCut Cut(ISiteModel model, ClassSample sample, InputAveraging averaging)
    {
        var counts =
            settings.ScatteredWeights > 0
                ?
                [
                    .. model
                        .Layers.SkipLast(1)
                        .Select((layer, i) => layer.Convolution is null ? layer.Outputs : UnitCounts(model, averaging.Outputs)[i]),
                ]
                : UnitCounts(model, averaging.Outputs);
        UnitChoice[] kept =
        [
            .. significance.Score(model, sample).Select((layer, i) => new UnitChoice(layer.Length, Best(layer, counts[i]))),
        ];
        return SpecialistCut.Of(model, sample, kept, averaging);
    }

    // Returns the indices of the largest scores, in ascending order. On a tie, the lower index wins.
    private static int[] Best(float[] scores, int count) =>
        [.. Enumerable.Range(0, scores.Length).OrderByDescending(unit => scores[unit]).ThenBy(unit => unit).Take(count).Order()];

    private void Repair(Stage stage, HeldOutRows rows, float[]? mask, PortableRandom random)
    {
        if (mask is not null)
        {
            WeightSelection.Apply(stage, mask);
        }

        float[][] pool = [.. rows.Positives, .. rows.Negatives];
        float[][] inputs = [.. pool.Select(row => stage.Inputs(row).ToArray())];
        var positive = (float)pool.Length / (2 * rows.Positives.Count);
        var negative = -(float)pool.Length / (2 * rows.Negatives.Count);
        var order = new BatchOrder(pool.Length, BatchRows);
        order.Start(random.NextBits());
        var width = stage.Network.FeatureCount;
        stage.Network.LearningRate = RepairRate;
        for (var step = 0; step < settings.RepairEpochs * order.BatchesPerEpoch; step++)
        {
            var batch = order.Next();
            var weights = new float[batch.Length];
            var drawn = new float[batch.Length * width];
            for (var i = 0; i < batch.Length; i++)
            {
                inputs[batch[i]].CopyTo(drawn, i * width);
                weights[i] = (batch[i] < rows.Positives.Count ? positive : negative) / batch.Length;
            }

            BinaryTraining.Step(stage.Network, drawn, weights);
            if (mask is not null)
            {
                WeightSelection.Apply(stage, mask);
            }
        }
    }

    private static void Calibrate(Stage stage, HeldOutRows rows)
    {
        LineSearch.Fit(
            [stage],
            [stage.Score(BinaryTraining.Stack(rows.HeldPositives)).ToArray()],
            [stage.Score(BinaryTraining.Stack(rows.HeldNegatives)).ToArray()]
        );
        var parameters = stage.Network.Parameters.ToArray();
        foreach (ref var weight in parameters.AsSpan(stage.Network.Layers[^1].Offset))
        {
            weight *= stage.Slope;
        }

        parameters[^1] += stage.Offset;
        stage.Network.Load(parameters);
    }

    private static KnowledgeClaims Test(ClassKnowledge knowledge, HeldOutRows rows, InputAveraging averaging)
    {
        var stage = new Stage(0, knowledge.Restore(), averaging, PacketOrigin.Nowhere, knowledge.RestoreFront());
        var positives = stage.Score(BinaryTraining.Stack(rows.HeldPositives)).ToArray();
        var negatives = stage.Score(BinaryTraining.Stack(rows.HeldNegatives)).ToArray();
        var balanced = (BinaryTraining.PositiveRate(positives) + 1 - BinaryTraining.PositiveRate(negatives)) / 2;
        return new KnowledgeClaims(
            BinaryTraining.Auc(positives, negatives),
            balanced,
            rows.Positives.Count + positives.Length,
            rows.Negatives.Count + negatives.Length,
            rows.Rest
        );
    }
}
