using System.Buffers;
using System.Text;

namespace FlameEdge.Diagnostics;

/// <summary>Keeps passwords out of messages, logs and results.</summary>
internal static class Passwords
{
    // A word ends at white space, or at the next address in a list of brokers.
    private static readonly string[] s_ends = [" ", "\t", "\r", "\n", ",mqtt://", ",mqtts://", ",ws://", ",wss://"];
    private static readonly SearchValues<string> s_endsOfWord = SearchValues.Create(s_ends, StringComparison.Ordinal);
    private static readonly SearchValues<string> s_endsOfQuote = SearchValues.Create([.. s_ends, "'", "\""], StringComparison.Ordinal);

    /// <summary>
    /// The text with <c>***</c> in place of the password of each address in it: <c>mqtt://user:***@host</c>, <c>user:***@host</c>.
    /// </summary>
    public static string Hide(string text)
    {
        if (!text.Contains('@', StringComparison.Ordinal))
        {
            return text;
        }

        var shown = new StringBuilder(text.Length);
        var copied = 0;
        for (var colon = text.IndexOf(':', StringComparison.Ordinal); colon >= 0; colon = text.IndexOf(':', colon + 1))
        {
            if (!EndsUser(text, colon))
            {
                continue;
            }

            var rest = text.AsSpan(colon + 1);
            if (EndOfPassword(rest) is var length and >= 0)
            {
                shown.Append(text, copied, colon + 1 - copied).Append("***");
                copied = colon = colon + 1 + length;
            }
            else
            {
                // No colon of this word begins a password.
                colon += Until(rest, s_endsOfWord).Length;
            }
        }

        return shown.Append(text, copied, text.Length - copied).ToString();
    }

    /// <summary>
    /// True if a user name precedes the colon. Without a leading <c>//</c>, the name must begin a word and no path may follow, which
    /// excludes <c>C:\</c>.
    /// </summary>
    private static bool EndsUser(string text, int colon)
    {
        var start = colon;
        while (start > 0 && (char.IsLetterOrDigit(text[start - 1]) || text[start - 1] is '.' or '-' or '_' or '%' or '+'))
        {
            start--;
        }

        return (start > 1 && text[start - 1] == '/' && text[start - 2] == '/')
            || (
                start < colon
                && (start == 0 || text[start - 1] is ' ' or '\'' or '"' or '=')
                && colon + 1 < text.Length
                && text[colon + 1] is not ('/' or '\\')
            );
    }

    /// <summary>
    /// The index of the last <c>@</c> of the address; negative for none. A quote ends the address, unless it is part of the password.
    /// </summary>
    private static int EndOfPassword(ReadOnlySpan<char> rest) =>
        Until(rest, s_endsOfQuote).LastIndexOf('@') is var at and >= 0 ? at : Until(rest, s_endsOfWord).LastIndexOf('@');

    private static ReadOnlySpan<char> Until(ReadOnlySpan<char> text, SearchValues<string> ends) =>
        text.IndexOfAny(ends) is var end and >= 0 ? text[..end] : text;
}
