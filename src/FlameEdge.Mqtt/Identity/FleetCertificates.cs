using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace FlameEdge.Mqtt.Identity;

/// <summary>Verifies certificates against the fleet's authority.</summary>
internal static class FleetCertificates
{
    private static readonly Oid s_clientAuthentication = new("1.3.6.1.5.5.7.3.2");

    /// <summary>A chain policy that downloads nothing, because an untrusted certificate could name any address.</summary>
    public static X509ChainPolicy Offline() =>
        new()
        {
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            TrustMode = X509ChainTrustMode.CustomRootTrust,
        };

    /// <summary>True if one of these authorities issued the certificate for a client, and it is valid now.</summary>
    public static bool IsIssued(X509Certificate2 shown, X509Certificate2Collection authorities, TimeProvider time) =>
        IsIssued(shown, authorities, time.GetUtcNow());

    /// <summary>True if one of these authorities issued the certificate for a client, and it is valid at the given time.</summary>
    public static bool IsIssued(X509Certificate2 shown, X509Certificate2Collection authorities, DateTimeOffset at)
    {
        using var chain = new X509Chain { ChainPolicy = Offline() };
        chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        chain.ChainPolicy.ApplicationPolicy.Add(s_clientAuthentication);
        chain.ChainPolicy.VerificationTime = at.UtcDateTime;
        return chain.Build(shown);
    }

    /// <summary>The name in a certificate.</summary>
    public static string NameIn(X509Certificate2 certificate) => certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false);

    /// <summary>The host names and addresses in a certificate.</summary>
    public static IReadOnlyList<string> HostsIn(X509Certificate2 certificate) =>
        certificate.Extensions.OfType<X509SubjectAlternativeNameExtension>().FirstOrDefault() is { } hosts
            ? [.. hosts.EnumerateDnsNames(), .. hosts.EnumerateIPAddresses().Select(address => address.ToString())]
            : [];

    /// <summary>The first certificate in a PEM file. The loader of Windows would fail if a key stands before it.</summary>
    public static X509Certificate2 Load(string file) => X509Certificate2.CreateFromPem(File.ReadAllText(file));

    /// <summary>The first certificate in a file; null if it cannot be read.</summary>
    public static X509Certificate2? TryLoad(string file)
    {
        try
        {
            return File.Exists(file) ? Load(file) : null;
        }
        catch (Exception exception) when (exception is CryptographicException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
