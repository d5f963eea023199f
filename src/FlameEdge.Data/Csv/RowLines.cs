namespace FlameEdge.Data.Csv;

/// <summary>The line number of each row. Only rows that do not directly follow the previous row take memory.</summary>
internal sealed class RowLines
{
    private readonly List<int> _rows = [];
    private readonly List<int> _lines = [];
    private int _next;

    /// <summary>Number of rows.</summary>
    public int Count { get; private set; }

    /// <summary>The approximate memory in bytes.</summary>
    public long Bytes => 2L * sizeof(int) * _rows.Capacity;

    /// <summary>The line of a row.</summary>
    public int this[int row]
    {
        get
        {
            var found = _rows.BinarySearch(row);
            var start = found >= 0 ? found : ~found - 1;
            return _lines[start] + row - _rows[start];
        }
    }

    /// <summary>Appends a row.</summary>
    public void Add(int line)
    {
        if (line != _next)
        {
            _rows.Add(Count);
            _lines.Add(line);
        }

        _next = line + 1;
        Count++;
    }
}
