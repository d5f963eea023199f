namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>A rule that replaces the mean of a round's updates, if some of them may be hostile.</summary>
/// <remarks>Memory is one tile of values per update, however long they are. Stateless and thread-safe.</remarks>
public interface IRobustRule
{
    /// <summary>The minimum number of updates that the rule needs. With fewer, the round has no result.</summary>
    int MinimumCount { get; }

    /// <summary>Writes the round's change; <paramref name="result"/> has the length of a row.</summary>
    /// <exception cref="ArgumentException">
    /// There are fewer updates than <see cref="MinimumCount"/>, a length differs, or a value is not finite.
    /// </exception>
    void Aggregate(IUpdateRows rows, Span<float> result);
}
