using System.Diagnostics.CodeAnalysis;
using FlameEdge.Agent.Reading;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.FromCode;

/// <summary>Describes rows from code as an entry under <c>datasets</c>, so that they get the defaults and checks of a csv file.</summary>
internal sealed class RowsEntry(RowsOptions options, IReadOnlyList<string> leftOut, IReadOnlyList<string> enums)
{
    private static readonly string[] s_keys =
    [
        "label",
        "features",
        "ignore",
        "categories",
        "classes",
        "scale",
        "require",
        "rows",
        "labels",
        "standardize",
        "csv",
        "ahead",
        "lags",
        "time",
        "hold",
        "calendar",
        "learn",
        "history",
        "window",
    ];

    /// <summary>Creates the entry for rows of a type.</summary>
    public static RowsEntry Of<[DynamicallyAccessedMembers(RecordRows.Members)] T>(RowsOptions options, string label) =>
        RecordRows.IsRecord<T>()
            ? new(options, RecordColumns<T>.LeftOut, [.. RecordColumns<T>.Enums.Except([label], StringComparer.OrdinalIgnoreCase)])
            : new(options, [], []);

    /// <summary>Creates the dataset that an agent or a run has under this name.</summary>
    /// <exception cref="ArgumentException">The name or an option is not valid.</exception>
    public DatasetSpec Declare(string name, string label, CodeRows rows)
    {
        var position = new SpecPosition($"the rows of '{name}'");
        SpecEntry Key(string key, string value) => new(new(position, key), new SpecScalar(position, value));
        var entry = new SpecMapping(position, [Key("name", name), Key("path", name), Key("label", label)]);
        AddTo(entry, static text => text);
        var problems = new SpecProblems();
        var datasets = DatasetDeclarations.Read(new(position, [entry]), Path.DirectorySeparatorChar.ToString(), problems);
        return problems.IsEmpty ? Bound(datasets[new(name)], _ => rows) : throw Wrong(string.Join('\n', problems.All));
    }

    /// <summary>Returns a dataset whose sources are rows from code in place of files.</summary>
    /// <param name="rowsOf">Gives the rows for the name of a file.</param>
    public static DatasetSpec Bound(DatasetSpec dataset, Func<string, CodeRows> rowsOf)
    {
        SourceSpec Bind(SourceSpec source)
        {
            CodeRows[] parts = [.. source.Paths.Select(path => rowsOf(Path.GetFileName(path)))];
            return source with { Paths = [.. parts.Select(static part => part.Name)], Code = CodeRows.Merged(parts) };
        }

        return dataset with
        {
            Source = dataset.Source is { } own ? Bind(own) : null,
            Standardize = dataset.Standardize with { Pool = [.. dataset.Standardize.Pool.Select(Bind)] },
        };
    }

    /// <summary>Creates the source of a dataset's rows.</summary>
    public CodeRows RowsOf<[DynamicallyAccessedMembers(RecordRows.Members)] T>(
        string name,
        Func<CancellationToken, IAsyncEnumerable<T>> read
    ) =>
        new(name, token => read(token).Select(RecordRows.Of))
        {
            Timeout = options.Timeout,
            LeftOut = Unmentioned(leftOut),
            Enums = options.Categories.Count > 0 || options.Settings.ContainsKey("categories") ? [] : Unmentioned(enums),
        };

    /// <summary>Sets the keys of the options in an entry.</summary>
    /// <param name="escape">Protects a column's name from the job's reader.</param>
    /// <exception cref="ArgumentException">A key of the settings is not one for columns.</exception>
    public void AddTo(SpecMapping entry, Func<string, string> escape)
    {
        if (options.Settings.Keys.FirstOrDefault(static key => !IsOfColumns(key)) is { } other)
        {
            throw Wrong($"Settings has '{other}', which rows from code cannot have. They have {string.Join(", ", s_keys)}");
        }

        var place = entry.Position;
        SpecNode Name(string name) => new SpecScalar(place, escape(name));
        (string Key, SpecNode[] Items)[] lists =
        [
            ("features", [.. options.Features.Select(Name)]),
            ("categories", [.. options.Categories.Select(Name)]),
            ("ignore", [.. options.Ignore.Except(leftOut, StringComparer.OrdinalIgnoreCase).Select(Name)]),
            ("classes", [.. options.Classes.Select(Name)]),
        ];
        foreach (var (key, items) in lists.Where(static list => list.Items.Length > 0))
        {
            entry.Set(new(place, key), new SpecSequence(place, items));
        }

        var problems = new SpecProblems();
        string[] settings = [.. options.Settings.Select(static setting => $"{setting.Key}={setting.Value}")];
        SpecOverrides.Apply(entry, new JobSource(YamlSpecReader.Read).Overrides(settings, problems), s_keys, problems);
        if (!problems.IsEmpty)
        {
            throw Wrong(string.Join('\n', problems.All));
        }
    }

    private string[] Unmentioned(IReadOnlyList<string> members) =>
        options.Features.Count > 0 || options.Settings.ContainsKey("features")
            ? []
            : [.. members.Except(options.Ignore, StringComparer.OrdinalIgnoreCase)];

    // The rows have no separator and no header.
    private static bool IsOfColumns(string key) =>
        s_keys.Contains(key.Split('.')[0]) && key is not ("csv.separator" or "csv.header" or "csv.encoding");

    private static ArgumentException Wrong(string message, string parameter = "options") => new(message, parameter);
}
