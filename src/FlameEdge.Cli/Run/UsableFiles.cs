using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using FlameEdge.Cli.TableFiles;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>Leaves out files that a pattern or a folder includes by accident: files without the label, predictions, and copies.</summary>
internal static partial class UsableFiles
{
    private const string Predicted = "predicted ";

    /// <summary>The files to learn from; at least one. Each of the others gets a line in <paramref name="notes"/>.</summary>
    /// <exception cref="DatasetException">No file can be used. The message is that of the file with the most columns.</exception>
    public static IReadOnlyList<string> Among(IReadOnlyList<string> paths, string? label, CsvSpec csv, TextWriter notes)
    {
        Header[] headers = [.. paths.Select(path => HeaderOf(path, label, csv))];
        Header[] usable = [.. headers.Where(header => header.Fault is null)];
        if (usable.Length == 0)
        {
            var widest = headers.MaxBy(header => header.Columns.Count)!; // There is at least one file, so this is not null.
            var listing = widest.Columns.Count > 1 ? " (without --label, the command lists the columns)" : string.Empty;
            throw new DatasetException(widest.Fault + listing);
        }

        foreach (var header in headers.Except(usable))
        {
            notes.WriteLine($"left out {header.Fault}");
        }

        // If all files look like predictions, their columns are the user's own data, and no file is left out.
        Header[] predictions = usable.All(IsPrediction) ? [] : [.. usable.Where(IsPrediction)];
        foreach (var header in predictions)
        {
            notes.WriteLine($"left out {header.Path}: its last column, '{header.Columns[^1]}', shows that 'model predict' wrote it");
        }

        return WithoutCopies(WithoutOtherFormats([.. usable.Except(predictions)], notes), notes);
    }

    /// <summary>Rewrites a reader's message to suggest <c>--set</c> instead of a key, because the job file does not exist yet.</summary>
    public static string ForCommandLine(string message) =>
        CsvKey().Replace(message, $"--set \"datasets.{JobOutline.Dataset}.csv=${{value}}\"");

    private static Header HeaderOf(string path, string? label, CsvSpec csv)
    {
        try
        {
            var length = SourceFile.Guarded(path, () => LengthOf(path));
            var names = CsvTable.FormOf(DataFolder.Everywhere, path, csv).Names;
            var fault =
                label is not null && !new ColumnNames(names).Has(label) ? CsvFaults.NoColumn(path, names, label).Message
                : names.Count == 1 ? $"{path}: it has only one column; if it has more, name the separator: csv: {{ separator: ';' }}"
                : null;
            return new(path, length, names, fault is null ? null : ForCommandLine(fault));
        }
        catch (DatasetException error) when (error.InnerException is not DecoderFallbackException)
        {
            // A file in another encoding is not left out, because it is no accident.
            return new(path, 0, [], ForCommandLine(error.Message));
        }
    }

    private static long LengthOf(string path)
    {
        using var file = DataFolder.Everywhere.Open(path);
        return file.CanSeek ? file.Length : throw new DatasetException($"{path}: this is a pipe; write its content to a file");
    }

    private static bool IsPrediction(Header header) =>
        header.Columns is [.., var before, var last]
        && (
            last.StartsWith(Predicted, StringComparison.Ordinal)
            || (last == "confidence" && before.Replace(Predicted, string.Empty, StringComparison.Ordinal) == "class")
        );

    // pump.xlsx beside pump.csv is most likely the same table, although their bytes differ.
    private static Header[] WithoutOtherFormats(Header[] files, TextWriter notes)
    {
        List<Header> others = [];
        var textsFirst = files.OrderBy(static file => TableFormats.HasExtension(file.Path));
        foreach (var alike in textsFirst.GroupBy(static file => (Path.GetDirectoryName(file.Path), RecordingFile.DeviceOf(file.Path))))
        {
            foreach (var other in alike.Skip(1).Where(static file => TableFormats.HasExtension(file.Path)))
            {
                others.Add(other);
                notes.WriteLine($"left out {other.Path}: it seems to be {alike.First().Path} in another format; if it is not, rename it");
            }
        }

        return [.. files.Except(others)];
    }

    // A copy would count twice. Only files of equal length are read, and the one with the shortest name stays.
    private static string[] WithoutCopies(Header[] files, TextWriter notes)
    {
        var copies = new HashSet<string>(StringComparer.Ordinal);
        var alike = files.GroupBy(file => file.Length, file => file.Path).Where(group => group.Skip(1).Any());
        foreach (var equal in alike.SelectMany(group => group.OrderBy(path => path.Length).GroupBy(HashOf, StringComparer.Ordinal)))
        {
            foreach (var copy in equal.Skip(1))
            {
                copies.Add(copy);
                notes.WriteLine($"left out {copy}: it has the same content as {equal.First()}");
            }
        }

        return [.. files.Select(file => file.Path).Where(path => !copies.Contains(path))];
    }

    private static string HashOf(string path) =>
        SourceFile.Read(DataFolder.Everywhere, path, static (stream, _) => Convert.ToHexString(SHA256.HashData(stream)));

    [GeneratedRegex(@"csv: (?<value>\{ [^}]* \})( in the dataset)?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex CsvKey();

    private sealed record Header(string Path, long Length, IReadOnlyList<string> Columns, string? Fault);
}
