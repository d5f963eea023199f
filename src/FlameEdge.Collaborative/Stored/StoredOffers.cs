using FlameEdge.Collaborative.Directory;

namespace FlameEdge.Collaborative.Stored;

/// <summary>
/// The packets that the right helper sends in a workload with bad packets (W7). A table decides whether each packet of a class is good,
/// faulty or missing.
/// </summary>
/// <param name="faults">The fault of each packet; null for an honest one. After the last entry, no packet is sent.</param>
/// <param name="seed">The seed of the stream.</param>
/// <param name="other">A class that the helper knows and no site asks for. It is sent under a false name.</param>
internal sealed class StoredOffers(IReadOnlyList<string?> faults, int seed, ulong other)
{
    /// <summary>The number of the site that sends the packets.</summary>
    public const int Helper = 1;

    private readonly Dictionary<ulong, int> _taken = [];

    /// <summary>
    /// Returns the next packet for a request of one class, made from the helper's real answer. Returns null if there is none.
    /// </summary>
    public byte[]? Next(KnowledgeRequest request, Func<KnowledgeRequest, byte[]?> answer)
    {
        var label = request.Classes[0].LabelId;
        var place = _taken.GetValueOrDefault(label);
        _taken[label] = place + 1;
        return place < faults.Count && answer(request) is { } packet
            ? Faults.Apply(
                faults[place],
                packet,
                () => answer(request with { Classes = [new ClassDemand(other, 1)] }),
                (ulong)((seed * 1000) + place)
            )
            : null;
    }
}
