namespace FlameEdge.Models;

/// <summary>A trainer that computes the loss of each row itself, as it must for an own loss.</summary>
internal interface IRowLosses
{
    /// <summary>The loss of every row, in their order.</summary>
    float[] LossesOf(Dataset data, CancellationToken cancellationToken);
}
