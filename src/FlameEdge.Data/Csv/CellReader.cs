using FlameEdge.Files;

namespace FlameEdge.Data.Csv;

/// <summary>Reads the rows of a file again, cell by cell, after <see cref="CsvTable"/> has validated the file.</summary>
internal sealed class CellReader : IDisposable
{
    private readonly string _path;
    private readonly CsvForm _form;
    private readonly FileStream? _file;
    private readonly Stream? _unpacked;
    private readonly CsvRecords _records;

    /// <summary>Starts before the first row.</summary>
    /// <param name="recordsOf">Makes the records of the file's bytes; null for a csv file.</param>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be opened.</exception>
    public CellReader(DataFolder folder, string path, CsvForm form, Func<Stream, CsvRecords>? recordsOf = null)
    {
        _path = path;
        _form = form;
        _file = SourceFile.Guarded(path, () => folder.Open(path));
        Stream? converted = SourceFile.Guarded(path, () => ConvertedText.Converter?.Invoke(_file, path));
        _unpacked = converted ?? (path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? new CheckedGzipStream(_file) : _file);
        _records = recordsOf?.Invoke(_unpacked) ?? new CsvRecords(CsvText.Open(_unpacked, path, form.Encoding), form.Separator, path);
    }

    /// <summary>Starts before the first of these records, and disposes them at the end.</summary>
    public CellReader(string path, CsvForm form, CsvRecords records)
    {
        _path = path;
        _form = form;
        _records = records;
    }

    /// <summary>The records, for a caller who reads them in place of <see cref="Read"/>.</summary>
    public CsvRecords Records => _records;

    /// <summary>The cells of the current record without quotes and blanks around them, as many as there are columns.</summary>
    public static IReadOnlyList<string> CellsOf(CsvRecords records, CsvForm form)
    {
        if (records.Count == form.Names.Count && form.Separator != CsvRecords.Blanks && !records.Text.Contains('"'))
        {
            return new PlainLine(records.Text.ToString(), form.Separator, records.Count);
        }

        var cells = new string[form.Names.Count];
        for (var column = 0; column < cells.Length; column++)
        {
            cells[column] = records[column].ToString();
        }

        return cells;
    }

    /// <summary>The cells of some rows, given in ascending order. It ends early if the file has become shorter.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public static IEnumerable<IReadOnlyList<string>> Of(Func<CellReader> open, int[] rows)
    {
        using var reader = open();
        for (var at = 0; at < rows.Length && reader.Read(rows[at] - (at == 0 ? 0 : rows[at - 1] + 1)) is { } cells; at++)
        {
            yield return cells;
        }
    }

    /// <summary>The cells of the next rows, or of fewer if the file ends.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public IEnumerable<IReadOnlyList<string>> Take(int rows)
    {
        for (var row = 0; row < rows && Read() is { } cells; row++)
        {
            yield return cells;
        }
    }

    /// <summary>The cells of the next row; null at the end.</summary>
    /// <param name="skipped">Rows to pass over first.</param>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public IReadOnlyList<string>? Read(int skipped = 0) => SourceFile.Guarded(_path, () =>
        {
            while (_records.Read())
            {
                var isRow =
                    _form.IsPlainRow(_records) || (_form.IsFilled(_records) && !_form.IsHead(_records) && !_form.IsSummary(_records));
                if (isRow && skipped-- == 0)
                {
                    return (IReadOnlyList<string>?)CellsOf(_records, _form);
                }
            }

            return null;
        });

    /// <inheritdoc/>
    public void Dispose()
    {
        _records.Dispose();
        _unpacked?.Dispose();
        _file?.Dispose();
    }
}
