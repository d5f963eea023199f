using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Data.Csv;

/// <summary>
/// Converts a JSON file to csv records, so that both formats are read by the same rules. The file is a list or a sequence of objects.
/// </summary>
internal sealed class JsonRows
{
    // Each row gets a cell for each key of the file. If most rows have keys of their own, the work would grow with the square of the file.
    private const long FewCells = 1L << 28;
    private const int MostCellsOfValue = 100;

    private readonly string _path;
    private readonly Encoding? _encoding;
    private readonly OrderedDictionary<string, int> _places = new(StringComparer.Ordinal);
    private long _count;

    private JsonRows(string path, Encoding? encoding)
    {
        _path = path;
        _encoding = encoding;
    }

    /// <summary>The keys of all rows in the order of their first use, and how <see cref="Open"/> writes numbers.</summary>
    public CsvForm Form =>
        field ??= new(',', [.. _places.Keys], 0, [.. _places.Select(_ => (char?)'.')], [.. _places.Select(_ => string.Empty)], [], []);

    /// <summary>True if the file has a JSON extension.</summary>
    public static bool IsOne(string path)
    {
        var name = path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? path[..^3] : path;
        return Path.GetExtension(name).ToUpperInvariant() is ".JSON" or ".JSONL" or ".NDJSON";
    }

    /// <summary>Checks a file, and finds its keys.</summary>
    /// <exception cref="DatasetException">The file is missing or malformed, or holds no rows of numbers and texts.</exception>
    public static JsonRows Read(string path, string? encoding = null)
    {
        var rows = new JsonRows(path, CsvText.EncodingOf(encoding, path));
        rows._count = SourceFile.Read(DataFolder.Everywhere, path, (stream, _) => rows.FindKeys(stream));
        return rows._count > 0
            ? rows
            : throw SourceFile.Fault(path, "the file holds no rows; write a list of objects, such as [{\"temperature\": 61.5}]");
    }

    /// <summary>Reads the rows again, as those of a csv file without a header. A cell is empty if its row lacks the key.</summary>
    public CellReader Open() => new(DataFolder.Everywhere, _path, Form, stream =>
        {
            var text = new RecordText(new(stream, _path, _encoding), _places, _count);
            return new(text, ',', _path) { Lines = text.Lines };
        });

    // Returns the number of rows.
    private long FindKeys(Stream stream)
    {
        using var objects = new JsonObjects(stream, _path, _encoding);
        var rows = 0L;
        var values = 0L;
        var keyBytes = 0L;
        while (objects.Read() is { } row)
        {
            foreach (var (key, _) in row.Where(one => _places.TryAdd(one.Key, _places.Count)))
            {
                keyBytes += 64 + (2L * key.Length);
                ReadingBudget.Current.Hold(_path, "keys", keyBytes);
            }

            rows += row.Exists(static one => one.Cell.Length > 0) ? 1 : 0;
            values += row.Count;
            if (rows * _places.Count > Math.Max(FewCells, MostCellsOfValue * values))
            {
                throw SourceFile.Fault(
                    $"{_path}:{objects.Line}",
                    $"the first {rows} rows have {_places.Count} different keys; write the same keys in each row"
                );
            }
        }

        return rows;
    }

    // It ends after the checked rows, because a logger may be writing the next one.
    private sealed class RecordText(JsonObjects objects, OrderedDictionary<string, int> places, long rows) : TextReader
    {
        private readonly string[] _cells = new string[places.Count];
        private ReadOnlyMemory<char> _rest;
        private long _written;

        public Queue<int> Lines { get; } = [];

        public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

        public override int Read(Span<char> buffer)
        {
            while (_rest.IsEmpty && _written < rows && objects.Read() is { } row)
            {
                _rest = RecordOf(row).AsMemory();
            }

            var length = Math.Min(buffer.Length, _rest.Length);
            _rest.Span[..length].CopyTo(buffer);
            _rest = _rest[length..];
            return length;
        }

        protected override void Dispose(bool disposing)
        {
            objects.Dispose();
            base.Dispose(disposing);
        }

        // Empty for a row without a value.
        private string RecordOf(List<(string Key, string Cell)> row)
        {
            Array.Fill(_cells, string.Empty);
            foreach (var (key, cell) in row)
            {
                if (places.TryGetValue(key, out var place))
                {
                    _cells[place] = cell.Length == 0 ? cell : CsvRecords.Quoted(cell);
                }
            }

            if (Array.TrueForAll(_cells, static cell => cell.Length == 0))
            {
                return string.Empty;
            }

            _written++;
            Lines.Enqueue(objects.Line);
            return $"{string.Join(',', _cells)}\n";
        }
    }
}
