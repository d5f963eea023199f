using FlameEdge.JobFile.Reading;

namespace FlameEdge.Data.Csv;

/// <summary>Finds a job's columns among those of a file, in a time that does not grow with their number.</summary>
/// <param name="columns">The file's columns.</param>
/// <param name="composes">True to compare names in their composed Unicode form.</param>
internal sealed class ColumnNames(IReadOnlyList<string> columns, bool composes = true)
{
    private readonly HashSet<string> _exact = new(columns, StringComparer.Ordinal);

    /// <summary>The columns that a job or a stored model knows by the number in the header. See <see cref="CsvForm.Renamed"/>.</summary>
    public IReadOnlyDictionary<string, string>? Renamed { get; init; }

    private ILookup<string, string> Alike => field ??= columns.ToLookup(Form, StringComparer.OrdinalIgnoreCase);

    /// <summary>True if the file has such a column.</summary>
    public bool Has(string name) => _exact.Contains(Like(name));

    /// <summary>
    /// Returns the column of the same name, or else the only column that differs in case. Otherwise returns the name itself.
    /// </summary>
    public string Like(string name)
    {
        if (_exact.Contains(name))
        {
            return name;
        }

        var wanted = Form(name);
        string[] alike = [.. Alike[wanted]];
        return alike is [var only] ? only : Array.Find(alike, column => Form(column) == wanted) ?? Renamed?.GetValueOrDefault(name) ?? name;
    }

    private string Form(string name) => composes ? ComposedText.Of(name) : name;
}
