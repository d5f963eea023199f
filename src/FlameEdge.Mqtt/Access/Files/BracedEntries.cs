namespace FlameEdge.Mqtt.Access.Files;

/// <summary>Splits the rights files of EMQX and NATS into their entries in braces.</summary>
internal static class BracedEntries
{
    /// <summary>The outermost entries with their braces. Braces in quotes and in comments do not count.</summary>
    /// <param name="comments">The markers that begin a line comment.</param>
    /// <exception cref="FormatException">A brace or a quote has no partner, or there is no entry.</exception>
    public static IReadOnlyList<string> Of(string text, string[] comments)
    {
        List<string> entries = [];
        var depth = 0;
        var start = 0;
        for (var at = 0; at < text.Length && depth >= 0; at++)
        {
            if (text[at] is '"' or '\'')
            {
                at = EndOfQuote(text, at);
            }
            else if (IsComment(text, at, comments))
            {
                at = text.IndexOf('\n', at) is >= 0 and var end ? end : text.Length;
            }
            else if (text[at] == '{' && depth++ == 0)
            {
                start = at;
            }
            else if (text[at] == '}' && --depth == 0)
            {
                entries.Add(text[start..(at + 1)]);
            }
        }

        return depth == 0 && entries.Count > 0 ? entries : throw new FormatException("its braces are missing or do not match");
    }

    private static bool IsComment(string text, int at, string[] comments) =>
        Array.Exists(comments, comment => text.AsSpan(at).StartsWith(comment, StringComparison.Ordinal));

    private static int EndOfQuote(string text, int start)
    {
        for (var at = start + 1; at < text.Length; at += text[at] == '\\' ? 2 : 1)
        {
            if (text[at] == text[start])
            {
                return at;
            }
        }

        throw new FormatException("a quote does not end");
    }
}
