namespace FlameEdge.Channels;

/// <summary>Shortens a notice to the size limit of retained notices, by trying shorter and shorter forms.</summary>
internal static class RetainedForm
{
    // A character takes up to six bytes as JSON: two texts of the shortest length fit beside the notice's other fields.
    private static readonly int[] s_textLengths = [2000, 1400, 1000, 700, 500, 350, 250, 120];

    /// <summary>Returns the first form of at most <see cref="BulletinTopic.MaximumWrittenBytes"/>, or the last form if none fits.</summary>
    public static byte[] FirstThatFits(IEnumerable<Func<byte[]>> forms)
    {
        byte[] json = [];
        foreach (var form in forms)
        {
            json = form();
            if (json.Length <= BulletinTopic.MaximumWrittenBytes)
            {
                break;
            }
        }

        return json;
    }

    /// <summary>Returns forms of a notice in which the texts are cut shorter each time.</summary>
    /// <param name="write">Writes the notice with its texts cut by the function it is given.</param>
    public static IEnumerable<Func<byte[]>> WithShorterTexts(Func<Func<string?, string?>, byte[]> write) =>
        s_textLengths.Select(longest => (Func<byte[]>)(() => write(text => Cut(text, longest))));

    /// <summary>Cuts a text that is too long and appends an ellipsis. Never splits a surrogate pair.</summary>
    public static string? Cut(string? text, int longest) =>
        text is null || text.Length <= longest ? text : $"{text[..(char.IsHighSurrogate(text[longest - 1]) ? longest - 1 : longest)]}…";
}
