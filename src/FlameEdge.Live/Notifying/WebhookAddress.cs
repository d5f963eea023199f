using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace FlameEdge.Live.Notifying;

/// <summary>Reads the address of a webhook. Everything but its host is a secret.</summary>
internal static class WebhookAddress
{
    // The longest common addresses, those of Teams, have about 300 characters.
    private const int LongestFile = 4096;

    /// <summary>Reads an address that begins with <c>http://</c> or <c>https://</c>.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out Uri? address) =>
        Uri.TryCreate(text.Trim(), UriKind.Absolute, out address) && address.Scheme is "http" or "https";

    /// <summary>Returns the given address, or else reads it from the file.</summary>
    public static bool TryRead(
        string path,
        GivenAddress? given,
        [NotNullWhen(true)] out Uri? address,
        [NotNullWhen(false)] out string? fault
    )
    {
        address = given?.Reveal();
        fault = null;
        return address is not null || TryRead(path, out address, out fault);
    }

    /// <summary>Reads the address from the first line of a file, or returns the reason why that fails.</summary>
    public static bool TryRead(string path, [NotNullWhen(true)] out Uri? address, [NotNullWhen(false)] out string? fault)
    {
        address = null;
        try
        {
            using var reader = new StreamReader(path);
            var start = new char[LongestFile];
            var line = new string(start, 0, reader.ReadBlock(start)).TrimStart().Split('\n')[0];
            if (line.Length < LongestFile && TryParse(line, out address))
            {
                fault = null;
                return true;
            }

            fault = $"the first line of {path} is not an address; write one that begins with https:// or http://";
        }
        catch (Exception error) when (error is FileNotFoundException or DirectoryNotFoundException)
        {
            fault = $"{path} does not exist; write the address of the webhook into this file";
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            fault = $"{path} cannot be read; check that it is a file, and its rights";
        }

        return false;
    }

    /// <summary>Three bytes of the address's hash: enough to notice another address, and too few to find the secret.</summary>
    public static string? MarkOf(Uri? address) =>
        address is null ? null : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(address.AbsoluteUri)), 0, 3);

    /// <summary>The user and password of an address, as the scheme <c>Basic</c> sends them; null without any.</summary>
    public static string? LoginOf(Uri address)
    {
        var login = address.UserInfo.Contains(':', StringComparison.Ordinal) ? address.UserInfo : $"{address.UserInfo}:";
        return address.UserInfo.Length == 0 ? null : Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(login)));
    }
}
