using System.Runtime.CompilerServices;
using FlameEdge.Data.Csv;

namespace FlameEdge.Planning.Profiling;

/// <summary>The rows of a table that have a label. They take no memory of their own.</summary>
internal sealed class LabelledRows
{
    private const int RowsPerHeld = 5;

    private readonly TextColumn? _texts;
    private readonly NumberValues? _numbers;
    private readonly int _count;

    // The class of each text, and the name and the first held-out row of each class. A measured label is one class without a name.
    private readonly int[] _classes = [];
    private readonly string[] _names = [string.Empty];
    private readonly int[] _firstHeld;

    private LabelledRows(TextColumn? texts, NumberValues? numbers, int count)
    {
        _texts = texts;
        _numbers = numbers;
        _count = count;
        if (texts is not null)
        {
            var spellings = texts.Distinct.ToLookup(static text => text, StringComparer.OrdinalIgnoreCase);
            string[] names = [.. texts.Distinct.Select(text => LabelledRow.ClassOf(spellings[text].First()))];
            _names = [.. names.Where(static name => name.Length > 0).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
            _classes = Array.ConvertAll(names, name => Array.BinarySearch(_names, name, StringComparer.Ordinal));
        }

        _firstHeld = FirstHeld();
    }

    /// <summary>The class of all rows; null if they have several, or a measured label.</summary>
    public string? OnlyClass => _names is [{ Length: > 0 } only] ? only : null;

    /// <summary>The rows with a label. It holds classes if the table has kept its texts.</summary>
    public static LabelledRows Of(CsvTable table, string label) => new(table.Texts(label), table.Numbers(label)?.Values, table.Count);

    /// <summary>Starts before the first row.</summary>
    public Enumerator GetEnumerator() => new(this);

    // Negative for a row without a label.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int ClassOf(int row, out double value)
    {
        value = _texts is null ? _numbers?[row] ?? double.NaN : 1;
        return _texts is not null ? _classes[_texts.Code(row)]
            : double.IsFinite(value) ? 0
            : -1;
    }

    private int[] FirstHeld()
    {
        var left = new int[_names.Length];
        for (var row = 0; row < _count; row++)
        {
            if (ClassOf(row, out _) is >= 0 and var label)
            {
                left[label]++;
            }
        }

        left = Array.ConvertAll(left, static rows => rows / RowsPerHeld);
        var first = Array.ConvertAll(left, static _ => int.MaxValue);
        for (var row = _count - 1; row >= 0; row--)
        {
            if (ClassOf(row, out _) is >= 0 and var label && left[label]-- > 0)
            {
                first[label] = row;
            }
        }

        return first;
    }

    /// <summary>Gives the rows in the order of their table.</summary>
    internal struct Enumerator(LabelledRows rows)
    {
        private int _row = -1;

        public LabelledRow Current { get; private set; }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public bool MoveNext()
        {
            while (++_row < rows._count)
            {
                if (rows.ClassOf(_row, out var value) is >= 0 and var label)
                {
                    Current = new(_row, rows._names[label], value, _row >= rows._firstHeld[label]);
                    return true;
                }
            }

            return false;
        }
    }
}
