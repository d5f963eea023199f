using System.Globalization;
using System.Text;

namespace FlameEdge.Files;

/// <summary>Turns bytes into text. A byte-order mark decides the encoding; without one it is the named one, or UTF-8.</summary>
internal static class TextFile
{
    /// <summary>What a name of an encoding must be, for messages.</summary>
    public const string WantedEncoding = "the name or number of a code page, such as windows-1252, windows-1251 or shift_jis";

    // The reader's buffer of characters must stay below the size of large objects, because a job may read thousands of files.
    private const int BufferBytes = 1 << 15;

    // If this encoding had no mark, the reader would replace it with a lenient one in a file that has the mark.
    private static readonly UTF8Encoding s_utf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Starts to read a stream, which stays open. A read throws <see cref="DecoderFallbackException"/> for other bytes.</summary>
    /// <param name="encoding">Null for UTF-8.</param>
    public static StreamReader Open(Stream stream, Encoding? encoding) =>
        new(stream, encoding ?? s_utf8, detectEncodingFromByteOrderMarks: true, BufferBytes, leaveOpen: true);

    /// <summary>The text of a whole file.</summary>
    /// <param name="encoding">Null for UTF-8.</param>
    /// <exception cref="DecoderFallbackException">The bytes are not in that encoding.</exception>
    public static string Decode(byte[] content, Encoding? encoding = null)
    {
        using var reader = Open(new MemoryStream(content), encoding);
        return reader.ReadToEnd();
    }

    /// <summary>The encoding with this name or number; null if .NET has none.</summary>
    public static Encoding? EncodingOf(string name)
    {
        // The provider is not registered, because that would change the whole process.
        var pages = CodePagesEncodingProvider.Instance;
        var (writing, reading) = (EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
        try
        {
            return int.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var page) && page > 0
                ? pages.GetEncoding(page, writing, reading) ?? Encoding.GetEncoding(page, writing, reading)
                : pages.GetEncoding(name, writing, reading) ?? Encoding.GetEncoding(name, writing, reading);
        }
        catch (Exception error) when (error is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }
}
