using FlameEdge.Diagnostics;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// The server's side of one round of secure aggregation. It adds masked updates, then removes the masks with the shares that members
/// reveal.
/// </summary>
/// <remarks>
/// A member's own mask is removed if its update is in the sum, even if it dropped out later. The pairwise masks of a member that never
/// uploaded are removed from its partners' updates. Memory: 8 bytes per value, for any number of members. Not thread-safe.
/// </remarks>
/// <seealso href="https://doi.org/10.1145/3133956.3133982">Bonawitz et al. 2017, figure 4, the server's column</seealso>
internal sealed class SecureSum
{
    private readonly MaskedRing _ring;
    private readonly ulong[] _sum;
    private readonly string _context;
    private readonly int _threshold;
    private readonly Dictionary<byte, SecureMember> _partners;
    private readonly HashSet<byte> _counted = [];

    /// <param name="ring">The ring of the round.</param>
    /// <param name="length">The number of values of an update.</param>
    /// <param name="partners">Members that shared their secrets: those whose masks are in the updates.</param>
    /// <param name="threshold">The threshold t that the members use.</param>
    /// <param name="context">The context that the members use.</param>
    public SecureSum(MaskedRing ring, int length, IEnumerable<SecureMember> partners, int threshold, string context)
    {
        _ring = ring;
        _sum = new ulong[length];
        _threshold = threshold;
        _context = context;
        _partners = partners.ToDictionary(member => member.Index);
    }

    /// <summary>The members whose updates are in the sum.</summary>
    public IReadOnlyCollection<byte> Counted => _counted;

    /// <summary>The members whose updates are not in the sum. The others are asked to reveal the shares of their keys.</summary>
    public IReadOnlyCollection<byte> Dropped => [.. _partners.Keys.Where(index => !_counted.Contains(index)).Order()];

    /// <summary>Adds a masked update.</summary>
    /// <exception cref="PayloadException">The sender is no partner or was counted already, or the length differs.</exception>
    public void Add(byte index, ReadOnlySpan<ulong> masked)
    {
        if (!_partners.ContainsKey(index) || masked.Length != _sum.Length || !_counted.Add(index))
        {
            throw new PayloadException(
                $"member {index} sent {masked.Length} masked values, but it is not a partner, has already been counted, or must send {_sum.Length} values"
            );
        }

        _ring.Add(masked, _sum);
    }

    /// <summary>Takes the masks off and returns the sum of the updates, exact to their rounding.</summary>
    /// <param name="reveals">The revealed shares by member index; at least as many as the threshold.</param>
    /// <exception cref="PayloadException">
    /// There are too few reveals, a share is missing or has the wrong index, or the shares do not give a member's secret.
    /// </exception>
    public double[] Finish(IReadOnlyDictionary<byte, SecureReveal> reveals)
    {
        var sum = _sum.ToArray();
        var mask = new ulong[_sum.Length];
        foreach (var index in _counted)
        {
            MaskStream.Fill(Secret(reveals, reveal => reveal.Seeds, index, MaskStream.KeyBytes), mask);
            _ring.Subtract(mask, sum);
        }

        foreach (var index in Dropped)
        {
            using var key = AgreementKey.Recover(Secret(reveals, reveal => reveal.Keys, index, null));
            if (!key.Public().AsSpan().SequenceEqual(_partners[index].MaskKey))
            {
                throw new PayloadException(
                    $"the shares of member {index} give another key than it announced: a member revealed a false share"
                );
            }

            foreach (var partner in _counted)
            {
                // The missing member's side of the mask cancels the partner's.
                MaskStream.Fill(SecureClient.PairKey(key, index, _partners[partner], _context), mask);
                _ring.ApplyPair(index, partner, mask, sum);
            }
        }

        var values = new double[sum.Length];
        _ring.Decode(sum, values);
        return values;
    }

    private byte[] Secret(
        IReadOnlyDictionary<byte, SecureReveal> reveals,
        Func<SecureReveal, IReadOnlyDictionary<byte, SecretShare>> kind,
        byte index,
        int? length
    )
    {
        var shares = new List<SecretShare>();
        foreach (var (member, reveal) in reveals)
        {
            if (_partners.ContainsKey(member) && kind(reveal).TryGetValue(index, out var share) && share.Index == member)
            {
                shares.Add(share);
            }
        }

        var secret = SecretShares.Combine(shares, _threshold);
        return length is null || secret.Length == length
            ? secret
            : throw new PayloadException($"the shares of member {index} give {secret.Length} bytes, not {length}");
    }
}
