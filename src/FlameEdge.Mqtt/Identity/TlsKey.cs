using System.Security.Cryptography;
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
    /// <exception cref="CredentialsException">The system cannot store the key.</exception>
    public static X509Certificate2 Usable(X509Certificate2 certificate)
    {
        if (OperatingSystem.IsLinux())
        {
            return certificate;
        }

        try
        {
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
        }
        catch (CryptographicException exception)
        {
            throw new CredentialsException(
                $"this system cannot store the key of {certificate.Subject} for TLS: {exception.Message.TrimEnd('.')}. "
                    + "Run the program as a user whose profile or keychain is loaded",
                exception
            );
        }
        finally
        {
            certificate.Dispose();
        }
    }
}
