using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Mqtt.Identity;

/// <summary>The files of an authority. They are written atomically, and only their owner can read the keys.</summary>
internal sealed class IdentityFolder(string path)
{
    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    public const UnixFileMode Readable = OwnerOnly | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    /// <summary>The path of the authority's certificate, which is public.</summary>
    public string AuthorityCertificate => Path.Combine(path, "ca.pem");

    /// <summary>True if the authority's certificate or key exists.</summary>
    public bool HasAuthority => File.Exists(AuthorityCertificate) || File.Exists(AuthorityKey);

    private string AuthorityKey => Path.Combine(path, "ca.key");

    private string Issued => Path.Combine(path, "issued");

    private string Former => Path.Combine(Issued, "former");

    public void WriteAuthority(string certificate, string key)
    {
        MakeFolder(path);
        Put(AuthorityKey, key, OwnerOnly, overwrite: false);
        Put(AuthorityCertificate, certificate, Readable, overwrite: false);
    }

    public X509Certificate2 ReadAuthority()
    {
        try
        {
            return X509Certificate2.CreateFromPemFile(AuthorityCertificate, AuthorityKey);
        }
        catch (Exception exception)
            when (exception is CryptographicException or ArgumentException or IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"the authority in {path} cannot be used: {exception.Message}; it needs its ca.pem and the ca.key that belongs to it",
                exception
            );
        }
    }

    /// <summary>Stores a member's certificate and key. The former certificate moves to the folder <c>former</c>.</summary>
    /// <param name="name">The member.</param>
    /// <param name="certificate">The certificate in PEM form.</param>
    /// <param name="key">The private key; null if the key stays the same, or exists only on the gateway.</param>
    public void Write(string name, string certificate, string? key)
    {
        MakeFolder(Issued);
        MakeFolder(Former);
        if (Find(name) is { } present)
        {
            Put(Path.Combine(Former, $"{name}.{present.Serial}.pem"), File.ReadAllText(present.CertificateFile), Readable, overwrite: true);
        }

        if (key is not null)
        {
            Put(Path.Combine(Issued, $"{name}.key"), key, OwnerOnly, overwrite: true);
        }

        Put(Path.Combine(Issued, $"{name}.pem"), certificate, Readable, overwrite: true);
    }

    /// <summary>Deletes a member's key, because the next certificate is for another key.</summary>
    public void DeleteKey(string name) => Delete(Path.Combine(Issued, $"{name}.key"));

    /// <summary>Deletes a name's expired former certificates. Otherwise renewals would add files without limit.</summary>
    public void DeleteExpired(string name, DateTimeOffset now) =>
        FormerOf(name).Where(former => former.Expires < now).ToList().ForEach(former => Delete(former.CertificateFile));

    /// <summary>The certificates of a name that were replaced or set aside.</summary>
    public IEnumerable<IssuedIdentity> FormerOf(string name) =>
        Files(Former, $"{name}.*.pem").Select(file => Read(file, name, keyFile: null)).OfType<IssuedIdentity>();

    /// <summary>Sets a certificate aside and deletes its key.</summary>
    public void SetAside(string name)
    {
        if (Find(name) is { } present)
        {
            MakeFolder(Former);
            Move(present.CertificateFile, Path.Combine(Former, $"{name}.{present.Serial}.pem"));
            BusyFile.Delete(Path.Combine(Issued, $"{name}.key"));
        }
    }

    /// <summary>Restores the newest certificate that was set aside. Returns false if there is none.</summary>
    public bool BringBack(string name)
    {
        if (All().Where(former => former.Name == name).MaxBy(former => former.Expires) is not { } newest)
        {
            return false;
        }

        Move(newest.CertificateFile, Path.Combine(Issued, $"{name}.pem"));
        return true;
    }

    /// <summary>The present certificate of a name; null if it has none.</summary>
    public IssuedIdentity? Find(string name) => Read(Path.Combine(Issued, $"{name}.pem"), name, Path.Combine(Issued, $"{name}.key"));

    public IEnumerable<IssuedIdentity> All()
    {
        foreach (var file in Files(Issued))
        {
            if (Read(file, Path.GetFileNameWithoutExtension(file), Path.ChangeExtension(file, "key")) is { } present)
            {
                yield return present;
            }
        }

        foreach (var file in Files(Former))
        {
            // A member's name has no dot, so it ends at the first dot of the file name.
            if (Read(file, Path.GetFileName(file).Split('.')[0], keyFile: null) is { } former)
            {
                yield return former;
            }
        }
    }

    /// <summary>The certificate in a file.</summary>
    public static X509Certificate2 Load(string file) =>
        FleetCertificates.TryLoad(file) ?? throw new StateException($"{file} is not a certificate, or cannot be read; move it away");

    public static void Delete(string file)
    {
        try
        {
            if (File.Exists(file))
            {
                BusyFile.Delete(file);
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{file} cannot be deleted: {exception.Message}", exception);
        }
    }

    private static IEnumerable<string> Files(string folder, string pattern = "*.pem") =>
        Directory.Exists(folder) ? Directory.EnumerateFiles(folder, pattern) : [];

    private static IssuedIdentity? Read(string file, string name, string? keyFile)
    {
        if (!File.Exists(file))
        {
            return null;
        }

        try
        {
            using var certificate = X509CertificateLoader.LoadCertificateFromFile(file);
            var uses = certificate
                .Extensions.OfType<X509EnhancedKeyUsageExtension>()
                .SelectMany(extension => extension.EnhancedKeyUsages.Cast<Oid>());
            return new IssuedIdentity(
                name,
                certificate.SerialNumber,
                new DateTimeOffset(certificate.NotBefore.ToUniversalTime(), TimeSpan.Zero),
                new DateTimeOffset(certificate.NotAfter.ToUniversalTime(), TimeSpan.Zero),
                uses.Any(use => use.Value == ServerAuthentication),
                FleetCertificates.HostsIn(certificate),
                file,
                keyFile
            );
        }
        catch (CryptographicException exception)
        {
            throw new StateException($"{file} is not a certificate: {exception.Message}; move it away", exception);
        }
    }

    private static void Move(string from, string to)
    {
        try
        {
            Rename.File(from, to, overwrite: true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{from} cannot be moved to {to}: {exception.Message}", exception);
        }
    }

    public static void MakeFolder(string folder)
    {
        try
        {
            Directory.CreateDirectory(folder);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"the folder {folder} cannot be made: {exception.Message}", exception);
        }
    }

    /// <summary>Writes a file atomically. The file has the given mode from its creation on.</summary>
    internal static void Put(string file, string text, UnixFileMode mode, bool overwrite)
    {
        var passing = $"{file}.{Guid.NewGuid():n}";
        try
        {
            var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
            if (!OperatingSystem.IsWindows())
            {
                // Set the mode at creation, so that other users can never read a key.
                options.UnixCreateMode = mode;
            }

            using (var stream = new FileStream(passing, options))
            {
                stream.Write(System.Text.Encoding.UTF8.GetBytes(text + "\n"));
                stream.Flush(flushToDisk: true);
            }

            Rename.File(passing, file, overwrite);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Delete(passing);
            throw new StateException($"{file} cannot be written: {exception.Message}", exception);
        }
    }
}
