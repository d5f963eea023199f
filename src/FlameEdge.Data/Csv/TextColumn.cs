using System.Globalization;
using System.Text;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Data.Csv;

/// <summary>A column of texts without blanks around them, each distinct one kept once.</summary>
/// <param name="index">Its place in the file.</param>
/// <param name="missing">Texts that mark a missing value.</param>
/// <param name="composes">True to keep and compare texts in their composed Unicode form.</param>
internal sealed class TextColumn(string name, int index, MissingMarks missing, bool composes)
{
    // An entry of the dictionary of codes.
    private const long CodeBytes = 28;

    private readonly Dictionary<string, int> _codes = new(StringComparer.Ordinal);
    private DistinctTexts _distinct = new();
    private readonly RowLines _firstLines = new();
    private byte[] _small = new byte[64];
    private int[]? _large;
    private long[] _clearedCounts = [];
    private int _count;
    private int _lastCode = -1;
    private string _last = string.Empty;
    private long _codeBytes;

    // While each text comes after the one before, as time stamps do, it is new. The texts then need no entry in the codes.
    private bool _areAscending = true;

    public string Name => name;

    /// <summary>The distinct texts in order of appearance. The empty text represents all missing values.</summary>
    public IReadOnlyList<string> Distinct => _distinct;

    /// <summary>True if the file has a text in a Unicode form other than the composed one.</summary>
    public bool HasOtherForms { get; private set; }

    /// <summary>Roughly the memory of the column.</summary>
    public long Bytes => _distinct.Bytes + _firstLines.Bytes + _codeBytes + _small.Length + (4L * (_large?.Length ?? 0));

    /// <summary>The index in <see cref="Distinct"/> of a row's text.</summary>
    public int Code(int row) => _large is null ? _small[row] : _large[row];

    /// <summary>The line on which a distinct text first occurs.</summary>
    public int LineOf(int code) => _firstLines[code];

    /// <summary>The number of rows with each distinct text.</summary>
    public long[] Counts()
    {
        var counts = new long[_distinct.Count];
        _clearedCounts.CopyTo(counts, 0);
        for (var row = 0; row < _count; row++)
        {
            counts[Code(row)]++;
        }

        return counts;
    }

    /// <summary>Removes all rows. Their texts stay in <see cref="Distinct"/> and <see cref="Counts"/>.</summary>
    public void ClearRows()
    {
        _clearedCounts = Counts();
        _count = 0;
    }

    /// <summary>Appends the current record's cell.</summary>
    public void Add(CsvRecords records)
    {
        var cell = records[index];
        if (_lastCode < 0 || !cell.SequenceEqual(_last))
        {
            _lastCode = IsNext(cell) ? New(cell.ToString(), records.Line) : CodeOf(cell, records.Line);
            _last = _distinct[_lastCode];
        }

        Append(_lastCode);
    }

    /// <summary>
    /// Marks the distinct texts that match a text. If no text is equal, those with the same number match (2025 and 2025.0).
    /// </summary>
    public bool[] Matching(string text)
    {
        var wanted = composes ? ComposedText.Of(text.Trim()) : text.Trim();
        var exact = _areAscending ? _distinct.SearchAscending(wanted) : _codes.GetValueOrDefault(wanted, -1);
        if (exact >= 0 || !TryNumber(text, out var number))
        {
            return [.. Enumerable.Range(0, _distinct.Count).Select(code => code == exact)];
        }

        return [.. _distinct.Select(other => TryNumber(other, out var value) && value == number)];
    }

    /// <summary>The column with some of its rows, in another order.</summary>
    public TextColumn Reordered(int[] rows)
    {
        var column = (TextColumn)MemberwiseClone();
        column._small = new byte[64];
        column._large = null;
        column._count = 0;
        foreach (var row in rows)
        {
            column.Append(Code(row));
        }

        return column;
    }

    private static bool TryNumber(string text, out double value) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out value);

    private bool IsNext(ReadOnlySpan<char> cell) =>
        _areAscending && (_lastCode < 0 || cell.SequenceCompareTo(_last) > 0) && Ascii.IsValid(cell) && !missing.IsTextMissing(cell);

    private int New(string text, int line)
    {
        _distinct.Add(text);
        _firstLines.Add(line);
        if (_areAscending)
        {
            _distinct.Pack();
        }

        return _distinct.Count - 1;
    }

    private int CodeOf(ReadOnlySpan<char> cell, int line)
    {
        if (_areAscending)
        {
            MakeCodes();
        }

        var lookup = _codes.GetAlternateLookup<ReadOnlySpan<char>>();
        if (lookup.TryGetValue(cell, out var code))
        {
            return code;
        }

        var text = cell.ToString();
        if (text.Length > 0 && missing.IsTextMissing(cell))
        {
            code = CodeOf([], line);
            _codeBytes += 2L * text.Length;
        }
        else if (composes && ComposedText.Of(text) is var composed && composed != text)
        {
            code = CodeOf(composed, line);
            _codeBytes += 2L * text.Length;
            HasOtherForms = true;
        }
        else
        {
            code = New(text, line);
        }

        _codes.Add(text, code);
        _codeBytes += CodeBytes;
        return code;
    }

    // The codes need each text as a string, so the list shares these.
    private void MakeCodes()
    {
        var unpacked = new DistinctTexts();
        foreach (var text in _distinct)
        {
            _codes.Add(text, unpacked.Count);
            unpacked.Add(text);
        }

        _distinct = unpacked;
        _codeBytes = CodeBytes * _codes.Count;
        _areAscending = false;
    }

    // Uses one byte per row while there are few distinct texts, as in a column of classes.
    private void Append(int code)
    {
        if (_large is null && code > byte.MaxValue)
        {
            _large = new int[_small.Length];
            for (var row = 0; row < _count; row++)
            {
                _large[row] = _small[row];
            }

            _small = [];
        }

        if (_large is null)
        {
            Grow(ref _small);
            _small[_count++] = (byte)code;
        }
        else
        {
            Grow(ref _large);
            _large[_count++] = code;
        }
    }

    private void Grow<T>(ref T[] codes)
    {
        if (_count == codes.Length)
        {
            Array.Resize(ref codes, _count * 2);
        }
    }
}
