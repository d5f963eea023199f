namespace FlameEdge.Rounds;

/// <summary>How much a model learned from one feature.</summary>
/// <param name="Feature">The feature's name, such as <c>temperature</c> or <c>a1 spectrum 3/16</c>.</param>
/// <param name="Share">Its share of the gains of all splits, in [0, 1].</param>
public sealed record FeatureShare(string Feature, double Share)
{
    /// <summary>The maximum number of features in a retained message.</summary>
    internal const int MaxPosted = 10;
}
