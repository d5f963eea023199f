using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Csv.Times;

/// <summary>The columns that hold a row's time, for every command and job that names none.</summary>
/// <param name="Names">One column; or a date and a time of day; or year, month, day and so on.</param>
internal sealed record TimeColumns(IReadOnlyList<string> Names)
{
    /// <summary>True if <see cref="DataRules.Former"/> finds no time, or another one.</summary>
    public bool DependsOnRules { get; init; }

    /// <summary>The line that names the choice if other columns hold times too; otherwise null.</summary>
    public DataText? Note { get; init; }

    /// <summary>Finds the time in a job's file.</summary>
    /// <param name="table">The file, with all columns as numbers.</param>
    /// <param name="partColumn">The column that cuts the rows into parts; null for none.</param>
    /// <exception cref="DatasetException">No column holds times.</exception>
    public static TimeColumns Of(CsvTable table, SourceSpec source, string? partColumn)
    {
        string[] used = [.. source.Numbers.Select(static label => label.Column), .. source.Rows.Where.Keys, partColumn ?? string.Empty];
        return Find(table, used) is { } found && (table.Rules.ReadsAllTimeForms || !found.DependsOnRules)
            ? found
            : throw SourceFile.Fault(
                table.Path,
                "no column holds time stamps, and 'ahead' and 'lags' need them; "
                    + "name the columns, such as time: at, or time: [year, month, day, hour]"
            );
    }

    /// <summary>The time columns in a file to predict, which may write its times in another way than the learned files did.</summary>
    /// <param name="rows">The cells of the file's rows. Only the first ones are read.</param>
    public static IReadOnlyList<string>? For(DataDescription model, string path, CsvForm form, IEnumerable<IReadOnlyList<string>> rows)
    {
        var present = new ColumnNames(form.Names);
        if (model.Time is not { } learned || model.Features.All(feature => !feature.NeedsTime || present.Has(feature.Input)))
        {
            return model.Time;
        }

        var start = rows.Take(TimeSearch.RowsLookedAt).Select(static (cells, row) => (row + 1, cells.ToArray()));
        var table = CsvTable.Of(path, form.Names, [.. start], new([], [], [], FindNumbers: true), new());
        var used = model.Features.Select(static feature => feature.Column).Concat(model.Series ?? []);
        return
            Find(table, used.Except(learned, StringComparer.Ordinal)) is { Names: var found }
            && (!learned.All(present.Has) || (found.Count > learned.Count && learned.All(new ColumnNames(found).Has)))
            ? found
            : learned;
    }

    /// <summary>Finds the time; null if no column holds one.</summary>
    /// <param name="table">The file or a sample of it, with all columns as numbers.</param>
    /// <param name="used">Columns that have another meaning, such as the label.</param>
    public static TimeColumns? Find(CsvTable table, IEnumerable<string> used)
    {
        var search = new TimeSearch(table, used);
        if (search.Best() is not { } best)
        {
            return null;
        }

        string[] names = [.. best.Select(static column => column.Name)];
        var other = search.Dates.Except(best).FirstOrDefault();
        return new(names)
        {
            DependsOnRules =
                !search.Columns.Where(static column => ColumnUse.WhyNot(column) == ColumnUse.TimeStamp).SequenceEqual(best)
                || best.Length > 1,
            Note = other is null
                ? null
                : (DataText)
                    $"{table.Name:shown}: the time is taken from '{string.Join("' and '", names):shown}', not '{other.Name:shown}'.",
        };
    }

    /// <summary>A file's time line with what the search has found.</summary>
    public TimeLine AddTo(TimeLine line) =>
        line with
        {
            DependsOnRules = line.DependsOnRules || DependsOnRules,
            Notes = Note is { } note ? [note, .. line.Notes] : line.Notes,
        };
}
