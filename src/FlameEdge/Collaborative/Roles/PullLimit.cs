using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>How often one site may be asked by another: cutting knowledge costs work, and nobody may have more of it than a site in need asks for.</summary>
internal sealed class PullLimit(TimeProvider time, int mostPerMinute)
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly Dictionary<WorkerId, Queue<long>> _pulls = [];

    /// <summary>True where the worker may be served now; it has used up one of its turns then.</summary>
    public bool Take(WorkerId worker)
    {
        if (!_pulls.TryGetValue(worker, out var times))
        {
            // Sites come and go for years, each under a new name.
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

        if (times.Count >= mostPerMinute)
        {
            return false;
        }

        times.Enqueue(time.GetTimestamp());
        return true;
    }
}
