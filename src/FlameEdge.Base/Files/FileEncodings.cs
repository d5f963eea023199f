using System.IO.Enumeration;

namespace FlameEdge.Files;

/// <summary>
/// Reads a value of <c>--encoding</c> or <c>csv.encoding</c>. Commas separate its entries: <c>NAME</c> is for all files, and
/// <c>FILE=NAME</c> for the files whose path ends in <c>FILE</c>, which may have the wildcards <c>*</c> and <c>?</c>.
/// </summary>
internal static class FileEncodings
{
    /// <summary>What such a value must be, for messages.</summary>
    public const string Wanted = $"{TextFile.WantedEncoding}; for single files FILE=NAME, with commas between them";

    /// <summary>True if each entry names an encoding that exists.</summary>
    public static bool AreValid(string value) =>
        Array.TrueForAll(EntriesOf(value), static entry => entry.File is not "" && TextFile.EncodingOf(entry.Name) is not null);

    /// <summary>The name of a file's encoding: that of the last entry for this file, or else for all files. Null without one.</summary>
    public static string? NameFor(string? value, string path) =>
        value is null
            ? null
            : EntriesOf(value).LastOrDefault(entry => entry.File is { } file && Matches(file, path))?.Name ?? Common(value);

    /// <summary>The name that applies to all other files; null without one.</summary>
    public static string? Common(string? value) =>
        value is null ? null : EntriesOf(value).LastOrDefault(static entry => entry.File is null)?.Name;

    /// <summary>The entries of both values. Where both name the same files, <paramref name="preferred"/> counts.</summary>
    public static string? Merge(string? other, string? preferred)
    {
        if (other is null || preferred is null)
        {
            return preferred ?? other;
        }

        var named = EntriesOf(preferred).Select(static entry => entry.File).ToHashSet(StringComparer.Ordinal);
        return string.Join(',', other.Split(',').Where(entry => !named.Contains(EntryOf(entry).File)).Append(preferred));
    }

    /// <summary>True if the file's full path ends in this pattern. Both kinds of slash separate folders.</summary>
    public static bool Matches(string pattern, string path)
    {
        string[] wanted = [.. pattern.Split('/', '\\').SkipWhile(static part => part is "." or "..")];
        var parts = Path.GetFullPath(path).Split('/', '\\');
        return wanted.Length > 0
            && wanted.Length <= parts.Length
            && wanted
                .Zip(parts[^wanted.Length..])
                .All(static pair =>
                    string.Equals(pair.First, pair.Second, StringComparison.Ordinal)
                    || FileSystemName.MatchesSimpleExpression(pair.First, pair.Second, ignoreCase: OperatingSystem.IsWindows())
                );
    }

    private static Entry[] EntriesOf(string value) => Array.ConvertAll(value.Split(','), EntryOf);

    private static Entry EntryOf(string text) =>
        text.LastIndexOf('=') is var at and >= 0 ? new(text[..at].Trim(), text[(at + 1)..].Trim()) : new(null, text.Trim());

    private sealed record Entry(string? File, string Name);
}
