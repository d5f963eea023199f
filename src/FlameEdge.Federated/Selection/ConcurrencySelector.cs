using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>
/// FedBuff's selector. It keeps a fixed number of clients busy, and each call fills the free places with random idle clients.
/// </summary>
/// <remarks>Stateful: a chosen client is busy until <see cref="Release"/>, or until it is no longer among the candidates.</remarks>
/// <seealso href="https://arxiv.org/abs/2106.06639">Nguyen et al. 2022, algorithm 1: concurrency C</seealso>
internal sealed class ConcurrencySelector : ISelector
{
    private readonly int _limit;
    private readonly ulong _seed;
    private readonly HashSet<WorkerId> _busy = [];

    /// <param name="limit">C, the number of busy clients; at least 1.</param>
    /// <param name="seed">The job's seed.</param>
    public ConcurrencySelector(int limit, ulong seed)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        _limit = limit;
        _seed = seed;
    }

    /// <summary>The clients that are busy.</summary>
    public IReadOnlyCollection<WorkerId> Busy => _busy;

    /// <summary>Marks a client as idle, because its update has arrived or is no longer awaited.</summary>
    public void Release(WorkerId worker) => _busy.Remove(worker);

    /// <inheritdoc/>
    /// <param name="round">The number of the call, so that each call makes a different draw.</param>
    /// <param name="candidates">All online clients, busy or not.</param>
    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates)
    {
        _busy.IntersectWith(candidates.Select(candidate => candidate.Worker));
        var idle = Draw.ByName(candidates.Where(candidate => !_busy.Contains(candidate.Worker)));
        var chosen = Draw.Uniform(idle, Math.Max(0, _limit - _busy.Count), Draw.Generator(_seed, round));
        _busy.UnionWith(chosen.Select(candidate => candidate.Worker));
        return chosen;
    }
}
