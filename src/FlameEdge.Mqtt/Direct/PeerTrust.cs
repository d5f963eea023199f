using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Provides an agent's certificate for direct connections, and verifies the certificates of peers.</summary>
/// <remarks>
/// An agent with a certificate and a file of authorities uses these. A peer's certificate must then come from that authority and carry the
/// peer's name. Otherwise the agent uses a self-signed certificate, and publishes its fingerprint in its presence note. A peer's identity
/// then depends on the broker.
/// </remarks>
internal sealed class PeerTrust : IDisposable
{
    private static readonly TimeSpan s_lifetime = TimeSpan.FromDays(3650);

    private readonly Credentials _credentials;
    private readonly TimeProvider _time;
    private readonly X509Certificate2? _own;

    public PeerTrust(MqttOptions options, AgentId agent, TimeProvider time)
    {
        _time = time;
        _credentials = new Credentials(options, time);
        _own = options is { CertificateFile: not null, CaFile: not null } ? null : SelfSigned(agent, time);
        Fingerprint = _own is null ? null : FingerprintOf(_own);
    }

    /// <summary>The announced fingerprint of the certificate; null if an authority issued it.</summary>
    public string? Fingerprint { get; }

    /// <summary>Returns the certificate to present to a peer. It is read again for every connection.</summary>
    /// <exception cref="CredentialsException">A file cannot be read, or the certificate is not valid now.</exception>
    public SslStreamCertificateContext Certificate() =>
        // Without a self-signed certificate, a certificate file is configured, so the result is not null.
        SslStreamCertificateContext.Create(_own ?? _credentials.Certificate()!, additionalCertificates: null, offline: true);

    /// <summary>True if the certificate may belong to an agent of this fleet. The greeting names that agent later.</summary>
    public bool MayBeOfFleet(X509Certificate2? shown) => shown is not null && (_own is not null || IsIssued(shown));

    /// <summary>Returns the reason why a certificate does not belong to the agent; null if it does.</summary>
    /// <param name="agent">The expected owner.</param>
    /// <param name="announced">The fingerprint in the agent's presence note; null if there is none.</param>
    public string? Fault(X509Certificate2? shown, AgentId agent, string? announced)
    {
        if (shown is null)
        {
            return "it sent no certificate";
        }

        if (_own is not null)
        {
            return announced is null
                    ? "its certificate was issued by an authority, but this agent has no file of authorities to check it with: "
                        + "give it broker.caFile, certificateFile and keyFile"
                : announced.Equals(FingerprintOf(shown), StringComparison.OrdinalIgnoreCase) ? null
                : "its certificate is not the one that it announced";
        }

        if (!IsIssued(shown))
        {
            return $"its certificate ({shown.Subject}) is not issued by this fleet's authority, or not valid now: issue one with 'flame-edge identity'";
        }

        return FleetCertificates.NameIn(shown) == agent.Value ? null : $"its certificate ({shown.Subject}) is another agent's";
    }

    public void Dispose() => _own?.Dispose();

    // Called only with a file of authorities.
    private bool IsIssued(X509Certificate2 shown) => FleetCertificates.IsIssued(shown, _credentials.Authorities()!, _time);

    private static X509Certificate2 SelfSigned(AgentId agent, TimeProvider time)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = time.GetUtcNow();
        var request = new CertificateRequest($"CN={agent.Value}", key, HashAlgorithmName.SHA256);
        return TlsKey.Usable(request.CreateSelfSigned(now - s_lifetime, now + s_lifetime));
    }

    private static string FingerprintOf(X509Certificate2 certificate) => certificate.GetCertHashString(HashAlgorithmName.SHA256);
}
