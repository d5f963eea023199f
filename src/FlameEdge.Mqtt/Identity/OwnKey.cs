using System.Security.Cryptography;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Mqtt.Identity;

/// <summary>A private key that a gateway creates itself. The key never leaves the gateway.</summary>
internal static class OwnKey
{
    /// <summary>Reads the key of a file. If the file is missing, a new key is stored there first.</summary>
    /// <exception cref="StateException">The file cannot be read or written, or holds no ECDSA key.</exception>
    public static ECDsa ReadOrCreate(string file)
    {
        if (!File.Exists(file))
        {
            using var made = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            IdentityFolder.Put(file, made.ExportPkcs8PrivateKeyPem(), IdentityFolder.OwnerOnly, overwrite: false);
            DurableFile.FlushFolderOf(file);
        }

        var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(File.ReadAllText(file));

            // The export fails if the file holds only a public key.
            _ = key.ExportPkcs8PrivateKey();
            return key;
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException or IOException or UnauthorizedAccessException)
        {
            key.Dispose();
            throw new StateException($"{file} cannot be read as a private ECDSA key in PEM form; move it away to get a new key", error);
        }
    }
}
