using System.IO.Hashing;
using System.Text;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>
/// Chooses a worker's replica by highest random weight. All workers that know the same replicas make the same choice, without messages.
/// </summary>
/// <remarks>
/// Workers are spread evenly on average. If a replica leaves, only its own workers move. A new replica takes its share from all others.
/// </remarks>
/// <seealso href="https://doi.org/10.1109/90.663936">Thaler and Ravishankar 1998, section III</seealso>
internal static class Rendezvous
{
    /// <summary>The replica for a worker, regardless of the order of the list; null if the list is empty.</summary>
    public static WorkerId? Of(WorkerId worker, IEnumerable<WorkerId> replicas)
    {
        WorkerId? best = null;
        var most = 0UL;
        foreach (var replica in replicas)
        {
            // Names contain no spaces, so no two pairs give the same text.
            var weight = XxHash3.HashToUInt64(Encoding.UTF8.GetBytes($"{worker} {replica}"));
            if (best is not { } leader || weight > most || (weight == most && string.CompareOrdinal(replica.Value, leader.Value) < 0))
            {
                best = replica;
                most = weight;
            }
        }

        return best;
    }
}
