using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>One dataset of the gateway's owner, as the limit of what others may read from its files.</summary>
/// <param name="dataset">A dataset with files.</param>
internal sealed class Declaration(DatasetSpec dataset)
{
    private const string AnyColumn = "*";
    private const string Category = "category";

    private readonly SourceSpec _own = dataset.Source ?? throw new ArgumentException("The dataset has no files.", nameof(dataset));

    /// <summary>The dataset's name.</summary>
    public DatasetId Id => dataset.Id;

    /// <summary>Its files or folders.</summary>
    public IEnumerable<string> Files => _own.Paths.Append(_own.LabelsPath).OfType<string>();

    private IEnumerable<string> Labels => _own.Numbers.Select(static label => label.Column);

    private IEnumerable<string> Features => _own.Features.Select(static feature => feature.Column);

    // The columns that the owner names. Without a list of features, the numeric columns that it does not ignore are declared too.
    private IEnumerable<string> Named =>
        [.. Labels, .. Features, .. _own.Categories, .. _own.Time, .. TextsOf(_own, dataset.Part), .. BoundsOf(_own)];

    /// <summary>True if the path leads to one of its files, or into one of its folders.</summary>
    public bool Covers(string path) => _own.Paths.Any(own => DataFolder.Contains(own, path));

    /// <summary>The first thing that a source reads beyond the declaration, for a message; null if there is none.</summary>
    public string? Excess(SourceSpec asked, PartSpec? part) =>
        asked.Format != _own.Format ? $"the format {asked.Format}"
        : asked.Numbers.FirstOrDefault(label => Find(Labels, label.Column) is null) is { } label ? $"the label '{label.Column}'"
        : asked.Label is not null && _own.Bands.Count > 0 && !asked.Bands.SequenceEqual(_own.Bands) ? "other bands of the label"
        : FurtherColumn(asked, part) is { } column ? $"the column '{column}'"
        : _own.Time.Count == 0 && asked.Calendar.Except(_own.Calendar).Any() ? "the times of the rows"
        : _own.Features.Count > 0 && FeaturesOf(asked).Count == 0 ? "other columns"
        : _own.Window is { } window && asked.Window is { } other && other.Key != window.Key ? "other windows"
        : !HasOwnRows(asked.Rows, part) ? "other rows"
        : null;

    /// <summary>Fills in what a source without <see cref="Excess"/> leaves open.</summary>
    public SourceSpec Complete(SourceSpec asked) =>
        asked with
        {
            // A file may have two columns whose names differ only in case, so the owner's spelling counts.
            Label = asked.Label is { } label ? Find(Labels, label) : null,
            Labels = [.. asked.Labels.Select(label => label with { Column = Find(Labels, label.Column) ?? label.Column })],
            Features = FeaturesOf(asked),
            Categories = FeaturesOf(asked).Count > 0 ? [] : [.. _own.Categories.Where(column => Find(asked.Ignore, column) is null)],
            Ignore = _own.Features.Count + asked.Features.Count > 0 ? asked.Ignore : [.. asked.Ignore.Union(Unused(asked))],
            Time = asked.Time.Count > 0 ? asked.Time : _own.Time,
            Require = asked.Require is [AnyColumn] || _own.Require is [AnyColumn] ? [AnyColumn] : [.. asked.Require.Union(_own.Require)],
            Window = asked.Window ?? _own.Window,
            Rows = IsAll(_own.Rows) ? asked.Rows : _own.Rows,

            // With another header line or separator, the cells of a row would become the names of columns.
            Csv = _own.Csv with
            {
                Encoding = _own.Csv.Encoding ?? asked.Csv.Encoding,
                Missing = [.. asked.Csv.Missing.Union(_own.Csv.Missing)],
            },
        };

    private static string? Find(IEnumerable<string> columns, string name) =>
        columns.Contains(name)
            ? name
            : columns.FirstOrDefault(column => ComposedText.Of(column).Equals(ComposedText.Of(name), StringComparison.OrdinalIgnoreCase));

    private static IEnumerable<string> TextsOf(SourceSpec source, PartSpec? part) =>
        source.Rows.Where.Keys.Append(part?.Column).OfType<string>();

    private static IEnumerable<string> BoundsOf(SourceSpec source) =>
        source.Rows.From.Concat(source.Rows.Before).Select(static bound => bound.Key);

    private static bool IsAll(RowsSpec rows) => AreEqual(rows, new());

    private static bool AreEqual(RowsSpec one, RowsSpec other) =>
        (one.First, one.Count, one.Every, one.Where.Count) == (other.First, other.Count, other.Every, other.Where.Count)
        && !one.Where.Except(other.Where).Any()
        && one.From.SequenceEqual(other.From)
        && one.Before.SequenceEqual(other.Before);

    private bool HasOwnRows(RowsSpec rows, PartSpec? part) =>
        (dataset.Part is null || dataset.Part == part) && (IsAll(_own.Rows) || IsAll(rows) || AreEqual(rows, _own.Rows));

    private string? FurtherColumn(SourceSpec asked, PartSpec? part) =>
        asked.Features.FirstOrDefault(feature => !IsFeature(feature))?.Column
        ?? asked.Categories.FirstOrDefault(column => !IsFeature(new() { Column = column, Kind = Category }))
        ?? TextsOf(asked, part).FirstOrDefault(column => Find(Named, column) is null)
        ?? BoundsOf(asked)
            .Concat(asked.Time)
            .Concat(asked.Require.Except([AnyColumn, .. _own.Require]))
            .FirstOrDefault(column => Find(Named, column) is null && !IsAnyNumber(column));

    // A category sends its texts as names, so it needs the owner's word.
    private bool IsFeature(FeatureSpec asked) =>
        _own.Features.Any(own => Find([own.Column], asked.Column) is not null && (asked.Kind != Category || own.Kind == Category))
        || (asked.Kind == Category ? Find(_own.Categories, asked.Column) is not null : IsAnyNumber(asked.Column));

    private bool IsAnyNumber(string column) => _own.Features.Count == 0 && Find(_own.Ignore.Concat(Labels), column) is null;

    private List<FeatureSpec> FeaturesOf(SourceSpec asked) =>
        asked.Features.Count > 0
            ?
            [
                .. asked.Features.Select(feature =>
                    feature with
                    {
                        Column = Find(Features.Concat(_own.Categories), feature.Column) ?? feature.Column,
                    }
                ),
            ]
            : [.. _own.Features.Where(feature => Find(asked.Ignore, feature.Column) is null)];

    // A label that a job does not learn is no feature either.
    private IEnumerable<string> Unused(SourceSpec asked) =>
        _own.Ignore.Concat(Labels.Where(label => Find(asked.Numbers.Select(static used => used.Column), label) is null));
}
