using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Finds probable typos: two class names that differ by one letter and never occur in the same file.</summary>
internal static class ClassTypos
{
    // Each pair is compared. People do not write more names than this by hand.
    private const int MaxClasses = 100;

    // In shorter names, one letter distinguishes real classes: hot and hit, type A and type B.
    private const int ShortestName = 5;

    /// <summary>Returns one warning for each such pair of names.</summary>
    public static IReadOnlyList<string> Of(IReadOnlyList<SourceReport> reports, IReadOnlyList<string> classes)
    {
        if (classes.Count > MaxClasses)
        {
            return [];
        }

        var files = reports
            .SelectMany(report => report.Report.Classes.Select(found => (found.Name, report.Report.Source)))
            .ToLookup(use => use.Name, use => use.Source, StringComparer.OrdinalIgnoreCase);
        return
        [
            .. from pair in classes.SelectMany((first, index) => classes.Skip(index + 1).Select(second => (First: first, Second: second)))
            where IsTypo(pair.First, pair.Second) && !files[pair.First].Intersect(files[pair.Second], StringComparer.Ordinal).Any()
            select $"{files[pair.First].First()} has the class '{pair.First}', {files[pair.Second].First()} '{pair.Second}': "
                + "they count as 2 classes. Write one spelling if they mean the same.",
        ];
    }

    private static bool IsTypo(string first, string second) =>
        Math.Min(first.Length, second.Length) >= ShortestName
        && NearestName.IsOneEdit(first, second)
        && !Letters(first).SequenceEqual(Letters(second))
        && Marks(first).SequenceEqual(Marks(second), StringComparer.OrdinalIgnoreCase);

    // Lookalikes handles names with the same letters.
    private static IEnumerable<char> Letters(string name) => name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant);

    // Numbers and single letters distinguish classes on purpose.
    private static IEnumerable<string> Marks(string name) =>
        name.Split([' ', '-', '_'], StringSplitOptions.RemoveEmptyEntries)
            .Where(word => word.Length == 1)
            .Concat(name.Where(char.IsDigit).Select(digit => $"{digit}"));
}
