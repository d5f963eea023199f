using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;

namespace FlameEdge.Federated;

/// <summary>The round records of a run. A job may run for months, so only the newest are in memory; the others are on disk.</summary>
internal sealed class RoundHistory(Checkpoints checkpoints)
{
    private const int InMemory = 1000;
    private readonly List<RoundResult> _newest = [];

    /// <summary>Rounds so far.</summary>
    public int Count { get; private set; }

    /// <summary>The number of rounds that ended with a new model.</summary>
    public int Completed { get; private set; }

    /// <summary>The durations of all rounds together.</summary>
    public double Seconds { get; private set; }

    /// <summary>True if rounds have ended, and none with a new model.</summary>
    public bool HasOnlyFailedRounds => Count > 0 && Completed == 0;

    /// <summary>One of the newest records.</summary>
    public RoundResult this[int index]
    {
        get => _newest[index - Count + _newest.Count];
        set => _newest[index - Count + _newest.Count] = value;
    }

    /// <summary>Adds the next round's record.</summary>
    public void Add(RoundResult round)
    {
        Count++;
        Seconds += round.Seconds;
        Completed += round.Outcome == RoundOutcome.Completed ? 1 : 0;
        _newest.Add(round);
        if (_newest.Count > InMemory)
        {
            _newest.RemoveAt(0);
        }
    }

    /// <summary>Changes the newest records, and returns those for which <paramref name="change"/> has given another object.</summary>
    public List<RoundResult> Change(Func<RoundResult, RoundResult> change)
    {
        List<RoundResult> changed = [];
        for (var index = 0; index < _newest.Count; index++)
        {
            var next = change(_newest[index]);
            if (!ReferenceEquals(next, _newest[index]))
            {
                _newest[index] = next;
                changed.Add(next);
            }
        }

        return changed;
    }

    /// <summary>All records in order.</summary>
    public async Task<IReadOnlyList<RoundResult>> AllAsync(CancellationToken cancellationToken) =>
        _newest.Count == Count ? _newest : [.. await checkpoints.RoundsAsync(_newest[0].Round - 1, cancellationToken), .. _newest];
}
