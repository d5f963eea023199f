using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Identity;

/// <summary>A request for a certificate.</summary>
/// <param name="Name">The agent, operator, controller or broker: the certificate's common name, and with mutual TLS its MQTT user.</param>
internal sealed record IdentityRequest(string Name)
{
    private static readonly Oid s_serverAuthentication = new("1.3.6.1.5.5.7.3.1");
    private static readonly Oid s_clientAuthentication = new("1.3.6.1.5.5.7.3.2");

    /// <summary>True for a broker; false for a client.</summary>
    public bool IsServer { get; init; }

    /// <summary>The broker's host names and addresses. If the list is empty, a broker's own name is used.</summary>
    public IReadOnlyList<string> Hosts { get; init; } = [];

    /// <summary>How long the certificate is valid. The default is 30 days.</summary>
    public TimeSpan Lifetime { get; init; } = TimeSpan.FromDays(30);

    /// <summary>Builds the request that the authority signs.</summary>
    internal CertificateRequest ToRequest(PublicKey key)
    {
        var request = new CertificateRequest(new X500DistinguishedName($"CN={Name}"), key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(
                certificateAuthority: false,
                hasPathLengthConstraint: false,
                pathLengthConstraint: 0,
                critical: true
            )
        );
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true));
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension([IsServer ? s_serverAuthentication : s_clientAuthentication], critical: false)
        );
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        var hosts = IsServer && Hosts.Count == 0 ? [Name] : Hosts;
        if (hosts.Count > 0)
        {
            request.CertificateExtensions.Add(Alternatives(hosts));
        }

        return request;
    }

    private static X509Extension Alternatives(IReadOnlyList<string> hosts)
    {
        var names = new SubjectAlternativeNameBuilder();
        foreach (var host in hosts)
        {
            if (IPAddress.TryParse(host, out var address))
            {
                names.AddIpAddress(address);
            }
            else if (Uri.CheckHostName(host) == UriHostNameType.Dns)
            {
                names.AddDnsName(host);
            }
            else
            {
                throw new TopologyException($"'{host}' is not a host: write a name such as broker.plant.local, or an address");
            }
        }

        return names.Build();
    }
}
