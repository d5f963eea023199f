using System.Text;
using System.Text.Json;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>
/// A JSON reader that tracks line and column. It counts from the last token, so the time stays linear for a file without line breaks.
/// </summary>
internal ref struct JsonCursor(ReadOnlySpan<byte> utf8, string file)
{
    private readonly ReadOnlySpan<byte> _utf8 = utf8;
    private Utf8JsonReader _reader = new(utf8, new JsonReaderOptions { MaxDepth = JsonSpecReader.MaxDepth });
    private int _counted;
    private int _line = 1;
    private int _column = 1;

    public readonly JsonTokenType TokenType => _reader.TokenType;

    public readonly SpecPosition Position => new(file, _line, _column);

    /// <summary>Moves to the next token; false at the end of the text.</summary>
    public bool MoveNext()
    {
        if (!_reader.Read())
        {
            return false;
        }

        var skipped = _utf8[_counted..(int)_reader.TokenStartIndex];
        _counted += skipped.Length;
        if (skipped.LastIndexOf((byte)'\n') is var newline and >= 0)
        {
            _line += skipped.Count((byte)'\n');
            _column = 1;
            skipped = skipped[(newline + 1)..];
        }

        _column += Encoding.UTF8.GetCharCount(skipped);
        return true;
    }

    /// <summary>Reads to the end of the text, so that anything after the value is rejected as malformed.</summary>
    public void ExpectEnd()
    {
        while (_reader.Read()) { }
    }

    /// <summary>The text of a string or key.</summary>
    public readonly string Text(SpecProblems problems)
    {
        try
        {
            return _reader.GetString() ?? "";
        }
        catch (InvalidOperationException)
        {
            // A lone surrogate, written as an escape, is valid JSON but not valid text.
            problems.Add(Position, "this text contains half a character (a lone surrogate); write the whole character");
            return "";
        }
    }

    /// <summary>A number or truth value as it was written.</summary>
    public readonly string Raw() => Encoding.UTF8.GetString(_reader.ValueSpan);
}
