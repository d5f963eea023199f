using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Data.Csv;

/// <summary>
/// Converts a JSON file to csv records, so that both formats are read by the same rules. The file is a list or a sequence of objects.
/// </summary>
internal sealed class JsonRows
{
    // Rows are held as texts, which take several times the file's size.
    private const int MaxBytes = 1 << 28;

    // A cell takes at least one reference, plus two copies of three characters in the text that Open builds.
    private const int CellBytes = 20;
    private const int CheckedCells = 1 << 12;

    private readonly List<string> _names = [];
    private readonly Dictionary<string, int> _places = new(StringComparer.Ordinal);
    private readonly List<string[]> _rows = [];
    private readonly List<int> _lines = [];
    private readonly string _path;

    private JsonRows(string path) => _path = path;

    /// <summary>The keys of all rows in the order of their first use, and how <see cref="Open"/> writes numbers.</summary>
    public CsvForm Form => new(',', _names, 0, [.. _names.Select(_ => (char?)'.')], [.. _names.Select(_ => string.Empty)], [], []);

    /// <summary>The cells of each row, one for each name; empty if a row lacks the key.</summary>
    public IEnumerable<IReadOnlyList<string>> Cells =>
        _rows.Select(row => row.Length == _names.Count ? row : [.. row, .. Enumerable.Repeat(string.Empty, _names.Count - row.Length)]);

    /// <summary>True if the file has a JSON extension.</summary>
    public static bool IsOne(string path)
    {
        var name = path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? path[..^3] : path;
        return Path.GetExtension(name).ToUpperInvariant() is ".JSON" or ".JSONL" or ".NDJSON";
    }

    /// <summary>Reads a file.</summary>
    /// <exception cref="DatasetException">
    /// The file is missing, too large or malformed, or holds something other than rows of numbers and texts.
    /// </exception>
    public static JsonRows Read(string path, string? encoding = null)
    {
        var named = CsvText.EncodingOf(encoding, path);
        var rows = SourceFile.Read(DataFolder.Everywhere, path, (stream, _) => Parsed(TextFile.Decode(BytesOf(stream, path), named), path));
        return rows._rows.Count > 0
            ? rows
            : throw SourceFile.Fault(path, "the file holds no rows; write a list of objects, such as [{\"temperature\": 61.5}]");
    }

    /// <summary>The rows as records of a csv file without a header.</summary>
    public CsvRecords Open()
    {
        var text = new StringBuilder();
        foreach (var row in Cells)
        {
            text.AppendJoin(',', row.Select(CsvRecords.Quoted)).Append('\n');
        }

        return new CsvRecords(new StringReader(text.ToString()), ',', _path) { Lines = _lines };
    }

    private static JsonRows Parsed(string text, string path)
    {
        var rows = new JsonRows(path);
        rows.Parse(Encoding.UTF8.GetBytes(text));
        return rows;
    }

    private static byte[] BytesOf(Stream stream, string path)
    {
        using var content = new MemoryStream();
        var piece = new byte[1 << 16];
        while (stream.Read(piece) is > 0 and var read)
        {
            content.Write(piece, 0, read);
            if (content.Length > MaxBytes)
            {
                throw SourceFile.Fault(
                    path,
                    $"the file is larger than {MaxBytes >> 20} MiB; split it, or write it as csv, which has no such limit"
                );
            }
        }

        return content.ToArray();
    }

    private void Parse(byte[] utf8)
    {
        var cursor = new JsonCursor(utf8, _path, hasManyValues: true);
        var budget = ReadingBudget.Current;
        var checkedCells = 0L;
        try
        {
            while (cursor.MoveNext())
            {
                if (cursor.TokenType == JsonTokenType.StartObject)
                {
                    ReadRow(ref cursor);

                    // Every row is counted with one cell for each key in the file.
                    if ((long)_rows.Count * _names.Count is var cells && cells >= checkedCells + CheckedCells)
                    {
                        checkedCells = cells;
                        budget.Hold(_path, "rows", utf8.Length + (cells * CellBytes));
                    }
                }
                else if (cursor.TokenType is not (JsonTokenType.StartArray or JsonTokenType.EndArray))
                {
                    throw SourceFile.Fault($"{cursor.Position}", "a row is expected here, such as {\"temperature\": 61.5}");
                }
            }
        }
        catch (JsonException error)
        {
            var (position, message) = JsonSpecReader.FaultOf(error, _path);
            throw SourceFile.Fault($"{position}", $"{message}", error);
        }
    }

    private void ReadRow(ref JsonCursor cursor)
    {
        var line = cursor.Position.Line;
        var cells = new List<string>(_names.Count);
        while (cursor.MoveNext() && cursor.TokenType != JsonTokenType.EndObject)
        {
            var name = TextOf(ref cursor).Trim();
            if (!_places.TryGetValue(name, out var place))
            {
                _places[name] = place = _names.Count;
                _names.Add(name);
            }

            cursor.MoveNext();
            while (cells.Count <= place)
            {
                cells.Add(string.Empty);
            }

            cells[place] = cursor.TokenType switch
            {
                JsonTokenType.Null => string.Empty,
                JsonTokenType.String => TextOf(ref cursor).Trim(),
                JsonTokenType.StartObject or JsonTokenType.StartArray => throw SourceFile.Fault(
                    $"{cursor.Position}",
                    $"'{PlainText.Short(name)}' holds further values inside; a row has numbers and texts only"
                ),
                _ => cursor.Raw(),
            };
        }

        if (cells.Exists(cell => cell.Length > 0))
        {
            _rows.Add([.. cells]);
            _lines.Add(line);
        }
    }

    private static string TextOf(ref JsonCursor cursor)
    {
        var problems = new SpecProblems();
        var text = cursor.Text(problems);
        return problems.IsEmpty ? text : throw new DatasetException($"{problems.All[0]}");
    }
}
