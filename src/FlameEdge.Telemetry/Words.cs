namespace FlameEdge.Telemetry;

/// <summary>Splits names into words.</summary>
internal static class Words
{
    /// <summary>Makes a case-insensitive set from words that are separated by spaces.</summary>
    public static HashSet<string> Set(string words) => new(words.Split(' '), StringComparer.OrdinalIgnoreCase);

    /// <summary>The runs of letters: <c>motor</c> and <c>Temp</c> in <c>motorTemp_2</c>.</summary>
    public static List<string> Of(string name)
    {
        List<string> words = [];
        var start = 0;
        for (var at = 0; at <= name.Length; at++)
        {
            var isLetter = at < name.Length && char.IsLetter(name[at]);
            if (isLetter && !(at > start && char.IsUpper(name[at]) && char.IsLower(name[at - 1])))
            {
                continue;
            }

            if (at > start)
            {
                words.Add(name[start..at]);
            }

            start = isLetter ? at : at + 1;
        }

        return words;
    }
}
