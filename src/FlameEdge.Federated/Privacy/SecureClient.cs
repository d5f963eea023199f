using System.Security.Cryptography;
using FlameEdge.Diagnostics;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// A member's side of one round of secure aggregation. It sends y = x + PRG(own seed) ± PRG(key with each other member), so the server
/// learns only the sum. Its two secrets are shared beforehand, so any t members can remove its masks if it drops out.
/// </summary>
/// <remarks>
/// It protects against a server that follows the protocol but reads everything. With t above two thirds of the members, a server that lies
/// about dropouts cannot learn both secrets of a member either. Use one object per round. Not thread-safe.
/// </remarks>
/// <seealso href="https://doi.org/10.1145/3133956.3133982">Bonawitz et al. 2017, figure 4, rounds 0 to 4 without signatures (the broker
/// authenticates members)</seealso>
internal sealed class SecureClient : IDisposable
{
    private readonly byte _index;
    private readonly MaskedRing _ring;
    private readonly string _context;
    private readonly int _threshold;
    private readonly AgreementKey _maskKey = AgreementKey.Create();
    private readonly AgreementKey _shareKey = AgreementKey.Create();
    private readonly byte[] _seed = RandomNumberGenerator.GetBytes(MaskStream.KeyBytes);
    private readonly Dictionary<byte, SecureMember> _members = [];
    private readonly Dictionary<byte, MemberShares> _shares = [];
    private bool _revealed;

    /// <param name="index">This member's index, in 1..255.</param>
    /// <param name="ring">The ring of the round.</param>
    /// <param name="threshold">t, the number of members that together can remove masks; at least 2.</param>
    /// <param name="context">A text that is unique to this exchange: job, run and round.</param>
    public SecureClient(byte index, MaskedRing ring, int threshold, string context)
    {
        ArgumentOutOfRangeException.ThrowIfZero(index);
        ArgumentOutOfRangeException.ThrowIfLessThan(threshold, 2);
        _index = index;
        _ring = ring;
        _threshold = threshold;
        _context = context;
        Member = new SecureMember(index, _maskKey.Public(), _shareKey.Public());
    }

    /// <summary>The index and the public keys that this member announces.</summary>
    public SecureMember Member { get; }

    /// <summary>Records the round's members. Returns, by index, an encrypted share of both secrets for each other member.</summary>
    /// <exception cref="PayloadException">
    /// There are fewer members than the threshold, an index or key occurs twice, this member is missing, or a key is invalid.
    /// </exception>
    public IReadOnlyDictionary<byte, byte[]> Share(IReadOnlyCollection<SecureMember> members)
    {
        if (
            members.Count < _threshold
            || members.DistinctBy(member => member.Index).Count() < members.Count
            || members.DistinctBy(member => Convert.ToHexString(member.MaskKey)).Count() < members.Count
            || !members.Any(member => member.Index == _index && member.MaskKey.AsSpan().SequenceEqual(Member.MaskKey))
        )
        {
            throw new PayloadException(
                $"a secure sum needs {_threshold} members or more, each once, and member {_index} with its own key among them"
            );
        }

        var last = members.Max(member => member.Index);
        var seeds = SecretShares.Split(_seed, _threshold, last);
        var keys = SecretShares.Split(_maskKey.Private(), _threshold, last);
        var sealedShares = new Dictionary<byte, byte[]>();
        foreach (var member in members)
        {
            _members.Add(member.Index, member);
            var shares = new MemberShares(seeds[member.Index - 1], keys[member.Index - 1]);
            if (member.Index == _index)
            {
                _shares[_index] = shares;
            }
            else
            {
                sealedShares[member.Index] = SealedShares.Seal(
                    shares,
                    _shareKey.Agree(member.ShareKey, _context, SealedShares.Purpose(_index, member.Index))
                );
            }
        }

        return sealedShares;
    }

    /// <summary>Decrypts and keeps the shares that another member sent to this one.</summary>
    /// <exception cref="PayloadException">The sender is not a member, or the bytes are not what it encrypted.</exception>
    public void Receive(byte from, ReadOnlySpan<byte> sealedShares)
    {
        if (from == _index || !_members.TryGetValue(from, out var member))
        {
            throw new PayloadException($"shares came from {from}, which is not one of the other members");
        }

        _shares[from] = SealedShares.Open(
            sealedShares,
            _index,
            _shareKey.Agree(member.ShareKey, _context, SealedShares.Purpose(from, _index))
        );
    }

    /// <summary>Returns the masked update to send. It has one pairwise mask for each partner that the server lists.</summary>
    /// <param name="values">The update, already multiplied by its weight.</param>
    /// <param name="partners">The members that sent shares, including this one; at least as many as the threshold.</param>
    /// <exception cref="ArgumentException">A value does not fit the ring.</exception>
    /// <exception cref="PayloadException">There are too few partners, or the shares of one never arrived.</exception>
    public ulong[] Mask(ReadOnlySpan<float> values, IReadOnlyCollection<byte> partners)
    {
        if (
            partners.Distinct().Count() < _threshold
            || !partners.Contains(_index)
            || partners.Any(partner => !_shares.ContainsKey(partner))
        )
        {
            throw new PayloadException($"member {_index} cannot mask: fewer than {_threshold} partners, or without shares of one of them");
        }

        var masked = new ulong[values.Length];
        var mask = new ulong[values.Length];
        _ring.Encode(values, partners.Count, masked);
        MaskStream.Fill(_seed, mask);
        _ring.Add(mask, masked);
        foreach (var partner in partners.Distinct().Where(partner => partner != _index))
        {
            MaskStream.Fill(PairKey(_maskKey, _index, _members[partner], _context), mask);
            _ring.ApplyPair(_index, partner, mask, masked);
        }

        return masked;
    }

    /// <summary>Returns the shares that unmask the sum, after the server has listed the counted and the dropped members.</summary>
    /// <exception cref="PayloadException">
    /// The request is repeated, counts fewer members than the threshold, or asks for both secrets of one member. An honest server never
    /// does so.
    /// </exception>
    public SecureReveal Reveal(IReadOnlyCollection<byte> counted, IReadOnlyCollection<byte> dropped)
    {
        if (
            _revealed
            || counted.Distinct().Count() < _threshold
            || counted.Intersect(dropped).Any()
            || counted.Concat(dropped).Any(index => !_shares.ContainsKey(index))
            || dropped.Contains(_index)
        )
        {
            throw new PayloadException(
                $"member {_index} refuses to reveal: asked twice, below the threshold, or for both secrets of one member"
            );
        }

        _revealed = true;
        return new SecureReveal(
            counted.ToDictionary(index => index, index => _shares[index].Seed),
            dropped.ToDictionary(index => index, index => _shares[index].Key)
        );
    }

    /// <summary>The key of the mask of two members; either side computes the same.</summary>
    internal static byte[] PairKey(AgreementKey own, byte index, SecureMember other, string context) =>
        own.Agree(other.MaskKey, context, $"mask {Math.Min(index, other.Index)} {Math.Max(index, other.Index)}");

    public void Dispose()
    {
        CryptographicOperations.ZeroMemory(_seed);
        _maskKey.Dispose();
        _shareKey.Dispose();
    }
}
