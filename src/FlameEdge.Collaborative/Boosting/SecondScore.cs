using FlameEdge.Collaborative.Networks;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>A score for a borrowed class that allows for the difference between two sites (our design).</summary>
/// <remarks>It is the lead of the class's linear discriminant over all others, on the specialist's significant units or inputs.</remarks>
/// <param name="Leads">From the specialist's inputs to the lead over each other class. The least lead is the score.</param>
/// <param name="SwapRatio">See <see cref="MeanGuess.SwapRatio"/>.</param>
internal sealed record SecondScore(DenseNetwork Leads, double SwapRatio)
{
    private const int KnownFrom = 12;
    private const double RidgeShare = 0.05;

    // The guessed mean counts as much as so many rows of the class.
    private const int GuessRows = 4;

    /// <summary>Returns the score; null if the helper has sent no offset from a class that the site knows.</summary>
    /// <param name="stage">The specialist, as it has arrived.</param>
    /// <param name="inputs">For each class, the specialist's inputs for its stored rows.</param>
    /// <param name="isOfInputs">True to compute the score from the inputs, false from the units.</param>
    public static SecondScore? Of(Stage stage, IReadOnlyList<float[]> inputs, bool isOfInputs)
    {
        var units = new SpecialistUnits(stage.Network, isOfInputs);
        var offsets = (isOfInputs ? stage.InputOffsets : stage.Offsets)
            .Where(one => one.Key != stage.Label && RowsOf(one.Key) >= KnownFrom)
            .ToList();
        if (offsets.Count == 0)
        {
            return null;
        }

        var spread = new ClassSpread([.. inputs.Select(rows => units.Of(rows))], units.Width);
        var ridge = (isOfInputs ? spread.RidgeShareOf(units.Width) : RidgeShare) * spread.VarianceOf(..);
        var covariance = spread.CovarianceOf(.., _ => ridge);

        // A known class has rows, so its mean is not null.
        var guess = new MeanGuess(covariance, offsets.ConvertAll(one => new MeanGuess.Known(spread.Means[one.Key]!, one.Value)));
        var (own, rows) = (spread.Means[stage.Label], RowsOf(stage.Label));
        double[] mean = [.. guess.Mean.Select((value, at) => ((GuessRows * value) + (rows * (own?[at] ?? 0))) / (GuessRows + rows))];
        var leads = spread.Means.Where((_, label) => label != stage.Label).OfType<double[]>().Select(LeadOver).ToList();
        var layer = new DenseNetwork(stage.Network.FeatureCount, leads.Count);
        layer.Load([.. leads.SelectMany(static lead => lead.Weights), .. leads.Select(static lead => lead.Bias)]);
        return new(layer, guess.SwapRatio);

        int RowsOf(int label) => inputs[label].Length / stage.Network.FeatureCount;

        (float[] Weights, float Bias) LeadOver(double[] other)
        {
            var weights = covariance.Solve([.. mean.Zip(other, static (from, to) => from - to)]);
            var middle = (PortableSums.Dot<double>(weights, mean) + PortableSums.Dot<double>(weights, other)) / 2;
            return (units.OnInputs(weights), (float)-middle);
        }
    }
}
