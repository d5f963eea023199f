using System.Buffers;
using System.Buffers.Text;
using System.Text.Json;

namespace FlameEdge.Telemetry.Decoding;

/// <summary>Finds the bytes in a JSON value: base64, hexadecimal digits, or a list of numbers from 0 to 255.</summary>
internal static class PackedText
{
    // The bytes of CBOR are written like this. Base64 may begin in the same way, but then has other letters too.
    private const string HexStart = "0x";

    private static readonly SearchValues<char> s_digits = SearchValues.Create("0123456789abcdefABCDEF");

    /// <summary>The bytes; null if the value holds none.</summary>
    /// <param name="isHex">True if a text is hexadecimal.</param>
    public static byte[]? BytesOf(JsonElement element, bool isHex) =>
        element.ValueKind switch
        {
            JsonValueKind.String => BytesOf(element.GetString() ?? string.Empty, isHex),
            JsonValueKind.Array => OfList(element),
            _ => null,
        };

    /// <summary>The bytes of a text; null if it holds none. Base64 may have line breaks, or the letters for addresses.</summary>
    public static byte[]? BytesOf(string text, bool isHex)
    {
        var hasStart = text.StartsWith(HexStart, StringComparison.Ordinal) && IsHex(text.AsSpan(HexStart.Length));
        if (isHex || hasStart)
        {
            var digits = text.AsSpan(hasStart ? HexStart.Length : 0);
            return IsHex(digits) ? Convert.FromHexString(digits) : null;
        }

        // The decoder for addresses needs no padding.
        var letters = text.Replace('+', '-').Replace('/', '_');
        return Base64Url.IsValid(letters) ? Base64Url.DecodeFromChars(letters) : null;
    }

    /// <summary>True if a text has only pairs of hexadecimal digits.</summary>
    public static bool IsHex(ReadOnlySpan<char> text) => text.Length % 2 == 0 && !text.ContainsAnyExcept(s_digits);

    private static byte[]? OfList(JsonElement list)
    {
        var bytes = new byte[list.GetArrayLength()];
        var at = 0;
        foreach (var item in list.EnumerateArray())
        {
            if (item.ValueKind != JsonValueKind.Number || !item.TryGetByte(out bytes[at++]))
            {
                return null;
            }
        }

        return bytes;
    }
}
