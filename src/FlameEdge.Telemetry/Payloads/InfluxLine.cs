using System.Globalization;
using System.Text;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>One line of Influx line protocol: <c>measurement,tag=text field=1.5,count=3i 1767600011000000000</c>.</summary>
internal sealed class InfluxLine
{
    /// <summary>The name at the start of the line.</summary>
    public string Measurement { get; private set; } = string.Empty;

    /// <summary>Its tags, without their escapes.</summary>
    public List<(string Key, string Text)> Tags { get; } = [];

    /// <summary>Its fields, without quotes and escapes. The number is NaN for a missing one, and null for other text.</summary>
    public List<(string Key, string Text, double? Number)> Fields { get; } = [];

    /// <summary>The timestamp at the end of the line; null for none.</summary>
    public long? Time { get; private set; }

    /// <summary>Skips empty lines and comments. False at the end of the text.</summary>
    public static bool SkipToLine(string text, ref int at)
    {
        while (at < text.Length && text[at] is ' ' or '\t' or '\r' or '\n' or '#')
        {
            at = text[at] == '#' ? EndOfLine(text, at) : at + 1;
        }

        return at < text.Length;
    }

    /// <summary>Reads a line and moves to its end; null if it is not line protocol. The text is scanned at most twice.</summary>
    public static InfluxLine? Read(string text, ref int at)
    {
        var line = new InfluxLine { Measurement = ReadName(text, ref at, endsAtEquals: false) };
        var isSound =
            line.Measurement.Length > 0 && line.TryReadTags(text, ref at) && line.TryReadFields(text, ref at) && line.TryReadTime(text, at);
        at = EndOfLine(text, at);
        return isSound ? line : null;
    }

    private static int EndOfLine(string text, int at) => text.IndexOf('\n', at) is >= 0 and var end ? end : text.Length;

    private static bool Skip(string text, ref int at, char wanted)
    {
        var isThere = at < text.Length && text[at] == wanted;
        at += isThere ? 1 : 0;
        return isThere;
    }

    // A backslash before any other character is a literal backslash.
    private static string ReadName(string text, ref int at, bool endsAtEquals)
    {
        var name = new StringBuilder();
        for (; at < text.Length && text[at] is not (',' or ' ' or '\r' or '\n') && !(endsAtEquals && text[at] == '='); at++)
        {
            at += text.AsSpan(at) is ['\\', ',' or ' ' or '=' or '\\', ..] ? 1 : 0;
            name.Append(text[at]);
        }

        return ComposedText.Of(name.ToString());
    }

    private static string? ReadQuoted(string text, ref int at)
    {
        var value = new StringBuilder();
        for (var next = at; next < text.Length; next++)
        {
            if (text[next] == '"')
            {
                at = next + 1;
                return value.ToString();
            }

            next += text.AsSpan(next) is ['\\', '"' or '\\', ..] ? 1 : 0;
            value.Append(text[next]);
        }

        return null;
    }

    private static double? NumberOf(string word) =>
        word switch
        {
            "t" or "T" => 1,
            "f" or "F" => 0,
            [.., >= '0' and <= '9', 'i' or 'u'] => ReadingValue.Of(word[..^1]),
            _ => ReadingValue.Of(word),
        };

    private bool TryReadTags(string text, ref int at)
    {
        while (Skip(text, ref at, ','))
        {
            var key = ReadName(text, ref at, endsAtEquals: true);
            if (key.Length == 0 || !Skip(text, ref at, '='))
            {
                return false;
            }

            Tags.Add((key, ReadName(text, ref at, endsAtEquals: false)));
        }

        var start = at;
        at += text.AsSpan(at).IndexOfAnyExcept(' ') is >= 0 and var blanks ? blanks : 0;
        return at > start;
    }

    private bool TryReadFields(string text, ref int at)
    {
        do
        {
            var key = ReadName(text, ref at, endsAtEquals: true);
            if (key.Length == 0 || !Skip(text, ref at, '='))
            {
                return false;
            }

            var isQuoted = Skip(text, ref at, '"');
            if ((isQuoted ? ReadQuoted(text, ref at) : ReadName(text, ref at, endsAtEquals: false)) is not { } value)
            {
                return false;
            }

            Fields.Add((key, value, isQuoted ? ReadingValue.Of(value) : NumberOf(value)));
        } while (Skip(text, ref at, ','));

        return true;
    }

    private bool TryReadTime(string text, int at)
    {
        var rest = text.AsSpan(at, EndOfLine(text, at) - at);
        if (rest.IsWhiteSpace())
        {
            return true;
        }

        Time = rest[0] == ' ' && long.TryParse(rest, NumberStyles.Integer, CultureInfo.InvariantCulture, out var time) ? time : null;
        return Time is not null;
    }
}
