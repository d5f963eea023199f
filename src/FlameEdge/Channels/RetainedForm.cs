namespace FlameEdge.Channels;

/// <summary>Cuts a notice to what a retained one holds, by trying shorter and shorter forms of it.</summary>
internal static class RetainedForm
{
    // A character takes up to six bytes as JSON: two texts of the shortest length fit beside the notice's other fields.
    private static readonly int[] s_textLengths = [2000, 1400, 1000, 700, 500, 350, 250, 120];

    /// <summary>The first form of at most <see cref="BulletinTopic.MaximumWrittenBytes"/>; the last one where none is.</summary>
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

    /// <summary>Forms whose texts lose their ends, a little more each.</summary>
    /// <param name="write">Writes the notice with its texts cut by the function it is given.</param>
    public static IEnumerable<Func<byte[]>> WithShorterTexts(Func<Func<string?, string?>, byte[]> write) =>
        s_textLengths.Select(longest => (Func<byte[]>)(() => write(text => Cut(text, longest))));

    /// <summary>A text without its end, where it is longer; no letter is cut in two.</summary>
    public static string? Cut(string? text, int longest) =>
        text is null || text.Length <= longest ? text : $"{text[..(char.IsHighSurrogate(text[longest - 1]) ? longest - 1 : longest)]}…";
}
