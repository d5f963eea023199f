using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;
using FlameEdge.State;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>
/// Stores a member's renewed certificate and its next key. They are in the state folder, the only one that a service can write.
/// </summary>
/// <remarks><code>
/// renewed.pem       certificate and key in one file, so that a kill leaves a pair that fits
/// next.SERIAL.key   the key for which the certificate SERIAL asks
/// </code></remarks>
internal sealed class RenewedFiles(string folder)
{
    /// <summary>The name of the folder within a state folder.</summary>
    public const string FolderName = "certificates";

    /// <summary>The file with the renewed certificate and its key.</summary>
    public string Pair => Path.Combine(folder, "renewed.pem");

    /// <summary>
    /// The key for the next certificate. It is stored before the request is sent, so that the answer still fits after a restart.
    /// </summary>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public ECDsa NextKey(X509Certificate2 present)
    {
        IdentityFolder.MakeFolder(folder);
        return OwnKey.ReadOrCreate(Path.Combine(folder, $"next.{present.SerialNumber}.key"));
    }

    /// <summary>Stores a new certificate with its key, and deletes the keys that waited for one.</summary>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public void Keep(X509Certificate2 certificate, ECDsa key)
    {
        var text = $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}";
        IdentityFolder.Put(Pair, text, IdentityFolder.OwnerOnly, overwrite: true);
        DurableFile.FlushFolderOf(Pair);
        foreach (var file in Directory.GetFiles(folder, "next.*"))
        {
            IdentityFolder.Delete(file);
        }
    }

    /// <summary>
    /// Returns the start of the renewed certificate's validity; null if there is no such certificate, or if it has another name or
    /// authority.
    /// </summary>
    /// <param name="configured">The certificate that the configuration names; null if it cannot be read.</param>
    /// <param name="authorities">The authorities of the fleet.</param>
    public DateTimeOffset? Beginning(X509Certificate2? configured, X509Certificate2Collection authorities)
    {
        using var renewed = FleetCertificates.TryLoad(Pair);
        if (renewed is null || (configured is not null && configured.Subject != renewed.Subject))
        {
            return null;
        }

        // Verify at the middle of its lifetime, so that the error can still name an expired certificate.
        var life = CertificateLife.Of(renewed);
        return FleetCertificates.IsIssued(renewed, authorities, life.Until - (life.Length / 2)) ? life.From : null;
    }
}
