using System.Buffers.Binary;
using System.Buffers.Text;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Media;

/// <summary>Recognizes a picture or a clip by its first bytes. Nothing is passed to a decoder.</summary>
internal static class MediaSigns
{
    // These characters of base64 hold 18 bytes.
    private const int HeadCharacters = 24;

    // A data URI names the type before its content.
    private const int LongestPrefix = 64;

    /// <summary>The format of a message that is such a file, or holds one as base64; null for other messages.</summary>
    public static string? FormatOf(ReadOnlySpan<byte> payload) => OfFile(payload) ?? OfBase64(payload) ?? InJson(payload);

    /// <summary>The format of a file; null for other bytes.</summary>
    public static string? OfFile(ReadOnlySpan<byte> start) =>
        start switch
        {
            [0xFF, 0xD8, 0xFF, ..] or [0x89, (byte)'P', (byte)'N', (byte)'G', ..] => SampleFormats.Pictures,
            _ when start.StartsWith("II*\0"u8) || start.StartsWith("MM\0*"u8) || IsBitmap(start) => SampleFormats.Pictures,
            { Length: >= 12 } when (start.StartsWith("RIFF"u8) || start.StartsWith("RF64"u8)) && start[8..].StartsWith("WAVE"u8) =>
                SampleFormats.Sound,
            _ => null,
        };

    /// <summary>The format of the file that a text holds as base64; null for other texts.</summary>
    /// <param name="text">It may have the escapes of JSON.</param>
    public static string? OfBase64(ReadOnlySpan<byte> text)
    {
        Span<byte> head = stackalloc byte[HeadCharacters];
        var count = 0;
        for (var rest = WithoutPrefix(text); count < head.Length && !rest.IsEmpty; )
        {
            // PHP writes \/ for a slash, and .NET writes \u002B for a plus.
            var isPlus = rest.StartsWith(@"\u002B"u8);
            var length =
                isPlus ? @"\u002B".Length
                : rest.StartsWith(@"\/"u8) ? 2
                : 1;
            head[count++] = isPlus ? (byte)'+' : rest[length - 1];
            rest = rest[length..];
        }

        Base64.DecodeFromUtf8InPlace(head[..count], out var written);
        return OfFile(head[..written]);
    }

    /// <summary>The text without the beginning of a data URI, such as <c>data:image/jpeg;base64,</c>.</summary>
    public static ReadOnlySpan<byte> WithoutPrefix(ReadOnlySpan<byte> text) =>
        text.StartsWith("data:"u8) ? text[(text[..Math.Min(text.Length, LongestPrefix)].IndexOf((byte)',') + 1)..] : text;

    // A text can begin with "BM" too, so the size of the second header must be a known one.
    private static bool IsBitmap(ReadOnlySpan<byte> start) =>
        start.Length >= 18 && start.StartsWith("BM"u8) && BinaryPrimitives.ReadInt32LittleEndian(start[14..]) is >= 12 and <= 124;

    private static string? InJson(ReadOnlySpan<byte> payload)
    {
        for (var rest = payload.TrimStart(" \t\r\n"u8) is [(byte)'{', ..] ? payload : []; rest.IndexOf((byte)'"') is >= 0 and var at; )
        {
            rest = rest[(at + 1)..];
            if (OfBase64(rest) is { } format)
            {
                return format;
            }
        }

        return null;
    }
}
