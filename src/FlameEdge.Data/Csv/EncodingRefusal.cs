using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>Refuses tables whose bytes do not fit their encoding. It lists all of them, as the option that names their code page.</summary>
internal static class EncodingRefusal
{
    private const string Cause = "the text is not UTF-8, nor as named";
    private const string Example = "windows-1252";

    // If more tables than this all need a code page, one name for all is easier to type.
    private const int FewTables = 3;

    /// <summary>True for a message with such a refusal. Faults of datasets travel as texts.</summary>
    public static bool IsIn(string message) => message.Contains(Cause, StringComparison.Ordinal);

    /// <summary>The refusal of a reader, which knows no other table. Another folder may have a file of the same name.</summary>
    public static DatasetException OfOne(string path, DecoderFallbackException error)
    {
        var full = Path.GetFullPath(path);
        var relative = Path.GetRelativePath(Directory.GetCurrentDirectory(), full);
        var isInside = !relative.StartsWith("..", StringComparison.Ordinal);
        return Refusal(path, $"{PatternOf(isInside ? relative : full)}={Example}", error);
    }

    /// <summary>Runs work that reads tables. If it refuses the encoding of one, the error lists all that need a code page.</summary>
    /// <param name="tables">All tables to which the user's option would apply.</param>
    public static T Guard<T>(IEnumerable<(SourceSpec Source, string Path)> tables, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (DatasetException error) when (IsIn(error.Message))
        {
            throw OfAll(tables, error) ?? new DatasetException(error.Message, error);
        }
    }

    /// <inheritdoc cref="Guard{T}(IEnumerable{ValueTuple{SourceSpec, string}}, Func{T})"/>
    public static T Guard<T>(IEnumerable<string> paths, CsvSpec csv, Func<T> read) =>
        Guard(paths.Select(path => (new SourceSpec { Format = "csv", Csv = csv }, path)), read);

    /// <summary>Reads the text of each table, and refuses those that need a code page; null if none does.</summary>
    public static DatasetException? OfAll(IEnumerable<(SourceSpec Source, string Path)> tables, Exception? inner)
    {
        var files = tables
            .Where(static table => table.Source is { Format: "csv", Code: null })
            .DistinctBy(static table => table.Path, StringComparer.Ordinal)
            .ToLookup(static table => NeedsCodePage(table.Source, table.Path), static table => table.Path);
        string[] refused = [.. files[true]];
        if (refused is not [var first, ..])
        {
            return null;
        }

        var value =
            refused.Length > FewTables && !files[false].Any()
                ? Example
                : string.Join(
                    ',',
                    refused.Select(path => $"{ShortestPatternOf(path, files[false])}={Example}").Distinct(StringComparer.Ordinal)
                );
        return Refusal(refused.Length == 1 ? first : $"{first} and {refused.Length - 1} more", value, inner);
    }

    // A worker's report has room for 200 characters, so other machines get no list.
    private static DatasetException Refusal(string place, string value, Exception? inner)
    {
        var option = value.All(static letter => char.IsLetterOrDigit(letter) || "-_./:,=".Contains(letter, StringComparison.Ordinal))
            ? $"--encoding {value}"
            : $"--encoding=\"{value}\"";
        var remedy = DataText.Of(
            $"{option} (the same value works as csv.encoding in a dataset, and as encoding in C#)",
            $"csv: {{ encoding: FILE={Example} }} in its dataset"
        );
        return SourceFile.Fault(place, $"{Cause:shown}; save it as \"CSV UTF-8\", or name its code page: {remedy}", inner);
    }

    private static bool NeedsCodePage(SourceSpec source, string path)
    {
        try
        {
            return SourceFile.Read(source.Folder, path, (stream, _) =>
            {
                var spec = (stream as ConvertedText)?.Adjust(source.Csv) ?? source.Csv;
                using var text = CsvText.Open(stream, path, spec.Encoding);
                Span<char> letters = stackalloc char[4096];
                while (text.Read(letters) > 0)
                {
                    // Only a failure counts.
                }

                return false;
            });
        }
        catch (DatasetException error)
        {
            return error.InnerException is DecoderFallbackException;
        }
    }

    // The file's name, with as many of its folders as tell it from the tables that are right.
    private static string ShortestPatternOf(string path, IEnumerable<string> right)
    {
        var parts = PatternOf(Path.GetFullPath(path)).Split('/');
        return Enumerable
            .Range(1, parts.Length)
            .Select(count => string.Join('/', parts[^count..]))
            .FirstOrDefault(pattern => !right.Any(other => FileEncodings.Matches(pattern, other)), string.Join('/', parts));
    }

    // These characters have a meaning in the value or in a shell, or begin a quote that an error message shortens.
    private static string PatternOf(string path) =>
        string.Concat(
            path.Select(static letter =>
                letter == '\\' ? '/'
                : ",*'\"$`!".Contains(letter, StringComparison.Ordinal) ? '?'
                : letter
            )
        );
}
