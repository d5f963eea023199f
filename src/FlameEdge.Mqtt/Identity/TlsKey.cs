using System.Security.Cryptography.X509Certificates;

namespace FlameEdge.Mqtt.Identity;

/// <summary>Prepares a certificate's private key for the system's TLS.</summary>
internal static class TlsKey
{
    /// <summary>Returns a certificate that TLS can use. The caller disposes only the result.</summary>
    /// <remarks>
    /// Windows and macOS cannot use a key that exists only in memory, so it passes through PKCS#12 there. OpenSSL can, and that step
    /// would cost more than a handshake.
    /// </remarks>
    public static X509Certificate2 Usable(X509Certificate2 certificate)
    {
        if (OperatingSystem.IsLinux())
        {
            return certificate;
        }

        using (certificate)
        {
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
        }
    }
}
