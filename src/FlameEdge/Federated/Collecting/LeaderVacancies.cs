using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Groups whose leader has left: a moment is theirs, in which the next one may come. A worker that speaks for itself has no successor.</summary>
internal sealed class LeaderVacancies(TimeProvider time)
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(15);
    private readonly Dictionary<string, long> _vacant = new(StringComparer.Ordinal);

    /// <summary>Until the first of these moments is over; null where no group is without a leader.</summary>
    public TimeSpan? Left
    {
        get
        {
            ForgetOver();
            return _vacant.Count == 0 ? null : _vacant.Values.Min(since => s_patience - time.GetElapsedTime(since));
        }
    }

    /// <summary>A member has left the channel.</summary>
    public void Leave(CohortGroups groups, WorkerId worker)
    {
        if (groups.HasRings)
        {
            _vacant[groups.Of(worker)] = time.GetTimestamp();
        }
    }

    /// <summary>A member has come.</summary>
    public void Join(CohortGroups groups, WorkerId worker) => _vacant.Remove(groups.Of(worker));

    /// <summary>True where a successor may still come.</summary>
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
