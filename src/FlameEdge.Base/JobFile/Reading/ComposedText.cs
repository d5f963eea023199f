using System.Text;

namespace FlameEdge.JobFile.Reading;

/// <summary>Converts names to Unicode's composed form (NFC), so that they can be compared.</summary>
/// <remarks>
/// The programs run with invariant globalization, where <see cref="string.Normalize()"/> returns every text unchanged. So this follows
/// Unicode Standard Annex 15 with tables of its own, and gives the same result on every machine.
/// </remarks>
internal static class ComposedText
{
    // No character below the first combining mark changes, or joins the one before it.
    private const char FirstMark = '\u0300';

    // Korean syllables are composed by arithmetic: The Unicode Standard, section 3.12.
    private const int FirstSyllable = 0xAC00,
        FirstLead = 0x1100,
        FirstVowel = 0x1161,
        NoTail = 0x11A7;
    private const int Leads = 19,
        Vowels = 21,
        Tails = 28;

    /// <summary>The composed form of a text; the same instance if it is already composed. A lone surrogate is kept.</summary>
    public static string Of(string text) => text.AsSpan().ContainsAnyInRange(FirstMark, char.MaxValue) ? Composed(text) : text;

    private static string Composed(string text)
    {
        var points = new List<int>(text.Length + 4);
        for (var at = 0; at < text.Length; at++)
        {
            Decompose(char.IsSurrogatePair(text, at) ? char.ConvertToUtf32(text[at], text[++at]) : text[at], points);
        }

        OrderMarks(points);
        var composed = new StringBuilder(text.Length);
        foreach (var point in Joined(points))
        {
            _ = point > char.MaxValue ? composed.Append(char.ConvertFromUtf32(point)) : composed.Append((char)point);
        }

        return composed.Equals(text.AsSpan()) ? text : composed.ToString();
    }

    // Korean syllables stay whole, because they would be composed again.
    private static void Decompose(int point, List<int> points)
    {
        if (!Lookups.Parts.TryGetValue(point, out var parts))
        {
            points.Add(point);
            return;
        }

        Decompose(parts.First, points);
        if (parts.Second != 0)
        {
            Decompose(parts.Second, points);
        }
    }

    private static void OrderMarks(List<int> points)
    {
        for (var start = 0; start < points.Count; start++)
        {
            var end = start;
            while (end < points.Count && ClassOf(points[end]) != 0)
            {
                end++;
            }

            if (end - start > 1)
            {
                // Marks of one class must keep their order, and OrderBy is stable.
                foreach (var (index, mark) in points[start..end].OrderBy(ClassOf).Index())
                {
                    points[start + index] = mark;
                }
            }

            start = end;
        }
    }

    private static List<int> Joined(List<int> points)
    {
        var joined = new List<int>(points.Count);
        var starter = -1;
        foreach (var point in points)
        {
            var reachesStarter = starter >= 0 && (starter == joined.Count - 1 || ClassOf(joined[^1]) < ClassOf(point));
            if (reachesStarter && PairOf(joined[starter], point) is { } both)
            {
                joined[starter] = both;
                continue;
            }

            if (ClassOf(point) == 0)
            {
                starter = joined.Count;
            }

            joined.Add(point);
        }

        return joined;
    }

    private static int? PairOf(int first, int second)
    {
        if (first is >= FirstLead and < FirstLead + Leads && second is >= FirstVowel and < FirstVowel + Vowels)
        {
            return FirstSyllable + ((((first - FirstLead) * Vowels) + second - FirstVowel) * Tails);
        }

        var isOpenSyllable =
            first is >= FirstSyllable and < FirstSyllable + (Leads * Vowels * Tails) && (first - FirstSyllable) % Tails == 0;
        if (isOpenSyllable && second is > NoTail and < NoTail + Tails)
        {
            return first + second - NoTail;
        }

        return Lookups.Pairs.TryGetValue((first, second), out var both) ? both : null;
    }

    private static int ClassOf(int point) => Lookups.Classes.GetValueOrDefault(point);

    // A separate class, so that a program with Latin names never builds the tables.
    private static class Lookups
    {
        public static readonly Dictionary<int, (int First, int Second)> Parts = Rows([.. UnicodeTables.Composed, .. UnicodeTables.Replaced])
            .ToDictionary(static row => row[0], static row => (row[1], row[2]));

        public static readonly Dictionary<(int First, int Second), int> Pairs = Rows([.. UnicodeTables.Composed])
            .ToDictionary(static row => (row[1], row[2]), static row => row[0]);

        public static readonly Dictionary<int, int> Classes = Rows([.. UnicodeTables.Classes])
            .SelectMany(static row => Enumerable.Range(row[0], row[1] - row[0] + 1), static (row, point) => (point, row[2]))
            .ToDictionary();

        private static IEnumerable<int[]> Rows(int[] numbers) => numbers.Chunk(3);
    }
}
