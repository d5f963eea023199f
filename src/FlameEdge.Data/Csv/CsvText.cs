using System.Buffers;
using System.Text;
using System.Text.Unicode;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv;

/// <summary>
/// Decodes a text file as UTF-8, or as UTF-16 with a byte-order mark. It switches to Windows-1252 at the first byte that is not valid
/// UTF-8.
/// </summary>
/// <remarks>
/// The encodings agree on ASCII. So a file that was pure ASCII so far can switch in any line, and the warning can name that line.
/// </remarks>
internal sealed class CsvText : TextReader
{
    private static readonly string s_windows =
        "\u20AC\u0081\u201A\u0192\u201E\u2026\u2020\u2021\u02C6\u2030\u0160\u2039\u0152\u008D\u017D\u008F\u0090\u2018\u2019\u201C\u201D"
        + "\u2022\u2013\u2014\u02DC\u2122\u0161\u203A\u0153\u009D\u017E\u0178";

    private readonly Stream _stream;
    private readonly string _path;
    private readonly byte[] _bytes = new byte[1 << 16];
    private readonly Decoder? _wide;
    private int _at;
    private int _length;
    private int _line = 1;
    private bool _isEnded;
    private bool _isAscii = true;
    private bool _isWindows;
    private bool _endsWithReturn;
    private char? _second;

    /// <summary>Starts at the front of a stream.</summary>
    /// <exception cref="Diagnostics.DatasetException">It holds no text.</exception>
    public CsvText(Stream stream, string path)
    {
        _stream = stream;
        _path = path;
        Warning = (stream as ConvertedText)?.Note;
        while (_length < _bytes.Length && !_isEnded)
        {
            Fill();
        }

        var start = _bytes.AsSpan(0, _length);
        var isWide = start is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..];
        _wide = isWide ? new UnicodeEncoding(bigEndian: start[0] == 0xFE, byteOrderMark: false).GetDecoder() : null;
        _at =
            isWide ? 2
            : start is [0xEF, 0xBB, 0xBF, ..] ? 3
            : 0;
        if (!isWide && ForeignFile.NameOf(start) is { } name)
        {
            throw SourceFile.Fault(path, $"this is {name:shown} and not a CSV text; {ForeignFile.RemedyFor(start):shown}");
        }
    }

    /// <summary>A warning about the encoding, or about parts that a conversion left out; null if there is none.</summary>
    public DataText? Warning { get; private set; }

    /// <inheritdoc/>
    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    /// <inheritdoc/>
    public override int Read(Span<char> buffer)
    {
        if (buffer.Length == 1 || (_second is not null && !buffer.IsEmpty))
        {
            return ReadOne(buffer);
        }

        while (!buffer.IsEmpty)
        {
            var written = Decode(_bytes.AsSpan(_at, _length - _at), buffer);
            if (written > 0)
            {
                CountLines(buffer[..written]);
                return written;
            }

            if (_isEnded)
            {
                return 0;
            }

            Fill();
        }

        return 0;
    }

    // A character may be a surrogate pair, whose halves are decoded together.
    private int ReadOne(Span<char> buffer)
    {
        Span<char> two = [_second ?? default, default];
        var count = _second is null ? Read(two) : 1;
        _second = count == 2 ? two[1] : null;
        buffer[0] = two[0];
        return Math.Min(count, 1);
    }

    // As in the records, each of LF, CR LF and CR ends one line.
    private void CountLines(ReadOnlySpan<char> text)
    {
        var returns = text.Count('\r');
        var pairs = (returns == 0 ? 0 : text.Count("\r\n")) + (_endsWithReturn && text[0] == '\n' ? 1 : 0);
        _line += text.Count('\n') + returns - pairs;
        _endsWithReturn = text[^1] == '\r';
    }

    private int Decode(ReadOnlySpan<byte> bytes, Span<char> chars)
    {
        if (_wide is not null)
        {
            _wide.Convert(bytes, chars, flush: _isEnded, out var taken, out var made, out _);
            _at += taken;
            return made;
        }

        if (_isWindows)
        {
            return FromWindows(bytes, chars);
        }

        var status = Utf8.ToUtf16(bytes, chars, out var read, out var written, replaceInvalidSequences: false, isFinalBlock: _isEnded);
        _at += read;
        _isAscii &= read == written;
        if (status != OperationStatus.InvalidData || written > 0)
        {
            return written;
        }

        if (!_isAscii)
        {
            throw SourceFile.Fault($"{_path}:{_line}", "the text is not UTF-8 from here on, though it was before; save the file as UTF-8");
        }

        _isWindows = true;
        DataText warning =
            $"{Path.GetFileName(_path):shown}:{_line}: the text is not UTF-8 and is read as Windows-1252. "
            + $"If letters look wrong, save the file as \"CSV UTF-8\".";
        Warning = Warning is { } note ? (DataText)$"{note} {warning}" : warning;
        return FromWindows(bytes, chars);
    }

    private int FromWindows(ReadOnlySpan<byte> bytes, Span<char> chars)
    {
        var count = Math.Min(bytes.Length, chars.Length);
        for (var i = 0; i < count; i++)
        {
            chars[i] = bytes[i] is >= 0x80 and < 0xA0 ? s_windows[bytes[i] - 0x80] : (char)bytes[i];
        }

        _at += count;
        return count;
    }

    private void Fill()
    {
        _bytes.AsSpan(_at, _length - _at).CopyTo(_bytes);
        (_at, _length) = (0, _length - _at);
        var read = _stream.Read(_bytes, _length, _bytes.Length - _length);
        _length += read;
        _isEnded = read == 0;
    }
}
