using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Sums the scores of one model, counting each worker once. Not thread-safe.</summary>
/// <param name="run">The model's run.</param>
/// <param name="round">The round in which the model was sent.</param>
/// <param name="expected">The workers that were asked.</param>
internal sealed class ScoreTally(string run, int round, IEnumerable<WorkerId> expected)
{
    private readonly HashSet<WorkerId> _missing = [.. expected];
    private readonly SortedDictionary<
        string,
        (double? Loss, IReadOnlyDictionary<string, NamedSum>? Named, IReadOnlyDictionary<string, SiteScore>? Sites)
    > _sums = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource _whole = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Dictionary<WorkerId, (int Trainers, int WithoutRows)> _counts = [];
    private HeldScore? _sum;

    /// <summary>Completes when all expected workers have answered.</summary>
    public Task Whole => _whole.Task;

    /// <summary>The expected workers that have not answered.</summary>
    public IReadOnlySet<WorkerId> Missing => _missing;

    /// <summary>The sum so far, which may have no rows, with the numbers of trainers that have answered.</summary>
    public HeldScore Sum =>
        (OfRows ?? HeldScore.None(run)) with
        {
            Trainers = Total(static counts => counts.Trainers),
            WithoutRows = Total(static counts => counts.WithoutRows),
        };

    // Fractions are added in the order of names, so the order of arrival changes no digit.
    private HeldScore? OfRows =>
        _sum is null
            ? null
            : _sum with
            {
                Loss = HeldScore.Finite(_sums.Values.Select(static sums => sums.Loss).Aggregate(static (total, loss) => total + loss)),
                Named = _sums.Values.Select(static sums => sums.Named).OfType<IReadOnlyDictionary<string, NamedSum>>().ToList()
                    is [_, ..] named
                    ? NamedSum.Total(named)
                    : null,
                Sites = SiteScores.Bounded(
                    _sums.Values.SelectMany(static sums => sums.Sites ?? Enumerable.Empty<KeyValuePair<string, SiteScore>>())
                ),
            };

    /// <summary>Adds a worker's score, unless it is of another model.</summary>
    public void Add(WorkerId worker, int scored, HeldScore score)
    {
        if (scored != round || score.Run != run)
        {
            return;
        }

        if (score.Rows > 0 && _sums.TryAdd(worker.Value, (score.Loss, score.Named, score.Sites)))
        {
            _sum = _sum?.Plus(score) ?? score;
            _counts[worker] = (score.Trainers, score.WithoutRows);
        }
        else
        {
            _counts.TryAdd(worker, (0, score.WithoutRows));
        }

        _missing.Remove(worker);
        if (_missing.Count == 0)
        {
            _whole.TrySetResult();
        }
    }

    private int Total(Func<(int Trainers, int WithoutRows), long> count) => (int)Math.Min(_counts.Values.Sum(count), int.MaxValue);
}
