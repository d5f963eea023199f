using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Regression;

/// <summary>
/// The additive model of a site that predicts a number. It combines the site's network f with a specialist for each region, which gives a
/// score s and a value v (our design).
/// </summary>
/// <remarks>
/// ŷ = f + Σ g (v − f) / max(1, Σ g), g = σ(s). A specialist decides inside its region, and specialists share the result between regions.
/// Elsewhere the network decides alone. Not thread-safe.
/// </remarks>
internal sealed class RegionEnsemble(ISiteModel model)
{
    private readonly List<RegionStage> _stages = [];

    /// <summary>The own network [features, …, 1].</summary>
    public ISiteModel Model => model;

    /// <summary>The active stages.</summary>
    public IReadOnlyList<RegionStage> Stages => _stages;

    /// <summary>The learning rate of the specialists.</summary>
    public float SpecialistRate { get; init; } = 0.02f;

    /// <summary>Adds a stage.</summary>
    public void Add(RegionStage stage) => _stages.Add(stage);

    /// <summary>Removes a stage.</summary>
    public void Remove(RegionStage stage) => _stages.Remove(stage);

    /// <summary>True if a region has an active stage.</summary>
    public bool Serves(int region) => _stages.Exists(stage => stage.Region == region);

    /// <summary>Values predicted for samples [rows, features], by all stages or without one of them.</summary>
    public float[] Predict(ReadOnlyMemory<float> samples, RegionStage? without = null)
    {
        var values = new float[samples.Length / model.FeatureCount];
        model.Forward(samples, values);
        var outputs = _stages.Where(stage => stage != without).Select(stage => stage.Outputs(samples)).ToArray();
        for (var row = 0; row < values.Length; row++)
        {
            values[row] += Correction(values[row], outputs, row);
        }

        return values;
    }

    /// <summary>
    /// Makes one training step of the network and all stages on half the mean squared error of ŷ. The scores also learn whether a row is in
    /// their region.
    /// </summary>
    public void Learn(ReadOnlyMemory<float> samples, ReadOnlySpan<float> values, ValueRegions regions)
    {
        var rows = values.Length;
        var own = new float[rows];
        model.Forward(samples, own);
        var outputs = _stages.Select(stage => stage.Outputs(samples)).ToArray();
        var slopes = _stages.Select(_ => new float[2 * rows]).ToArray();
        for (var row = 0; row < rows; row++)
        {
            var total = Math.Max(1, Total(outputs, row));
            var slope = (own[row] + Correction(own[row], outputs, row) - values[row]) / rows;
            var left = 1f;
            for (var i = 0; i < outputs.Length; i++)
            {
                var share = Logits.Sigmoid(outputs[i][2 * row]);
                var value = outputs[i][(2 * row) + 1];
                var isInside = regions.Of(values[row]) == _stages[i].Region;
                slopes[i][2 * row] = (slope * (value - own[row]) * share * (1 - share) / total) + ((share - (isInside ? 1 : 0)) / rows);
                slopes[i][(2 * row) + 1] = slope * share / total;
                left -= share / total;
            }

            own[row] = slope * left;
        }

        model.Step(own);
        for (var i = 0; i < slopes.Length; i++)
        {
            _stages[i].Network.LearningRate = SpecialistRate;
            _stages[i].Network.Step(slopes[i]);
        }
    }

    private static float Correction(float own, float[][] outputs, int row)
    {
        var sum = 0f;
        foreach (var output in outputs)
        {
            sum += Logits.Sigmoid(output[2 * row]) * (output[(2 * row) + 1] - own);
        }

        return sum / Math.Max(1, Total(outputs, row));
    }

    private static float Total(float[][] outputs, int row) => outputs.Sum(output => Logits.Sigmoid(output[2 * row]));
}
