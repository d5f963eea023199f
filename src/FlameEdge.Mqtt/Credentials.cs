using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Mqtt.Renewal;

namespace FlameEdge.Mqtt;

/// <summary>An agent's certificate, key, password and trusted authorities. The files are read again at every connect.</summary>
internal sealed class Credentials(MqttOptions options, TimeProvider time)
{
    /// <summary>The files of renewed certificates; null if the program does not renew its own certificate.</summary>
    public RenewedFiles? Renewed { get; } =
        options is { RenewalFolder: { } folder, CertificateFile: not null, CaFile: not null } ? new(folder) : null;

    /// <summary>The authorities trusted for the broker's certificate; null for those of the system.</summary>
    /// <exception cref="CredentialsException">The file cannot be read or holds no certificate.</exception>
    public X509Certificate2Collection? Authorities()
    {
        if (options.CaFile is not { } file)
        {
            return null;
        }

        var authorities = new X509Certificate2Collection();
        Reading("authorities", file, () => authorities.ImportFromPemFile(file));
        return authorities.Count > 0
            ? authorities
            : throw new CredentialsException(
                $"the authorities' file {file} holds no certificate; it needs a PEM text that begins with -----BEGIN CERTIFICATE-----"
            );
    }

    /// <summary>This agent's certificate with its key; null if it has none.</summary>
    /// <exception cref="CredentialsException">
    /// A file cannot be read, the key belongs to another certificate, or the certificate is not valid now.
    /// </exception>
    public X509Certificate2? Certificate() => Choose()?.Certificate;

    /// <summary>
    /// Returns the file and validity period of the certificate in use, and the reason why a newer one was skipped. Null if no certificate
    /// is usable.
    /// </summary>
    public (string File, CertificateLife Life, string? Skipped)? InUse()
    {
        try
        {
            if (Choose() is not var (certificate, file, skipped))
            {
                return null;
            }

            using (certificate)
            {
                return (file, CertificateLife.Of(certificate), skipped);
            }
        }
        catch (CredentialsException)
        {
            return null; // The connection reports the reason.
        }
    }

    /// <summary>The validity period of the certificate in use; null if no certificate is usable.</summary>
    public CertificateLife? Life() => InUse()?.Life;

    /// <summary>The password, or the first line of its file; null if neither is configured.</summary>
    /// <exception cref="CredentialsException">The file cannot be read.</exception>
    public string? Password()
    {
        var password = options.Password;
        if (options.PasswordFile is { } file)
        {
            Reading("password", file, () => password = PasswordText.Read(file));
        }

        return password;
    }

    /// <summary>Reads all files, and throws the exception that a connect would throw.</summary>
    public void Check()
    {
        _ = Authorities();
        Certificate()?.Dispose();
        _ = Password();
    }

    /// <summary>A text that changes whenever one of the files changes. It stays the same while a file stays missing.</summary>
    public string Stamp()
    {
        var stamp = new StringBuilder();
        foreach (var file in new[] { options.CaFile, options.CertificateFile, options.KeyFile, options.PasswordFile, Renewed?.Pair })
        {
            stamp.Append(file is null ? 0 : File.GetLastWriteTimeUtc(file).Ticks).Append(' ');
        }

        return stamp.ToString();
    }

    // Chooses the newest valid certificate: the configured one or the renewed one.
    private (X509Certificate2 Certificate, string File, string? Skipped)? Choose()
    {
        CredentialsException? first = null;
        foreach (var (file, keyFile) in NewestFirst())
        {
            try
            {
                return (Load(file, keyFile), file, first?.Message);
            }
            catch (CredentialsException exception)
            {
                first ??= exception;
            }
        }

        return first is null ? null : throw first;
    }

    private (string File, string KeyFile)[] NewestFirst()
    {
        if (options is not { CertificateFile: { } file, KeyFile: { } keyFile })
        {
            return [];
        }

        if (Renewed is not { Pair: var pair } || !File.Exists(pair))
        {
            return [(file, keyFile)];
        }

        using var configured = FleetCertificates.TryLoad(file);
        using var renewed = FleetCertificates.TryLoad(pair);
        if (renewed is null)
        {
            // The damaged file comes first, so that its fault is reported.
            return [(pair, pair), (file, keyFile)];
        }

        return Renewed.Beginning(configured, Authorities()!) is not { } from ? [(file, keyFile)] // Renewal needs a file of authorities.
            : configured is null || CertificateLife.Of(configured).From > from ? [(file, keyFile), (pair, pair)]
            : [(pair, pair), (file, keyFile)];
    }

    private X509Certificate2 Load(string file, string keyFile)
    {
        Reading("certificate", file, () => FleetCertificates.Load(file).Dispose());
        Reading("key", keyFile, () => File.OpenRead(keyFile).Dispose());
        var certificate = TlsKey.Usable(Joined(file, keyFile));
        var now = time.GetUtcNow().UtcDateTime;
        var from = certificate.NotBefore.ToUniversalTime();
        var until = certificate.NotAfter.ToUniversalTime();
        if (now > until || now < from)
        {
            certificate.Dispose();
            throw new CredentialsException(
                now > until
                    ? $"the certificate {file} expired on {until:u}; have a new one issued and put it in its place"
                    : $"the certificate {file} is not valid before {from:u}; check the clock of this gateway"
            );
        }

        return certificate;
    }

    private static X509Certificate2 Joined(string file, string keyFile)
    {
        try
        {
            return X509Certificate2.CreateFromPemFile(file, keyFile == file ? null : keyFile);
        }
        catch (Exception exception) when (exception is CryptographicException or ArgumentException)
        {
            throw new CredentialsException(
                $"the key {keyFile} does not belong to the certificate {file}, or is no PEM key; "
                    + "use the key that the certificate was issued for"
                    + (OperatingSystem.IsLinux() ? "" : $". If it is that key, this system cannot load it: {exception.Message}"),
                exception
            );
        }
    }

    private static void Reading(string what, string file, Action read)
    {
        try
        {
            read();
        }
        catch (CryptographicException exception)
        {
            throw new CredentialsException($"the {what} file {file} is no PEM file: {exception.Message}", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new CredentialsException($"the {what} file {file} cannot be read: {exception.Message}", exception);
        }
    }
}
