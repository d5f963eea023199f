using System.Collections.Concurrent;
using FlameEdge.Data.Csv.Times;

namespace FlameEdge.Data.Csv;

// How the tables of one file share their columns. Only FileTables calls these methods, before it hands a table out.
internal sealed partial class CsvTable
{
    private readonly Dictionary<string, (TextColumn Column, int Limit)> _spare = new(StringComparer.Ordinal);
    private readonly HashSet<string> _unread = new(StringComparer.Ordinal);

    // False if the file was read again with other decimal marks. These then depend on which columns were read.
    private bool _hasFirstMarks;
    private bool _lacksRequired;

    /// <summary>The times that <see cref="TimeStamps"/> has read from texts. Tables with the same rows share them.</summary>
    public ConcurrentDictionary<string, TimeStamps> Stamps { get; private init; } = new(concurrencyLevel: 1, capacity: 1);

    private IEnumerable<TextColumn> AllTexts => _texts.Values.Concat(_spare.Values.Select(static spare => spare.Column));

    /// <summary>
    /// A table with other columns, whose numbers are those of this one; null if a reading would give other numbers. Complete it with
    /// <see cref="TakeTexts"/>.
    /// </summary>
    public CsvTable? WithNumbersOf(CsvColumns columns)
    {
        if (!_form.Serves(columns.Numbers.Concat(columns.Texts)))
        {
            return null;
        }

        var table = new CsvTable(Path, columns, _form, _spec)
        {
            _lines = _lines,
            _notes = _notes,
            _worded = _worded,
            _cells = _cells,
            Stamps = Stamps,
        };
        foreach (var name in table._numbers.Keys.ToList())
        {
            // A column of one letter counts as yes or no only for a caller who asks for it.
            var isAsked = table._asked.Contains(name);
            if (!_numbers.TryGetValue(name, out var column) || (column.IsYesNo && _asked.Contains(name) && !isAsked))
            {
                return null;
            }

            table._numbers[name] = column = column.Shared();
            if (isAsked && !column.IsYesNo && Rules.ReadsYesNo)
            {
                column.ReadYesNo(isAsked);
            }
        }

        table._unread.UnionWith(table._texts.Keys);
        table._lacksRequired = !table._required.AreNone;
        var hasSameMarks = table.HasMarks(table.Settled()) && _hasFirstMarks;
        return hasSameMarks || table._numbers.Count == 0 || table._numbers.Count == _numbers.Count ? table : null;
    }

    /// <summary>Takes the texts and the required cells from other tables of the file.</summary>
    /// <returns>The columns that none of them has; null if this table is complete.</returns>
    public CsvColumns? TakeTexts(IEnumerable<CsvTable> tables)
    {
        foreach (var other in tables.Where(other => other._form.HasHeader == _form.HasHeader && other.Count == Count))
        {
            foreach (var column in other.AllTexts.Where(column => _unread.Remove(column.Name)))
            {
                _texts[column.Name] = column;
            }

            if (_lacksRequired && other._required.AreLike(_required))
            {
                _required = other._required;
                _lacksRequired = false;
            }
        }

        return _unread.Count == 0 && !_lacksRequired ? null : _columns with { Numbers = [], Texts = [.. _unread], FindNumbers = false };
    }

    // The columns of texts to fill from this record on. The first record chooses the spare ones, and those with too many texts are dropped.
    private TextColumn[] RenewTexts(CsvRecords records)
    {
        if (Count == 0 && _columns.Spare is { } spare)
        {
            var label = NameLike(spare.Label ?? string.Empty);
            foreach (var column in _numbers.Values.Where(column => !_texts.ContainsKey(column.Name)))
            {
                if (spare.LimitOf(records[column.Index].ToString(), column.Name == label) is > 0 and var limit)
                {
                    _spare.Add(column.Name, (new(column.Name, column.Index, _missing, Rules.ComposesNames), limit));
                }
            }
        }

        DropLargeSpares();
        return [.. AllTexts];
    }

    private void DropLargeSpares()
    {
        foreach (var (name, _) in _spare.Where(static one => one.Value.Column.Distinct.Count > one.Value.Limit).ToList())
        {
            _spare.Remove(name);
        }
    }
}
