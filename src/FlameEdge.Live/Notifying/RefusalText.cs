using System.Text;

namespace FlameEdge.Live.Notifying;

/// <summary>Extracts a short reason from a server's response. Servers often quote the secret address, so its words are hidden.</summary>
internal static class RefusalText
{
    private const int MaxBytes = 1024;
    private const int Longest = 100;

    // From this length on, a part of a secret word is hidden too.
    private const int ShortestPart = 6;
    private const string Marks = " .,:;_-/()";

    /// <summary>The start of the response as one line of ASCII; empty for none, and for a web page.</summary>
    public static async Task<string> ReadAsync(HttpContent content, Uri address, CancellationToken cancellationToken)
    {
        if (content.Headers.ContentType?.MediaType == "text/html")
        {
            return string.Empty;
        }

        await using var stream = await content.ReadAsStreamAsync(cancellationToken);
        var start = new byte[MaxBytes];
        var length = await stream.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancellationToken);
        var pieces = PiecesOf(Uri.UnescapeDataString(Encoding.UTF8.GetString(start, 0, length))).SkipLast(length == MaxBytes ? 1 : 0);
        var secret = Uri.UnescapeDataString($"{address.UserInfo} {address.PathAndQuery} {WebhookAddress.LoginOf(address)}");
        var secrets = PiecesOf(secret).Where(static piece => char.IsAsciiLetterOrDigit(piece[0])).ToList();
        var shown = string.Concat(pieces.Select(piece => secrets.Exists(word => Reveals(piece, word)) ? "***" : piece));
        var line = string.Join(' ', shown.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        return line[..Math.Min(line.Length, Longest)];
    }

    private static bool Reveals(string piece, string word) =>
        Math.Min(piece.Length, word.Length) < ShortestPart
            ? piece.Equals(word, StringComparison.OrdinalIgnoreCase)
            : piece.Contains(word, StringComparison.OrdinalIgnoreCase) || word.Contains(piece, StringComparison.OrdinalIgnoreCase);

    // Splits a text into words and single punctuation marks. Any other character becomes a space.
    private static IEnumerable<string> PiecesOf(string text)
    {
        for (var at = 0; at < text.Length; )
        {
            var end = at;
            while (end < text.Length && char.IsAsciiLetterOrDigit(text[end]))
            {
                end++;
            }

            yield return end > at ? text[at..end]
            : Marks.Contains(text[at], StringComparison.Ordinal) ? text[at..(at + 1)]
            : " ";
            at = Math.Max(end, at + 1);
        }
    }
}
