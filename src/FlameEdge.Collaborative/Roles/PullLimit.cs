using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Limits how often each site may ask for knowledge, because extraction is expensive. The limit is enough for a site that really needs
/// help.
/// </summary>
internal sealed class PullLimit(TimeProvider time, int maxPerMinute)
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly Dictionary<WorkerId, Queue<long>> _pulls = [];

    /// <summary>True if the worker may be served now. The request then counts against its limit.</summary>
    public bool Take(WorkerId worker)
    {
        if (!_pulls.TryGetValue(worker, out var times))
        {
            // Remove idle entries, because sites come and go for years, each under a new name.
            foreach (
                var gone in _pulls.Where(pair => time.GetElapsedTime(pair.Value.Last()) > s_minute).Select(static pair => pair.Key).ToList()
            )
            {
                _pulls.Remove(gone);
            }

            _pulls[worker] = times = new Queue<long>();
        }

        while (times.TryPeek(out var oldest) && time.GetElapsedTime(oldest) > s_minute)
        {
            times.Dequeue();
        }

        if (times.Count >= maxPerMinute)
        {
            return false;
        }

        times.Enqueue(time.GetTimestamp());
        return true;
    }
}
