using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// A key pair with which two clients agree on a secret over a channel that others read: ECDH on P-256, then HKDF with SHA-256.
/// </summary>
/// <remarks>Use a pair for one round only. If a client drops out, its private key is revealed and must protect nothing else.</remarks>
/// <seealso href="https://doi.org/10.1145/3133956.3133982">Bonawitz et al. 2017, section 3: key agreement</seealso>
internal sealed class AgreementKey : IDisposable
{
    private readonly ECDiffieHellman _pair;

    private AgreementKey(ECDiffieHellman pair) => _pair = pair;

    /// <summary>Exports the public key as a SubjectPublicKeyInfo.</summary>
    public byte[] Public() => _pair.ExportSubjectPublicKeyInfo();

    /// <summary>
    /// Exports the private key as PKCS #8. It is split into shares, so that other clients can remove the masks of a client that drops out.
    /// </summary>
    public byte[] Private() => _pair.ExportPkcs8PrivateKey();

    /// <summary>Creates a random key pair.</summary>
    public static AgreementKey Create() => new(ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256));

    /// <summary>Restores a key pair from a recovered private key.</summary>
    /// <exception cref="PayloadException">The bytes are not a private key on P-256.</exception>
    public static AgreementKey Recover(ReadOnlySpan<byte> privateKey) => new(Import(privateKey, isPrivate: true));

    /// <summary>Derives 32 bytes that only the two sides can compute. Another context or purpose gives unrelated bytes.</summary>
    /// <param name="otherPublic">The other side's <see cref="Public"/> key, as received from the network.</param>
    /// <param name="context">A text that both sides know and that is unique to this exchange: job, run and round.</param>
    /// <param name="purpose">What the bytes are for.</param>
    /// <exception cref="PayloadException">The bytes are not a public key on P-256.</exception>
    public byte[] Agree(ReadOnlySpan<byte> otherPublic, string context, string purpose)
    {
        using var other = Import(otherPublic, isPrivate: false);
        using var otherKey = other.PublicKey;
        var secret = _pair.DeriveRawSecretAgreement(otherKey);
        var key = HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            secret,
            MaskStream.KeyBytes,
            Encoding.UTF8.GetBytes(context),
            Encoding.UTF8.GetBytes(purpose)
        );
        CryptographicOperations.ZeroMemory(secret);
        return key;
    }

    public void Dispose() => _pair.Dispose();

    private static ECDiffieHellman Import(ReadOnlySpan<byte> bytes, bool isPrivate)
    {
        var pair = ECDiffieHellman.Create();
        try
        {
            var read = 0;
            if (isPrivate)
            {
                pair.ImportPkcs8PrivateKey(bytes, out read);
            }
            else
            {
                pair.ImportSubjectPublicKeyInfo(bytes, out read);
            }

            if (
                read == bytes.Length
                && pair.ExportParameters(includePrivateParameters: false).Curve.Oid.Value == ECCurve.NamedCurves.nistP256.Oid.Value
            )
            {
                return pair;
            }
        }
        catch (CryptographicException error)
        {
            pair.Dispose();
            throw new PayloadException($"not a key on P-256: {error.Message}", error);
        }

        pair.Dispose();
        throw new PayloadException("not a key on P-256, or bytes follow it");
    }
}
