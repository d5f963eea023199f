using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// Tracks groups whose leader has left. Each gets a short time for a new leader to join. A worker outside a ring has no successor.
/// </summary>
internal sealed class LeaderVacancies(TimeProvider time)
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(15);
    private readonly Dictionary<string, long> _vacant = new(StringComparer.Ordinal);

    /// <summary>The time until the first vacancy expires; null if every group has a leader.</summary>
    public TimeSpan? Left
    {
        get
        {
            ForgetOver();
            return _vacant.Count == 0 ? null : _vacant.Values.Min(since => s_patience - time.GetElapsedTime(since));
        }
    }

    /// <summary>Records that a member has left the channel.</summary>
    public void Leave(CohortGroups groups, WorkerId worker)
    {
        if (groups.HasRings)
        {
            _vacant[groups.Of(worker)] = time.GetTimestamp();
        }
    }

    /// <summary>Records that a member has joined.</summary>
    public void Join(CohortGroups groups, WorkerId worker) => _vacant.Remove(groups.Of(worker));

    /// <summary>True if a new leader of the worker's group may still join.</summary>
    public bool IsAwaited(CohortGroups groups, WorkerId worker)
    {
        ForgetOver();
        return _vacant.ContainsKey(groups.Of(worker));
    }

    private void ForgetOver()
    {
        foreach (var (group, _) in _vacant.Where(entry => time.GetElapsedTime(entry.Value) >= s_patience).ToList())
        {
            _vacant.Remove(group);
        }
    }
}
