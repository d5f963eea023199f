using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Finding.Signals;

/// <summary>What the names in a message and its topic show about the parts of a burst.</summary>
internal static class PartNames
{
    private static readonly HashSet<string> s_parts = Words.Set("part chunk segment seg fragment frag packet pkt block frame page");
    private static readonly HashSet<string> s_places = Words.Set("index idx no nr num number id seq sequence current");
    private static readonly HashSet<string> s_counts = Words.Set("total count n num number of expected");
    private static readonly HashSet<string> s_bursts = Words.Set("burst measurement measure capture acquisition recording waveform");
    private static readonly HashSet<string> s_ids = Words.Set("id uuid no nr num number seq count counter");

    /// <summary>The keys of <c>burst</c> that the names suggest. Their values may still show that the messages are no parts.</summary>
    /// <param name="levels">The levels of the surveyed topic's name.</param>
    public static TelemetryBurst Of(string[] levels, List<SeenPart> parts)
    {
        var names = parts[0]
            .Values.Where(static value => !SeenPart.IsCarrier(value) && TelemetryChecks.IsName(value.Name))
            .Select(static value => value.Name)
            .Where(name => parts.TrueForAll(part => part.TextIn(name).Length > 0))
            .ToList();
        var numbers = names.FindAll(name => parts.TrueForAll(part => part.NumberIn(name) is not null));
        var partLevel = MeasurementLevels.PartLevel(levels);
        var idLevel = MeasurementLevels.IdLevel(levels);
        var part = partLevel is null ? numbers.Find(IsNumber) ?? numbers.Find(IsPlace) : null;
        var count = numbers.Find(name =>
            IsCount(name) && parts.TrueForAll(one => one.NumberIn(name) >= Math.Max(2, part is null ? 0 : one.NumberIn(part) ?? 0))
        );
        return new()
        {
            Part = part,
            PartLevel = partLevel,
            Parts = part is null && partLevel is null ? null : count,
            Id = idLevel is null ? names.Find(IsId) : null,
            IdLevel = idLevel,
        };
    }

    // Such as part, chunkIndex and packet_no.
    private static bool IsNumber(string name) =>
        WordsOf(name) is var words && words.Exists(s_parts.Contains) && IsMadeOf(words, s_parts, s_places);

    // Such as index and seq.
    private static bool IsPlace(string name) => WordsOf(name) is [var only] && s_places.Contains(only) && only is not ("id" or "current");

    // Such as parts, totalChunks, part_count and of.
    private static bool IsCount(string name) =>
        WordsOf(name) is [_, ..] words
        && words.TrueForAll(static word => s_counts.Contains(word) || s_parts.Contains(word.TrimEnd('s')))
        && (words is ["total" or "of"] || (words.Exists(static word => s_parts.Contains(word.TrimEnd('s'))) && !IsNumber(name)));

    // Such as burst and measurementId.
    private static bool IsId(string name) =>
        WordsOf(name) is var words && words.Exists(s_bursts.Contains) && IsMadeOf(words, s_bursts, s_ids);

    private static bool IsMadeOf(List<string> words, HashSet<string> nouns, HashSet<string> others) =>
        words.TrueForAll(word => nouns.Contains(word) || others.Contains(word));

    private static List<string> WordsOf(string name) => Words.Of(name[(name.LastIndexOf('.') + 1)..]);
}
