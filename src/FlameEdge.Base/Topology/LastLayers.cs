namespace FlameEdge.Topology;

/// <summary>The values of <see cref="ModelSpec.LastLayer"/>.</summary>
internal static class LastLayers
{
    public const string Solved = "solved";
    public const string Scaled = "scaled";

    /// <summary>The default <c>rounds.largestValue</c> of a solved model. Its sums hold the squares of features.</summary>
    public const double LargestSum = 1e8;

    /// <summary>The rounds that a solved model needs. Good parts need a second one, for the usual distance at each place.</summary>
    public static int RoundsOf(PredictionKind predicts) => predicts == PredictionKind.Input ? 2 : 1;
}
