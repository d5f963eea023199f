using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Identity;

/// <summary>A file with users and hashes of their passwords. Mosquitto's <c>password_file</c> has the same form.</summary>
/// <remarks>
/// One user per line, <c>NAME:$7$ITERATIONS$SALT$HASH</c>: PBKDF2 with HMAC-SHA-512 (RFC 8018 §5.2), salt and hash in base64. The file is
/// read for every check, so a change applies from the next connect on.
/// </remarks>
/// <param name="path">The file.</param>
internal sealed class PasswordBook(string path)
{
    // A hash takes tens of milliseconds, which slows down guessing.
    private const int Iterations = 100_000;
    private const int MaxIterations = 10_000_000;
    private const int SaltBytes = 12; // The size that mosquitto accepts.
    private const int HashBytes = 64;

    // Unknown names are compared with this entry, so that the response time does not reveal which users exist.
    private static readonly Entry s_unknownUser = new(Iterations, new byte[SaltBytes], new byte[HashBytes]);

    // Caches successful checks, so that a fleet that reconnects at once need not wait for hashes. It holds HMACs under a key of this
    // process, not the passwords.
    private readonly ConcurrentDictionary<string, (byte[] Hash, byte[] Mark)> _right = new(StringComparer.Ordinal);
    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32);

    /// <summary>True if the user has this password.</summary>
    /// <exception cref="StateException">The file cannot be read.</exception>
    public bool IsRight(string user, ReadOnlySpan<byte> password)
    {
        var known = Read().GetValueOrDefault(user);
        var entry = known ?? s_unknownUser;
        var mark = HMACSHA256.HashData(_key, password);
        if (
            _right.TryGetValue(user, out var before)
            && before.Hash.AsSpan().SequenceEqual(entry.Hash)
            && CryptographicOperations.FixedTimeEquals(before.Mark, mark)
        )
        {
            return known is not null;
        }

        var hash = Rfc2898DeriveBytes.Pbkdf2(password, entry.Salt, entry.Iterations, HashAlgorithmName.SHA512, entry.Hash.Length);
        if (!CryptographicOperations.FixedTimeEquals(hash, entry.Hash) || known is null)
        {
            return false;
        }

        _right[user] = (entry.Hash, mark);
        return true;
    }

    /// <summary>Sets or changes a user's password. A missing file is created. Only its owner can read the file.</summary>
    /// <exception cref="StateException">
    /// The name cannot be a user's, the password is empty, or the file cannot be read or written.
    /// </exception>
    public void Set(string user, string password)
    {
        if (!SafeName.IsSafe(user) || string.IsNullOrEmpty(password))
        {
            throw new StateException(
                $"'{user}' is not valid as a user: it needs 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes, and a password that is not empty"
            );
        }

        var salt = RandomNumberGenerator.GetBytes(SaltBytes);
        var users = File.Exists(path) ? Read() : new(StringComparer.Ordinal);
        users[user] = new Entry(
            Iterations,
            salt,
            Rfc2898DeriveBytes.Pbkdf2(Encoding.UTF8.GetBytes(password), salt, Iterations, HashAlgorithmName.SHA512, HashBytes)
        );
        IdentityFolder.Put(
            path,
            string.Join('\n', users.Select(pair => $"{pair.Key}:{pair.Value}")),
            UnixFileMode.UserRead | UnixFileMode.UserWrite,
            overwrite: true
        );
    }

    /// <summary>Checks that the file can be read and is valid.</summary>
    /// <exception cref="StateException">The file cannot be read.</exception>
    public void Check() => _ = Read();

    private SortedDictionary<string, Entry> Read()
    {
        try
        {
            var users = new SortedDictionary<string, Entry>(StringComparer.Ordinal);
            foreach (
                var (line, number) in File.ReadLines(path).Select((line, index) => (line, index + 1)).Where(entry => entry.line.Length > 0)
            )
            {
                var name = line[..Math.Max(0, line.IndexOf(':', StringComparison.Ordinal))];
                users[name] =
                    name.Length > 0 && Entry.Read(line[(name.Length + 1)..]) is { } entry
                        ? entry
                        : throw new StateException(
                            $"{path}:{number} does not have the form NAME:$7$ITERATIONS$SALT$HASH; write it with 'flame-edge identity password NAME'"
                        );
            }

            return users;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"the passwords in {path} cannot be read: {exception.Message}", exception);
        }
    }

    private sealed record Entry(int Iterations, byte[] Salt, byte[] Hash)
    {
        public static Entry? Read(string text)
        {
            if (
                text.Split('$') is not ["", "7", var count, var salt, var hash]
                || !int.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var iterations)
                || iterations is < 1 or > MaxIterations
            )
            {
                return null;
            }

            try
            {
                return Convert.FromBase64String(hash) is { Length: HashBytes } bytes
                    ? new Entry(iterations, Convert.FromBase64String(salt), bytes)
                    : null;
            }
            catch (FormatException)
            {
                return null;
            }
        }

        public override string ToString() =>
            string.Create(CultureInfo.InvariantCulture, $"$7${Iterations}${Convert.ToBase64String(Salt)}${Convert.ToBase64String(Hash)}");
    }
}
