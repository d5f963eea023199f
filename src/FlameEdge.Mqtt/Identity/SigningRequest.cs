using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace FlameEdge.Mqtt.Identity;

/// <summary>A signing request (PKCS #10). The authority uses only its name and key, and ignores all other fields.</summary>
/// <param name="Subject">The requested name, such as <c>CN=press-1</c>.</param>
/// <param name="Key">The public key. The request proves that its sender has the private one.</param>
internal sealed record SigningRequest(string Subject, PublicKey Key)
{
    /// <summary>The maximum number of characters in a request. FlameEdge's requests have about 350.</summary>
    public const int MaxLength = 4096;

    /// <summary>Describes a valid request, for error messages.</summary>
    public const string Form = "a signing request in PEM form, for an ECDSA key on the curve P-256 and signed with that key";

    /// <summary>The request of a member, in PEM form.</summary>
    public static string Write(string name, ECDsa key) =>
        new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256).CreateSigningRequestPem();

    /// <summary>Reads a request; null if the text is not of the <see cref="Form"/>.</summary>
    public static SigningRequest? Read(string text)
    {
        if (text.Length > MaxLength)
        {
            return null;
        }

        try
        {
            var request = CertificateRequest.LoadSigningRequestPem(text, HashAlgorithmName.SHA256);
            using var key = request.PublicKey.GetECDsaPublicKey();
            var curve = key?.ExportParameters(includePrivateParameters: false).Curve;
            return curve is { IsNamed: true } named && named.Oid.Value == ECCurve.NamedCurves.nistP256.Oid.Value
                ? new(request.SubjectName.Name, request.PublicKey)
                : null;
        }
        catch (Exception exception) when (exception is CryptographicException or ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>The SHA-256 fingerprint of a public key.</summary>
    public static string FingerprintOf(PublicKey key) => Convert.ToHexStringLower(SHA256.HashData(key.ExportSubjectPublicKeyInfo()));

    /// <summary>The fingerprint of the key of the certificate in a file.</summary>
    /// <exception cref="Diagnostics.StateException">The file holds no certificate.</exception>
    public static string FingerprintIn(string file)
    {
        using var certificate = IdentityFolder.Load(file);
        return FingerprintOf(certificate.PublicKey);
    }

    /// <summary>True if the subject is this name, with no other fields.</summary>
    public bool IsFor(string name) => Subject == $"CN={name}";
}
