using FlameEdge.Files;

namespace FlameEdge.Data.Csv;

/// <summary>Reads the rows of a file once more, cell by cell, after <see cref="CsvTable"/> has found it sound.</summary>
internal sealed class CellReader : IDisposable
{
    private readonly string _path;
    private readonly CsvForm _form;
    private readonly FileStream _file;
    private readonly Stream _unpacked;
    private readonly CsvRecords _records;

    /// <summary>Starts before the first row.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be opened.</exception>
    public CellReader(string path, CsvForm form)
    {
        (_path, _form) = (path, form);
        _file = SourceFile.Guarded(path, () => DataFolder.Everywhere.Open(path));
        _unpacked = path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? new CheckedGzipStream(_file) : _file;
        _records = new CsvRecords(new CsvText(_unpacked, path), form.Separator, path);
    }

    /// <summary>The cells of the next row without quotes and blanks around them, as many as there are columns; null at the end.</summary>
    /// <exception cref="Diagnostics.DatasetException">The file cannot be read any more.</exception>
    public IReadOnlyList<string>? Read() => SourceFile.Guarded(_path, () =>
    {
        while (_records.Read())
        {
            if (_form.IsFilled(_records) && !_form.IsHead(_records))
            {
                return (string[]?)[.. Enumerable.Range(0, _form.Names.Count).Select(column => _records[column].ToString())];
            }
        }

        return null;
    });

    /// <inheritdoc/>
    public void Dispose()
    {
        _records.Dispose();
        _unpacked.Dispose();
        _file.Dispose();
    }
}
