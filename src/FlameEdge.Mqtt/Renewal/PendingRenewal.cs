using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Mqtt.Identity;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>A member's request for its next certificate, and the check of the answer.</summary>
internal sealed class PendingRenewal : IDisposable
{
    private readonly RenewedFiles _files;
    private readonly ECDsa _key;
    private readonly string _subject;
    private readonly DateTimeOffset _until;

    /// <exception cref="Diagnostics.StateException">The new key cannot be stored.</exception>
    public PendingRenewal(RenewedFiles files, X509Certificate2 present)
    {
        _files = files;
        _key = files.NextKey(present);
        _subject = present.Subject;
        _until = CertificateLife.Of(present).Until;
        Request = SigningRequest.Write(FleetCertificates.NameIn(present), _key);
        Key = SigningRequest.FingerprintOf(new PublicKey(_key));
    }

    /// <summary>The signing request.</summary>
    public string Request { get; }

    /// <summary>The fingerprint of the new key, which an answer names.</summary>
    public string Key { get; }

    /// <summary>Checks a certificate, and stores it if it is the one that was asked for.</summary>
    /// <returns>The reason why the certificate was rejected; null if it was stored.</returns>
    /// <exception cref="Diagnostics.StateException">The certificate cannot be stored.</exception>
    public string? Accept(string pem, X509Certificate2Collection authorities, TimeProvider time)
    {
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(pem);
            var fault = Fault(certificate, authorities, time);
            if (fault is null)
            {
                _files.Keep(certificate, _key);
            }

            return fault;
        }
        catch (CryptographicException)
        {
            return "cannot be read";
        }
    }

    public void Dispose() => _key.Dispose();

    private string? Fault(X509Certificate2 certificate, X509Certificate2Collection authorities, TimeProvider time) =>
        SigningRequest.FingerprintOf(certificate.PublicKey) != Key ? "is for another key"
        : certificate.Subject != _subject ? "is for another name"
        : !FleetCertificates.IsIssued(certificate, authorities, time)
            ? "was issued by another authority, or is not valid by this gateway's clock"
        : CertificateLife.Of(certificate).Until <= _until ? "ends no later than the present one"
        : null;
}
