using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Serving;

/// <summary>The page's password, which browsers ask for through HTTP Basic authentication.</summary>
internal sealed class PagePassword
{
    /// <summary>The minimum length of the password.</summary>
    public const int Shortest = 10;

    /// <summary>The limit on wrong passwords per minute, for all browsers together. Browsers that are signed in are not affected.</summary>
    public const int MaxWrong = 10;

    private readonly byte[] _hash;
    private readonly WrongPasswords _wrong;

    /// <exception cref="TopologyException">The password is too short.</exception>
    public PagePassword(string password, TimeProvider time)
    {
        if (password.Length < Shortest)
        {
            throw new TopologyException(
                $"the dashboard's password has {password.Length} characters, but needs at least {Shortest}, because others can try it"
            );
        }

        _hash = Hash(password);
        _wrong = new(time);
    }

    /// <summary>A text that changes with the password. It is as secret as the password.</summary>
    public string Fingerprint => Convert.ToHexString(_hash);

    /// <summary>True if a request has the right password. Any user name is accepted.</summary>
    /// <param name="request">The request.</param>
    /// <param name="isBlocked">True if there were too many wrong passwords, so this one was not checked.</param>
    public bool IsIn(HttpRequest request, out bool isBlocked)
    {
        isBlocked = false;
        if (
            !AuthenticationHeaderValue.TryParse(request.Headers.Authorization, out var header)
            || !header.Scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase)
            || PasswordOf(header.Parameter) is not { } password
        )
        {
            return false; // A browser's first request has no password.
        }

        isBlocked = !_wrong.TryCount();
        if (isBlocked || !CryptographicOperations.FixedTimeEquals(Hash(password), _hash))
        {
            return false;
        }

        _wrong.TakeBack();
        return true;
    }

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));

    private static string? PasswordOf(string? parameter)
    {
        var bytes = new byte[(parameter?.Length ?? 0) * 3 / 4 + 3];
        return
            parameter is not null
            && Convert.TryFromBase64String(parameter, bytes, out var length)
            && Encoding.UTF8.GetString(bytes, 0, length) is var text
            && text.IndexOf(':', StringComparison.Ordinal) is >= 0 and var end
            ? text[(end + 1)..]
            : null;
    }
}
