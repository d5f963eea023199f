using System.Numerics.Tensors;
using FlameEdge.Collaborative;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>A site as on stored streams: neighbours send it specialists for single classes.</summary>
/// <param name="rows">What the site sees.</param>
/// <param name="site">The site.</param>
/// <param name="others">Its neighbours.</param>
internal sealed class PacketPlayer(LabelledStream rows, Site site, IReadOnlyList<LiveNeighbour> others) : IPlayer
{
    private const int BytesOfRequest = 48;
    private const int WarmUp = 50;

    /// <inheritdoc/>
    public long Bytes { get; private set; }

    /// <inheritdoc/>
    public int Name(int row) => TensorPrimitives.IndexOfMax<float>(site.Predict(rows.Rows[row]));

    /// <inheritdoc/>
    public void Learn(int[] taken)
    {
        site.IsAsking = others.Count > 0 && site.Batches >= WarmUp;
        foreach (var request in site.Learn(rows.Samples(taken), [.. taken.Select(row => rows.Labels[row])]).Requests)
        {
            Bytes += BytesOfRequest;
            var (helper, packet) = others
                .Where(other => !request.Excluded.Contains(other.Name))
                .Select(other => (other.Name, Packet: other.Site.Site.Help(request)))
                .FirstOrDefault(static answer => answer.Packet is not null);
            if (packet is not null)
            {
                Bytes += packet.Length;
                site.Deliver(packet, helper);
                continue;
            }

            foreach (var demand in request.Classes)
            {
                site.Decline(demand.LabelId);
            }
        }
    }
}
