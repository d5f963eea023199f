using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>The scores of one model as they come in, each worker's once. Not thread-safe.</summary>
/// <param name="run">The model's run.</param>
/// <param name="round">The round in which it went out.</param>
/// <param name="expected">Who is asked.</param>
internal sealed class ScoreTally(string run, int round, IEnumerable<WorkerId> expected)
{
    private readonly HashSet<WorkerId> _missing = [.. expected];
    private readonly SortedDictionary<string, double?> _losses = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource _whole = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private HeldScore? _sum;

    /// <summary>Completes when everyone who is asked has answered.</summary>
    public Task Whole => _whole.Task;

    /// <summary>The sum so far; null of none. Losses are added in the order of names, so that the order of arrival changes no digit.</summary>
    public HeldScore? Sum =>
        _sum is null ? null : _sum with { Loss = HeldScore.Finite(_losses.Values.Aggregate((total, loss) => total + loss)) };

    /// <summary>Adds a worker's score, unless it is of another model.</summary>
    public void Add(WorkerId worker, int scored, HeldScore score)
    {
        if (scored != round || score.Run != run || !_losses.TryAdd(worker.Value, score.Loss))
        {
            return;
        }

        _sum = _sum?.Plus(score) ?? score;
        _missing.Remove(worker);
        if (_missing.Count == 0)
        {
            _whole.TrySetResult();
        }
    }
}
