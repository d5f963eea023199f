using System.Buffers;
using System.Globalization;
using System.IO.Hashing;
using System.Security.Cryptography;

namespace FlameEdge.State;

/// <summary>The name of a blob that is only read back by its writer: a mark, a random part, and the XXH128 of the content.</summary>
/// <remarks>
/// SHA-256 is twenty times slower on processors without instructions for it. The checksum finds a damaged file, and the random part
/// keeps a sender from choosing the name of another sender's file. The name has 64 hex digits, like every other.
/// </remarks>
internal static class ChecksumName
{
    private const string Mark = "0000000000000000";
    private const int RandomDigits = 16;

    public static string New(UInt128 checksum) => Mark + RandomNumberGenerator.GetHexString(RandomDigits, lowercase: true) + Text(checksum);

    public static bool Is(string name) => name.StartsWith(Mark, StringComparison.Ordinal);

    /// <summary>True if the name is of this kind, and has the checksum of the content.</summary>
    public static bool Fits(string name, ReadOnlySequence<byte> content) =>
        Is(name) && name.EndsWith(Text(ChecksumOf(content)), StringComparison.Ordinal);

    public static UInt128 ChecksumOf(ReadOnlySequence<byte> content)
    {
        var checksum = new XxHash128();
        foreach (var segment in content)
        {
            checksum.Append(segment.Span);
        }

        return checksum.GetCurrentHashAsUInt128();
    }

    private static string Text(UInt128 checksum) => checksum.ToString("x32", CultureInfo.InvariantCulture);
}
