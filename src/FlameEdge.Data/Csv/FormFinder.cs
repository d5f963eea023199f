using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv;

/// <summary>Detects the layout of a csv file from its start.</summary>
internal static class FormFinder
{
    /// <summary>The number of characters that are examined.</summary>
    public const int StartChars = 1 << 16;

    private const int MaxUnitRows = 3;
    private const int MaxTitleWords = 20;

    /// <summary>The form of a file.</summary>
    /// <param name="path">The file's path, for messages.</param>
    /// <param name="start">The file's first characters.</param>
    /// <param name="isWhole">True if these characters are the whole file.</param>
    /// <param name="spec">The dataset's settings, which override what is detected.</param>
    /// <param name="asked">Columns that the caller needs. A first line with one of them is a header, even if it looks like a row.</param>
    /// <exception cref="Diagnostics.DatasetException">There is no header, it is too long, or it has a name twice.</exception>
    public static CsvForm Find(string path, string start, bool isWhole, CsvSpec spec, IEnumerable<string> asked)
    {
        var stated = Stated(start);
        var layout = SeparatorChoice.Of(start, isWhole, spec.Separator ?? stated);
        var first = stated is null ? 0 : 1;
        if (!isWhole && CutHeaderOf(start, layout, first) is { } cut)
        {
            throw SourceFile.Fault(
                $"{path}:{cut}",
                $"the header or first row does not end within the file's first {StartChars} characters, which is the limit; "
                    + $"export fewer columns or shorten their names, and check that the lines have ends"
            );
        }

        if (layout.Records.Count <= first)
        {
            throw SourceFile.Fault(path, "the file is empty; a header row with the column names is expected");
        }

        var isDoubtful = spec.Header is null && FirstRow.IsData(layout);
        var form = spec.Header switch
        {
            0 => Unnamed(path, layout, Math.Max(first, Comments(layout)), spec),
            null when isDoubtful && !CsvForm.IsNamedIn(layout.Top, asked) => FoundUnnamed(path, layout, spec),
            { } line => layout.Records.ToList().FindIndex(record => record.Line == line) is >= 0 and var at
                ? AtGivenHeader(path, layout, at, spec)
                : throw SourceFile.Fault(
                    $"{path}:{line}",
                    "this line cannot be the header, because it is empty or too far down; correct 'csv.header'"
                ),
            _ => Made(path, layout, layout.Records[Math.Max(first, layout.Header)].Cells, Math.Max(first, layout.Header), spec),
        };
        form = spec.IsHeaderRemote && form.HasHeader && FirstRow.MayHoldValues(layout) ? WithoutNumbers(form) : form;
        return isDoubtful ? form with { DoubtfulHeader = layout.Top } : form;
    }

    private static CsvForm WithoutNumbers(CsvForm form)
    {
        Dictionary<string, string> renamed = new(StringComparer.Ordinal);
        var taken = form.Names.ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (var (at, name) in form.Names.Index().Where(static one => CsvLayout.IsNumber(one.Item)))
        {
            if (taken.Add($"column{at + 1}"))
            {
                renamed[name] = $"column{at + 1}";
            }
        }

        return form with
        {
            Names = [.. form.Names.Select(name => renamed.GetValueOrDefault(name, name))],
            Renamed = renamed,
        };
    }

    private static CsvForm AtGivenHeader(string path, CsvLayout layout, int at, CsvSpec spec) =>
        spec.IsHeaderRemote && at > layout.Header && !IsUnits(layout, at)
            ? throw SourceFile.Fault(
                $"{path}:{spec.Header}",
                "this line looks like a row, whose cells would be sent as column names; "
                    + "correct 'csv.header', or declare the dataset in the gateway's own configuration"
            )
            : Made(path, layout, layout.Records[at].Cells, at, spec);

    // The line of a header that the examined characters cut off; else null. Only titles or Excel's hint may stand above it.
    private static int? CutHeaderOf(string start, CsvLayout layout, int first)
    {
        var above = start.AsSpan(0, start.AsSpan().LastIndexOfAny('\r', '\n') + 1);
        if (!start.AsSpan(above.Length).ContainsAny(",;\t| "))
        {
            return null; // These are no columns. The reader has its own limit for a line.
        }

        var areTitles = layout.Width == 1 || layout is { Separator: ' ' or CsvRecords.Blanks, Width: <= MaxTitleWords };
        return above.IsWhiteSpace() || (above.Length < StartChars / 2 && (areTitles || layout.Records.Count <= first))
            ? 1 + above.Count(above.Contains('\n') ? '\n' : '\r')
            : null;
    }

    // Excel's own hint, in a line above the header: sep=;
    private static char? Stated(string start) =>
        start.StartsWith("sep=", StringComparison.OrdinalIgnoreCase) && start.Length > 5 && start[5] is '\r' or '\n' ? start[4] : null;

    private static int Comments(CsvLayout layout) =>
        layout.Records.TakeWhile(record => record.Cells[0].StartsWith('#') && record.Cells.Length != layout.Width).Count();

    private static CsvForm Unnamed(string path, CsvLayout layout, int row, CsvSpec spec)
    {
        string[] names = [.. Enumerable.Range(1, layout.Width).Select(static number => $"column{number}")];
        return Made(path, layout, names, row - 1, spec with { Header = 0 }) with { HasHeader = false };
    }

    private static CsvForm FoundUnnamed(string path, CsvLayout layout, CsvSpec spec)
    {
        RequireSameWidth(path, layout, layout.Header);
        var form = Unnamed(path, layout, layout.Header, spec);
        DataText note =
            $"{Path.GetFileName(path):shown}:{form.FirstLine}: this line looks like a row and not like a header, "
            + $"so the columns are called column1 to column{layout.Width}.";
        return form with { Notes = [note, .. form.Notes] };
    }

    private static CsvForm Made(string path, CsvLayout layout, string[] header, int at, CsvSpec spec)
    {
        var names = Names(path, layout, header, at);
        List<DataText> notes = [];
        var file = Path.GetFileName(path);
        if (at > 0 && spec.Header is null && !layout.Records[0].Cells[0].StartsWith("sep=", StringComparison.OrdinalIgnoreCase))
        {
            notes.Add($"{file:shown}:{layout.Records[at].Line}: the column names are taken from this line; the lines above are skipped.");
        }

        var row = at + 1;
        while (row - at <= MaxUnitRows && row + 1 < layout.Records.Count && IsUnits(layout, row))
        {
            notes.Add(
                $"{file:shown}:{layout.Records[row].Line}: this line is skipped; it seems to hold units "
                    + $"({PlainText.Short(string.Join(", ", layout.Records[row].Cells.Where(cell => cell.Length > 0)))})."
            );
            row++;
        }

        var firstLine = row < layout.Records.Count ? layout.Records[row].Line : layout.Records[row - 1].Line + 1;
        return new CsvForm(
            layout.Separator,
            names,
            firstLine,
            spec.DecimalMark is { } mark
                ? [.. names.Select(_ => (char?)mark)]
                : Marks(layout.Records.Skip(row).Select(static record => record.Cells), names.Length),
            [.. names.Select((_, column) => UnitOf(layout, column, row))],
            [.. layout.Records.Skip(Math.Max(0, at)).Take(row - Math.Max(0, at)).Select(record => record.Cells)],
            notes
        )
        {
            FirstColumn = SummaryRows.FirstColumnOf(layout.Records.Skip(row).Select(static record => record.Cells)),
        };
    }

    private static string[] Names(string path, CsvLayout layout, string[] header, int at)
    {
        // Excel breaks long names into lines within their cell.
        List<string> names =
        [
            .. header.Select(name =>
                string.Join(' ', name.Split(['\r', '\n'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            ),
        ];
        RequireSameWidth(path, layout, at);
        var rows = layout.Records.Skip(at + 1).ToList();
        if (names.Count == layout.Width - 1 && rows.Count > 0)
        {
            // R writes no header for its column of row names. Other programs end each row with a separator.
            names.Insert(rows.TrueForAll(row => row.Cells[^1].Length == 0) ? names.Count : 0, string.Empty);
        }

        if (names[0].StartsWith('#') && at >= 0)
        {
            names[0] = names[0].TrimStart('#').Trim();
        }

        return
            names.Where(name => name.Length > 0).GroupBy(name => name, StringComparer.Ordinal).FirstOrDefault(name => name.Count() > 1)
                is { } twice
            ? throw SourceFile.Fault(
                $"{path}:{layout.Records[Math.Max(0, at)].Line}",
                $"column '{PlainText.Short(twice.Key)}' occurs twice in the header; rename one, "
                    + $"or if the file has no header, write csv: {{ header: none }}"
            )
            : [.. names];
    }

    // In a comma-separated file, numbers with decimal commas give a row more fields than the header has.
    private static void RequireSameWidth(string path, CsvLayout layout, int at)
    {
        if (
            at > 0
            && layout.Records[at - 1].Cells is { Length: > 2 } above
            && above.Length + 1 < layout.Width
            && !Array.Exists(above, CsvLayout.IsNumber)
            && Array.Exists(layout.Records[at].Cells, CsvLayout.IsNumber)
        )
        {
            throw SourceFile.Fault(
                $"{path}:{layout.Records[at].Line}",
                $"the line has {layout.Width} fields, the header above it has {above.Length}; where numbers have decimal commas, "
                    + $"separate the fields with semicolons or write decimal points"
            );
        }
    }

    // True if the row has texts, not only missing-value marks, in the columns that are numeric below it.
    private static bool IsUnits(CsvLayout layout, int row)
    {
        var cells = layout.Records[row].Cells;
        var above = layout.Records[Math.Max(0, row - 1)].Cells;
        var below = layout
            .Records.Skip(row + 1)
            .Select(record => record.Cells)
            .Where(other => !other.SequenceEqual(cells) && !other.SequenceEqual(above))
            .ToList(); // Joined files repeat the header and the units.
        var missing = new MissingMarks([]);
        var columns = Enumerable.Range(0, cells.Length);
        if (columns.Any(column => CsvLayout.IsNumber(cells[column]) && IsNumeric(below, column, missing)))
        {
            return false;
        }

        var numeric = columns.Where(column => IsNumeric(below, column, missing)).ToList();
        return numeric.Count > 0
            && (
                numeric.Exists(column => !missing.IsNumberMissing(cells[column]))
                || Array.TrueForAll(cells, cell => missing.IsNumberMissing(cell))
            );
    }

    private static bool IsNumeric(List<string[]> rows, int column, MissingMarks missing)
    {
        var filled = rows.Where(row => column < row.Length && !missing.IsNumberMissing(row[column])).ToList();
        return filled.Count > 0 && filled.Count(row => CsvLayout.IsNumber(row[column])) * 10 >= filled.Count * 9;
    }

    // A unit that only a few cells have is a typing mistake.
    private static string UnitOf(CsvLayout layout, int column, int row)
    {
        List<string> units = [];
        var numbers = 0;
        for (var at = row; at < layout.Records.Count; at++)
        {
            var cell = layout.Records[at].Cells is var cells && column < cells.Length ? cells[column] : string.Empty;
            if (NumberText.TryReadPlain(cell, '.', out _, out _))
            {
                numbers++;
            }
            else if (NumberText.TryRead(cell, '.', out _, out var unit) || NumberText.TryRead(cell, ',', out _, out unit))
            {
                numbers++;
                units.Add(unit.ToString());
            }
        }

        return units.GroupBy(unit => unit, StringComparer.Ordinal).FirstOrDefault(unit => unit.Count() * 2 > numbers)?.Key ?? string.Empty;
    }

    /// <summary>The decimal mark of each column of some rows.</summary>
    public static char?[] Marks(IEnumerable<string[]> rows, int columns)
    {
        var marks = new DecimalMarks[columns];
        foreach (var cells in rows)
        {
            for (var column = 0; column < Math.Min(columns, cells.Length); column++)
            {
                if (cells[column].AsSpan().IndexOfAny(',', '.') >= 0 && CsvLayout.IsNumber(cells[column]))
                {
                    marks[column].Add(cells[column]);
                }
            }
        }

        return Settle(marks);
    }

    /// <summary>Decides the decimal mark of each column from its own cells, or else from those of the other columns.</summary>
    public static char?[] Settle(IReadOnlyList<DecimalMarks> marks)
    {
        var hasComma = marks.Any(column => column.Commas > column.Points);
        var hasPoint = marks.Any(column => column.Points > 0 && column.Points >= column.Commas);
        return
        [
            .. marks.Select(column =>
                column.Settle(
                    hasComma == hasPoint ? null
                    : hasComma ? ','
                    : '.'
                )
            ),
        ];
    }
}
