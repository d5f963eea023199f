using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>Refuses tables whose bytes do not fit their encoding. It lists all of them, as the option that names their code page.</summary>
internal static class EncodingRefusal
{
    // If more tables than this all need a code page, one name for all is easier to type.
    private const int FewTables = 3;

    /// <summary>Runs work that reads tables. If it refuses the encoding of one, the error lists all that need a code page.</summary>
    /// <param name="tables">All tables to which the user's option would apply.</param>
    public static T Guard<T>(IEnumerable<(SourceSpec Source, string Path)> tables, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (DatasetException error) when (EncodingFault.IsIn(error.Message))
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
                ? EncodingFault.Example
                : string.Join(
                    ',',
                    refused
                        .Select(path => $"{ShortestPatternOf(path, files[false])}={EncodingFault.Example}")
                        .Distinct(StringComparer.Ordinal)
                );
        return EncodingFault.Of(refused.Length == 1 ? first : $"{first} and {refused.Length - 1} more", value, inner);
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
        var parts = EncodingFault.PatternOf(Path.GetFullPath(path)).Split('/');
        return Enumerable
            .Range(1, parts.Length)
            .Select(count => string.Join('/', parts[^count..]))
            .FirstOrDefault(pattern => !right.Any(other => FileEncodings.Matches(pattern, other)), string.Join('/', parts));
    }
}
