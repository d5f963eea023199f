using FlameEdge.Files;

namespace FlameEdge.Topology;

/// <summary>A dataset: where its rows are, which of them belong to it, and what its columns mean.</summary>
public sealed record DatasetSpec
{
    // A job of a million datasets shares its empty parts.
    private static readonly IReadOnlyDictionary<string, string> s_noLabels = new Dictionary<string, string>(StringComparer.Ordinal);
    private static readonly StandardizeSpec s_notStandardized = new();

    /// <summary>The dataset's name.</summary>
    public required DatasetId Id { get; init; }

    /// <summary>The device that holds it, and so runs its worker; null where the job does not say.</summary>
    public AgentId? Agent { get; init; }

    /// <summary>Labels such as <c>region: north</c>, from which groups can be derived.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = s_noLabels;

    /// <summary>Where the rows come from; null for a dataset that is only named (Flame's metadata).</summary>
    public SourceSpec? Source { get; init; }

    /// <summary>The names of datasets on board of agents that this entry stands for, <c>*</c> for any part; null for a dataset that is itself. A controller puts them in its place.</summary>
    public string? OnBoard { get; init; }

    /// <summary>What its device calls it, where it is the dataset of that device alone; null elsewhere.</summary>
    internal string? NameOnDevice { get; init; }

    /// <summary>Which part of the source's rows is this dataset; null for all of them.</summary>
    public PartSpec? Part { get; init; }

    /// <summary>How features are standardized.</summary>
    public StandardizeSpec Standardize { get; init; } = s_notStandardized;

    /// <summary>True where its job learns measured values: labels are numbers then, not classes.</summary>
    public bool PredictsNumbers { get; init; }

    /// <summary>Share of each class's rows, the last in each file, that is not learned from: the device scores models on them. 0 for none.</summary>
    public double HoldOut { get; init; }

    /// <summary>True where its rows are scored on, not learned from: with <see cref="HoldOut"/> those that are held out, else all.</summary>
    internal bool IsScored { get; init; }

    /// <summary>True where its report may bring the sums that a pooled scale is made of: it does where the dataset is standardized so.</summary>
    internal bool ReportsSums { get; init; }

    /// <summary>True to report on its files by the rules of version 59fe7813.</summary>
    internal bool HasFormerRules { get; init; }

    /// <summary>Number of features that the job's model takes; 0 if its file fixes the number, null if the data decide.</summary>
    internal int? ModelInputs { get; init; }

    /// <summary>True where a site learns from its windows while they come.</summary>
    internal bool IsLive { get; init; }

    /// <summary>Every file that the dataset names.</summary>
    internal IEnumerable<string> Files =>
        Standardize.Pool.Prepend(Source).OfType<SourceSpec>().SelectMany(source => source.Paths.Append(source.LabelsPath)).OfType<string>();

    /// <summary>The same dataset for a job that learns measured values.</summary>
    internal DatasetSpec WithNumbers() =>
        this with
        {
            PredictsNumbers = true,
            Source = Source is { } source ? source with { PredictsNumbers = true } : null,
            Standardize = Standardize with { Pool = [.. Standardize.Pool.Select(static pooled => pooled with { PredictsNumbers = true })] },
        };

    /// <summary>The same dataset, of which a folder opens or refuses all files.</summary>
    internal DatasetSpec In(DataFolder folder) =>
        this with
        {
            Source = Source is { } source ? source with { Folder = folder } : null,
            Standardize = Standardize with { Pool = [.. Standardize.Pool.Select(pooled => pooled with { Folder = folder })] },
        };
}

/// <summary>Files with rows, or settings of generated rows.</summary>
public sealed record SourceSpec
{
    private static readonly CsvSpec s_foundByLooking = new();

    /// <summary><c>csv</c>, <c>idx</c>, <c>vibration</c>, or a format of a program's own.</summary>
    public required string Format { get; init; }

    /// <summary>The format of a program's own; null for a built-in one.</summary>
    internal OwnKind? Own { get; init; }

    /// <summary>The files (csv, read one after the other), or the one of the images (idx); <c>.gz</c> is unpacked.</summary>
    public IReadOnlyList<string> Paths { get; init; } = [];

    /// <summary>The path of an idx file's labels.</summary>
    public string? LabelsPath { get; init; }

    /// <summary>Feature columns of a csv, in order; empty for every numeric column that is not the label.</summary>
    public IReadOnlyList<FeatureSpec> Features { get; init; } = [];

    /// <summary>Columns of a csv that are no features, where <see cref="Features"/> is empty. A file need not have them.</summary>
    public IReadOnlyList<string> Ignore { get; init; } = [];

    /// <summary>How the rows of a csv are cut into windows; null to learn from single rows.</summary>
    public WindowSpec? Window { get; init; }

    /// <summary>The label column of a csv, or the first of them.</summary>
    public string? Label { get; init; }

    /// <summary>The columns whose measured values are learned, with their units; empty for <see cref="Label"/> alone.</summary>
    public IReadOnlyList<LabelSpec> Labels { get; init; } = [];

    /// <summary>Learn the value that the label has so much later; null for the row's own.</summary>
    public TimeSpan? Ahead { get; init; }

    /// <summary>Ages of values of the label that are features too: zero is the row's own value, which is known where a later one is learned.</summary>
    public IReadOnlyList<TimeSpan> Lags { get; init; } = [];

    /// <summary>For files that hold only changes: how long a value counts for <see cref="Ahead"/> and <see cref="Lags"/>.</summary>
    public TimeSpan? Hold { get; init; }

    /// <summary>The columns that say when a row was measured: a time stamp, a date and a time of day, or year, month, day, hour, minute and second as far as there are any. Empty to find the column.</summary>
    public IReadOnlyList<string> Time { get; init; } = [];

    /// <summary>Upper limits (inclusive) that turn a numeric label into classes 0…n; empty for a label that is a class already.</summary>
    public IReadOnlyList<double> Bands { get; init; } = [];

    /// <summary>Number of classes; null to find it in the data (numbers) or in the sorted set of names.</summary>
    public int? Classes { get; init; }

    /// <summary>Names of the classes in the model's order; empty to find them in the data.</summary>
    public IReadOnlyList<string> ClassNames { get; init; } = [];

    /// <summary>How the csv files are written.</summary>
    public CsvSpec Csv { get; init; } = s_foundByLooking;

    /// <summary>Columns whose empty fields drop the row; the single name <c>*</c> for any column. Other missing features become the mean.</summary>
    public IReadOnlyList<string> Require { get; init; } = [];

    /// <summary>Every feature is multiplied by it.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>Which rows count at all.</summary>
    public RowsSpec Rows { get; init; } = new();

    /// <summary>The files of one device, where several devices' files are read as one: indices of <see cref="Rows"/> then count among the rows of each device. 0 where all files are one's.</summary>
    public int FilesPerDevice { get; init; }

    /// <summary>Settings of a generator: site index, machines, samples, drift and so on, as numbers by name.</summary>
    public IReadOnlyDictionary<string, double> Generator { get; init; } = new Dictionary<string, double>(StringComparer.Ordinal);

    /// <summary>True where labels are measured values, not classes.</summary>
    internal bool PredictsNumbers { get; init; }

    /// <summary>True to read its files by the rules of version 59fe7813.</summary>
    internal bool HasFormerRules { get; init; }

    /// <summary>All measured values that are learned.</summary>
    internal IReadOnlyList<LabelSpec> Numbers => Labels.Count > 0 || Label is null ? Labels : [new() { Column = Label }];

    /// <summary>True where a row needs values of other rows, which time finds.</summary>
    internal bool NeedsTime => PredictsNumbers && (Ahead is not null || Lags.Any(static lag => lag > TimeSpan.Zero));

    /// <summary>Opens its files, or refuses them.</summary>
    internal DataFolder Folder { get; init; } = DataFolder.Everywhere;
}

/// <summary>A column whose measured values a job learns to give.</summary>
public sealed record LabelSpec
{
    /// <summary>The column's name.</summary>
    public required string Column { get; init; }

    /// <summary>The unit of its values, such as <c>kW</c>; null for none.</summary>
    public string? Unit { get; init; }

    /// <summary>The value that the model is to call 0; null for the mean of all learned rows.</summary>
    public double? Mean { get; init; }

    /// <summary>How much one step of the model is to be, above 0; null for the deviation of all learned rows.</summary>
    public double? Deviation { get; init; }
}

/// <summary>Features that are made from a CSV column.</summary>
public sealed record FeatureSpec
{
    /// <summary>The column's name.</summary>
    public required string Column { get; init; }

    /// <summary><c>value</c>; <c>cycle</c>: sine and cosine of 2π(value − offset)/period; <c>compass</c>: the same of a 16-point wind direction; <c>category</c>: a zero or one for each text.</summary>
    public string Kind { get; init; } = "value";

    /// <summary>Period of a cycle.</summary>
    public double Period { get; init; } = 1;

    /// <summary>Value at which a cycle starts.</summary>
    public double Offset { get; init; }
}

/// <summary>Which rows of the files belong to a dataset. All conditions must hold.</summary>
public sealed record RowsSpec
{
    /// <summary>Columns that must hold exactly these texts.</summary>
    public IReadOnlyDictionary<string, string> Where { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Columns compared as one tuple in this order, at or above these numbers.</summary>
    public IReadOnlyList<KeyValuePair<string, double>> From { get; init; } = [];

    /// <summary>Columns compared as one tuple in this order, below these numbers.</summary>
    public IReadOnlyList<KeyValuePair<string, double>> Before { get; init; } = [];

    /// <summary>First index taken.</summary>
    public int First { get; init; }

    /// <summary>Rows taken from there; null for all.</summary>
    public int? Count { get; init; }

    /// <summary>Every n-th of those, starting with the first; 1 for all.</summary>
    public int Every { get; init; } = 1;
}

/// <summary>A part of the rows.</summary>
public sealed record PartSpec
{
    /// <summary><c>iid</c>, <c>blocks</c>, <c>modulo</c>, <c>shards</c>, <c>dirichlet</c> or <c>column</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>This part's index.</summary>
    public int Index { get; init; }

    /// <summary>Number of parts.</summary>
    public int Parts { get; init; } = 1;

    /// <summary>Shards of every part (<c>shards</c>).</summary>
    public int ShardsPerPart { get; init; } = 2;

    /// <summary>Concentration (<c>dirichlet</c>): small is more skewed.</summary>
    public double Alpha { get; init; } = 0.5;

    /// <summary>Seed of <c>iid</c> and <c>dirichlet</c>.</summary>
    public ulong Seed { get; init; }

    /// <summary>The column that names the device (<c>column</c>).</summary>
    public string? Column { get; init; }

    /// <summary>The value of that column that is this part.</summary>
    public string? Value { get; init; }
}

/// <summary>Standardization (x − mean) / deviation with the population deviation; a deviation of 0 counts as 1; a missing value becomes 0.</summary>
public sealed record StandardizeSpec
{
    /// <summary><c>none</c>, <c>local</c> (this dataset's own rows), <c>pooled</c> (all rows of <see cref="Pool"/>) or <c>given</c>.</summary>
    public string Kind { get; init; } = "none";

    /// <summary>The sources whose selected rows give the statistics of <c>pooled</c>.</summary>
    public IReadOnlyList<SourceSpec> Pool { get; init; } = [];

    /// <summary>Means of <c>given</c>, one per feature.</summary>
    public IReadOnlyList<double> Mean { get; init; } = [];

    /// <summary>Deviations of <c>given</c>, one per feature.</summary>
    public IReadOnlyList<double> Deviation { get; init; } = [];
}
