namespace FlameEdge.Federated.Privacy;

/// <summary>The public data of a member of a secure sum.</summary>
/// <param name="Index">The member's index, in 1..255. It identifies its shares and decides the sign of its masks.</param>
/// <param name="MaskKey">The public key from which its pairwise masks are derived.</param>
/// <param name="ShareKey">The public key for encrypting shares to it. Its private key is never revealed, so the shares stay secret.</param>
internal sealed record SecureMember(byte Index, byte[] MaskKey, byte[] ShareKey);

/// <summary>A member's shares of another member's two secrets. They pass through the server encrypted.</summary>
/// <param name="Seed">The share of the seed of the other member's own mask.</param>
/// <param name="Key">The share of the other member's private mask key.</param>
internal sealed record MemberShares(SecretShare Seed, SecretShare Key);

/// <summary>The shares that a member reveals to unmask a sum. For each member, it reveals the share of one secret, never of both.</summary>
/// <param name="Seeds">Seed shares of the members whose update is in the sum, by index.</param>
/// <param name="Keys">Key shares of the members whose update is not in the sum, by index.</param>
internal sealed record SecureReveal(IReadOnlyDictionary<byte, SecretShare> Seeds, IReadOnlyDictionary<byte, SecretShare> Keys);
