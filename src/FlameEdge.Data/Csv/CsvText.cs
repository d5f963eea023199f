using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Data.Csv;

/// <summary>Opens the text of a table.</summary>
internal static class CsvText
{
    /// <summary>Starts at the front of a stream. The first read refuses a file of another kind, such as a PDF.</summary>
    /// <param name="encoding">A value of <see cref="FileEncodings"/>; null for UTF-8.</param>
    /// <exception cref="DatasetException">The encoding is unknown.</exception>
    public static StreamReader Open(Stream stream, string path, string? encoding)
    {
        var named = EncodingOf(encoding, path);
        return TextFile.Open(named is UnicodeEncoding or UTF32Encoding ? stream : new CheckedStart(stream, path), named);
    }

    /// <summary>The encoding that a value of <see cref="FileEncodings"/> names for this file; null if it names none.</summary>
    /// <exception cref="DatasetException">The encoding is unknown.</exception>
    public static Encoding? EncodingOf(string? value, string path) =>
        FileEncodings.NameFor(value, path) is not { } name
            ? null
            : TextFile.EncodingOf(name)
                ?? throw SourceFile.Fault(path, $"there is no encoding '{name:shown}'; give {TextFile.WantedEncoding:shown}");

    private sealed class CheckedStart(Stream stream, string path) : ForwardStream
    {
        private bool _isChecked;

        public override int Read(Span<byte> buffer)
        {
            if (_isChecked)
            {
                return stream.Read(buffer);
            }

            _isChecked = true;
            var start = buffer[..stream.ReadAtLeast(buffer, buffer.Length, throwOnEndOfStream: false)];
            return start is not ([0xFF, 0xFE, ..] or [0xFE, 0xFF, ..]) && ForeignFile.NameOf(start) is { } name
                ? throw SourceFile.Fault(path, $"this is {name:shown} and not a CSV text; {ForeignFile.RemedyFor(start):shown}")
                : start.Length;
        }
    }
}
