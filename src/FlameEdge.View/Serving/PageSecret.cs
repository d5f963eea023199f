using System.Security.Cryptography;
using FlameEdge.Diagnostics;

namespace FlameEdge.View.Serving;

/// <summary>The random bytes from which the page's key is made. A file keeps them over restarts.</summary>
internal static class PageSecret
{
    private const int Bytes = 32;

    /// <summary>Reads the secret, or makes and stores one.</summary>
    /// <param name="path">The file; null for a secret that ends with the process.</param>
    /// <param name="isNew">True to replace the stored secret.</param>
    /// <param name="log">Receives a warning if the file cannot be used.</param>
    /// <exception cref="TopologyException">The stored secret cannot be replaced.</exception>
    public static byte[] Keep(string? path, bool isNew, TextWriter log)
    {
        var secret = RandomNumberGenerator.GetBytes(Bytes);
        if (path is null)
        {
            return secret;
        }

        try
        {
            if (!isNew && new FileInfo(path) is { Exists: true } file)
            {
                if (file.Length == Bytes && File.ReadAllBytes(path) is var stored && LooksRandom(stored))
                {
                    return stored;
                }

                log.WriteLine($"{path} is damaged, so the dashboard has a new key. Open the new address, and check the disk.");
            }

            Write(new(path), secret);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            if (isNew && File.Exists(path))
            {
                throw new TopologyException($"--new-page-key: {path} cannot be replaced: {error.Message} Delete the file.", error);
            }

            log.WriteLine($"The dashboard's key lasts only until the next start, because {path} cannot be used: {error.Message}");
        }

        return secret;
    }

    // A failing card fills a file with zeros, ones or a pattern. 32 random bytes have fewer than 16 values once in 10^13 times.
    private static bool LooksRandom(byte[] secret) => secret.Distinct().Count() >= Bytes / 2;

    private static void Write(FileInfo file, byte[] secret)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        file.Directory?.Create();
        file.Delete();
        using var stream = file.Open(options);
        stream.Write(secret);
        stream.Flush(flushToDisk: true);
    }
}
