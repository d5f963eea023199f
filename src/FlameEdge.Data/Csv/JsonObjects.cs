using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>Reads the flat objects of a JSON text one at a time. The stream stays open.</summary>
/// <param name="encoding">Null for UTF-8.</param>
internal sealed class JsonObjects(Stream stream, string path, Encoding? encoding) : IDisposable
{
    private const int PieceChars = 1 << 13;

    // As long as the longest line of a csv file.
    private const int MaxRowBytes = 1 << 22;

    private readonly StreamReader _text = TextFile.Open(stream, encoding);
    private readonly Encoder _encoder = Encoding.UTF8.GetEncoder();
    private readonly char[] _piece = new char[PieceChars];
    private readonly List<(string Key, string Cell)> _row = [];
    private JsonReaderState _state = new(new() { MaxDepth = JsonSpecReader.MaxDepth, AllowMultipleValues = true });
    private byte[] _bytes = [];
    private int _start;
    private int _end;
    private bool _isFinal;

    // The position of the first byte that is not consumed.
    private SpecPosition _position = new(path, 1, 1);

    /// <summary>The line on which the last object starts.</summary>
    public int Line { get; private set; }

    private ReadOnlySpan<byte> Rest => _bytes.AsSpan(_start.._end);

    /// <summary>The keys and values of the next object without blanks around them, valid until the next call; null at the end.</summary>
    /// <exception cref="DatasetException">The text is malformed, or holds something other than rows of numbers and texts.</exception>
    public List<(string Key, string Cell)>? Read()
    {
        try
        {
            while (!TryRead())
            {
                if (_isFinal)
                {
                    return null;
                }

                Fill();
            }

            return _row;
        }
        catch (JsonException error)
        {
            var (position, message) = JsonSpecReader.FaultOf(error, path);
            throw SourceFile.Fault($"{position}", $"{message}", error);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _text.Dispose();

    // False if the bytes end first. A begun object is then read again.
    private bool TryRead()
    {
        var reader = new Utf8JsonReader(Rest, _isFinal, _state);
        while (reader.Read())
        {
            var isRow = reader.TokenType == JsonTokenType.StartObject;
            if (!isRow && reader.TokenType is not (JsonTokenType.StartArray or JsonTokenType.EndArray))
            {
                throw SourceFile.Fault($"{PositionOf(reader.TokenStartIndex)}", "a row is expected here, such as {\"temperature\": 61.5}");
            }

            Line = PositionOf(reader.TokenStartIndex).Line;
            if (isRow && !TryReadRow(ref reader))
            {
                return false;
            }

            _position = PositionOf(reader.BytesConsumed);
            _start += (int)reader.BytesConsumed;
            _state = reader.CurrentState;
            if (isRow)
            {
                return true;
            }

            reader = new(Rest, _isFinal, _state);
        }

        return false;
    }

    private bool TryReadRow(ref Utf8JsonReader reader)
    {
        _row.Clear();
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.EndObject)
            {
                return true;
            }

            var key = TextOf(ref reader);
            if (!reader.Read())
            {
                return false;
            }

            var cell = reader.TokenType switch
            {
                JsonTokenType.Null => string.Empty,
                JsonTokenType.String => TextOf(ref reader),
                JsonTokenType.StartObject or JsonTokenType.StartArray => throw SourceFile.Fault(
                    $"{PositionOf(reader.TokenStartIndex)}",
                    $"'{PlainText.Short(key)}' holds further values inside; a row has numbers and texts only"
                ),
                _ => Encoding.UTF8.GetString(reader.ValueSpan),
            };
            _row.Add((key, cell));
        }

        return false;
    }

    private string TextOf(ref Utf8JsonReader reader)
    {
        try
        {
            return reader.GetString()?.Trim() ?? string.Empty;
        }
        catch (InvalidOperationException error)
        {
            // A lone surrogate, written as an escape, is valid JSON but not valid text.
            throw SourceFile.Fault(
                $"{PositionOf(reader.TokenStartIndex)}",
                "this text contains half a character (a lone surrogate); write the whole character",
                error
            );
        }
    }

    private SpecPosition PositionOf(long offset)
    {
        var before = Rest[..(int)offset];
        var lineStart = before.LastIndexOf((byte)'\n') + 1;
        var column = (lineStart > 0 ? 1 : _position.Column) + Encoding.UTF8.GetCharCount(before[lineStart..]);
        return new(path, _position.Line + before.Count((byte)'\n'), column);
    }

    // At least doubles the bytes at hand, so that a long object is read only a few times.
    private void Fill()
    {
        var kept = Rest;
        if (kept.Length > MaxRowBytes)
        {
            throw SourceFile.Fault(
                $"{_position}",
                $"the next row is longer than {MaxRowBytes >> 20} MiB; is every quote and brace closed?"
            );
        }

        var room = (2 * kept.Length) + Encoding.UTF8.GetMaxByteCount(PieceChars);
        _bytes = room > _bytes.Length ? new byte[2 * room] : _bytes;
        kept.CopyTo(_bytes);
        _start = 0;
        _end = kept.Length;
        while (!_isFinal && _end <= 2 * kept.Length)
        {
            var read = _text.Read(_piece);
            _isFinal = read == 0;
            _end += _encoder.GetBytes(_piece.AsSpan(0, read), _bytes.AsSpan(_end), _isFinal);
        }
    }
}
