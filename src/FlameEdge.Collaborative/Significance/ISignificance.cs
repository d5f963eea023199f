using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Significance;

/// <summary>Scores how much each hidden unit of a network matters for one class.</summary>
public interface ISignificance
{
    /// <summary>
    /// The criterion's name in settings: <c>taylor</c>, <c>fisher</c>, <c>activation</c>, <c>magnitude</c> or <c>random</c>.
    /// </summary>
    string Name { get; }

    /// <summary>Returns the scores of all hidden units as [hidden layers][units]. A larger score means a more significant unit.</summary>
    float[][] Score(ISiteModel model, ClassSample sample);
}

/// <summary>Rows of a class and rows of others.</summary>
/// <param name="Label">The class.</param>
/// <param name="Positives">[rows, features] of the class; at least one row.</param>
/// <param name="Negatives">[rows, features] of other classes; at least one row.</param>
public sealed record ClassSample(int Label, float[] Positives, float[] Negatives);
