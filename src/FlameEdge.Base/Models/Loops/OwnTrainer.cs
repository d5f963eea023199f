namespace FlameEdge.Models.Loops;

/// <summary>Your own training loop, for a job with <c>model: { kind: own }</c>. FlameEdge only moves its weights.</summary>
/// <remarks>Calls never overlap, but may come from different threads. The weights hold the job's model before each call.</remarks>
/// <param name="weights">The weights that the loop changes.</param>
/// <param name="rows">The number of rows that it learns from, from 1 to 2³¹ − 1. It is the weight of its updates.</param>
public sealed class OwnTrainer(IWeights weights, long rows)
{
    /// <summary>Creates a loop whose weights are named arrays, which it changes in place.</summary>
    public OwnTrainer(IReadOnlyDictionary<string, float[]> weights, long rows)
        : this(new ArrayWeights(weights), rows) { }

    /// <summary>Trains for one round. The result may have <c>loss</c> and <c>steps</c>.</summary>
    public required Func<TrainerRound, Dictionary<string, double>> Train { get; init; }

    /// <summary>Scores the weights: <c>rows</c>, and any other numbers, which are averaged by rows. Null for no score.</summary>
    public Func<Dictionary<string, double>>? Evaluate { get; init; }

    /// <summary>Called once when the worker ends. After a completed job the weights hold its result, so save them here.</summary>
    public Action? Close { get; init; }

    internal IWeights Weights { get; } = weights;

    internal long Rows { get; } = rows;
}
