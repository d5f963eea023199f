using System.Text;

namespace FlameEdge.Diagnostics;

/// <summary>Shortens quoted file content in an error message, so that the advice at the end stays visible.</summary>
internal static class Excerpt
{
    /// <summary>The maximum number of characters in a quote.</summary>
    public const int Longest = 60;

    // A longer text with a slash is treated as content, not as a path or a topic.
    private const int LongestPath = 400;

    /// <summary>The text, or its start and an ellipsis.</summary>
    public static string Of(string text) => PlainText.Cut(text, Longest);

    /// <summary>The message with each quote shortened. Paths stay whole, because they show where the fault is.</summary>
    public static string InQuotes(string message)
    {
        var shown = new StringBuilder();
        var copied = 0;
        for (var open = 0; open < message.Length - Longest; open++)
        {
            // An opening quotation mark starts a word, and a closing one ends a word. An apostrophe within a word does neither.
            if (message[open] is not ('\'' or '"') || (open > 0 && message[open - 1] is not (' ' or '(')))
            {
                continue;
            }

            var close = EndOf(message, open);
            if (close < 0)
            {
                break;
            }

            var text = message[(open + 1)..close];
            var isPath = text.Length <= LongestPath && text.AsSpan().ContainsAny('/', '\\');
            shown.Append(message, copied, open + 1 - copied).Append(isPath ? text : Of(text));
            copied = open = close;
        }

        return shown.Append(message, copied, message.Length - copied).ToString();
    }

    private static int EndOf(string message, int open)
    {
        var close = message.IndexOf(message[open], open + 1);
        while (close >= 0 && close + 1 < message.Length && char.IsLetterOrDigit(message[close + 1]))
        {
            close = message.IndexOf(message[open], close + 1);
        }

        return close;
    }
}
