using System.Security.Cryptography;
using System.Text;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Embedded;

/// <summary>The passwords of the embedded broker's users, from its options and from its file. Thread-safe.</summary>
internal sealed class EmbeddedPasswords(EmbeddedBrokerOptions options)
{
    private readonly PasswordBook? _file = options.PasswordFile is { } file ? new(file) : null;

    // Hashes have one length, so the time of a comparison does not reveal the length of a password.
    private readonly Dictionary<string, byte[]> _hashes = options.Passwords.ToDictionary(
        static user => user.Key,
        static user => SHA256.HashData(Encoding.UTF8.GetBytes(user.Value)),
        StringComparer.Ordinal
    );

    /// <summary>Why a user of <see cref="EmbeddedBrokerOptions.Passwords"/> could never log in; null if all can.</summary>
    public static string? FaultOf(EmbeddedBrokerOptions options) =>
        options
            .Passwords.Where(static user => !SafeName.IsSafe(user.Key) || string.IsNullOrEmpty(user.Value))
            .Select(static user =>
                $"'{user.Key}' in the broker's Passwords is not valid as a user: "
                + $"it needs 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes, and a password that is not empty"
            )
            .FirstOrDefault();

    /// <summary>True if the user has this password.</summary>
    /// <exception cref="Diagnostics.StateException">The file cannot be read.</exception>
    public bool IsRight(string user, ReadOnlySpan<byte> password)
    {
        var hash = SHA256.HashData(password);
        return _hashes.TryGetValue(user, out var right)
            ? CryptographicOperations.FixedTimeEquals(hash, right)
            : _file?.IsRight(user, password) is true;
    }
}
