using FlameEdge.Files;

namespace FlameEdge.Topology;

/// <summary>A dataset: where its rows are, which of them belong to it, and what its columns mean.</summary>
public sealed record DatasetSpec
{
    // Empty parts are shared, because a job may have a million datasets.
    private static readonly IReadOnlyDictionary<string, string> s_noLabels = new Dictionary<string, string>(StringComparer.Ordinal);
    private static readonly StandardizeSpec s_notStandardized = new();

    /// <summary>The dataset's name.</summary>
    public required DatasetId Id { get; init; }

    /// <summary>The agent that holds the dataset and therefore runs its worker; null if the job names none.</summary>
    public AgentId? Agent { get; init; }

    /// <summary>Tags such as <c>region: north</c>, from which groups can be derived.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = s_noLabels;

    /// <summary>Where the rows come from; null for a dataset that is only named (Flame's metadata).</summary>
    public SourceSpec? Source { get; init; }

    /// <summary>
    /// A pattern for the names of datasets on board of agents, with <c>*</c> for any part. A controller replaces this entry with the
    /// matching datasets. Null for an ordinary dataset.
    /// </summary>
    public string? OnBoard { get; init; }

    /// <summary>The dataset's name on its agent, if it belongs to that agent alone; else null.</summary>
    internal string? NameOnDevice { get; init; }

    /// <summary>A label by which the job forms groups, and which the dataset must get from its agent; null for none.</summary>
    internal string? OpenLabel { get; init; }

    /// <summary>The part of the source's rows that forms this dataset; null for all rows.</summary>
    public PartSpec? Part { get; init; }

    /// <summary>How features are standardized.</summary>
    public StandardizeSpec Standardize { get; init; } = s_notStandardized;

    /// <summary>True if the job learns measured values. The labels are then numbers, not classes.</summary>
    public bool PredictsNumbers { get; init; }

    /// <summary>What the job predicts.</summary>
    internal PredictionKind Predicts
    {
        get => field == PredictionKind.Class && PredictsNumbers ? PredictionKind.Number : field;
        init;
    }

    /// <summary>
    /// The sizes of one sample that the job's model takes, with 0 for an open size. Only pictures need them, so they are found on demand.
    /// </summary>
    internal Lazy<IReadOnlyList<int>?>? ModelSample { get; init; }

    /// <summary>True if the job's model is a built-in one that takes pictures with their channels first.</summary>
    internal bool TakesPlanes { get; init; }

    /// <summary>True if the job's learning method reads each row once.</summary>
    internal bool IsReadOnce { get; init; }

    /// <summary>True if a missing value without a mean stays NaN. A file that is only scored may have its own rule for it.</summary>
    internal bool KeepsGaps { get; init; }

    /// <summary>
    /// The share of each class's rows that is held out to score models on the agent; 0 for none. They are the last rows in each file.
    /// </summary>
    public double HoldOut { get; init; }

    /// <summary>
    /// True if the rows are used for scoring instead of learning: the held-out rows if <see cref="HoldOut"/> is set, else all rows.
    /// </summary>
    internal bool IsScored { get; init; }

    /// <summary>
    /// True if the dataset's report may include the sums for pooled standardization. The report includes them only if the dataset uses
    /// pooled standardization.
    /// </summary>
    internal bool ReportsSums { get; init; }

    /// <summary>
    /// True if a table without a scale of its own reports its sums too. If all learned datasets do, the run takes their pooled scale.
    /// A secret job takes that of its evaluation data.
    /// </summary>
    internal bool OffersScale { get; init; }

    /// <summary>The rules by which the dataset is surveyed or loaded.</summary>
    internal ReadingRules Rules { get; init; }

    /// <summary>The number of features that the job's model takes; 0 if the model file fixes the number, null if the data decide.</summary>
    internal int? ModelInputs { get; init; }

    /// <summary>True if a site learns from the dataset's windows as they arrive.</summary>
    internal bool IsLive { get; init; }

    /// <summary>The floor of the agent that reads the dataset; none outside an agent.</summary>
    internal RowFloor Floor { get; init; }

    /// <summary>True if the rows of small classes are loaded too. A Canoe site learns them, and applies the floor when it sends.</summary>
    internal bool KeepsSmallClasses { get; init; }

    /// <summary>The rows that the agent has kept from earlier runs; null unless a trainer of a repeating job reads the dataset.</summary>
    internal RowCopies? Copies { get; init; }

    /// <summary>Every file that the dataset names.</summary>
    internal IEnumerable<string> Files =>
        Standardize
            .Pool.Prepend(Source)
            .OfType<SourceSpec>()
            .Where(static source => source.Code is null)
            .SelectMany(source => source.Paths.Append(source.LabelsPath))
            .OfType<string>();

    /// <summary>Returns copies for a job that predicts this.</summary>
    internal static IEnumerable<DatasetSpec> For(IEnumerable<DatasetSpec> datasets, PredictionKind kind) =>
        WithSources(datasets, source => source.For(kind))
            .Select(dataset => dataset with { Predicts = kind, PredictsNumbers = kind is PredictionKind.Number or PredictionKind.Classes });

    /// <summary>Returns copies with changed sources. Datasets that share a pool also share its copy.</summary>
    internal static IEnumerable<DatasetSpec> WithSources(IEnumerable<DatasetSpec> datasets, Func<SourceSpec, SourceSpec> change)
    {
        Dictionary<IReadOnlyList<SourceSpec>, IReadOnlyList<SourceSpec>> pools = new(ReferenceEqualityComparer.Instance);
        foreach (var dataset in datasets)
        {
            var own = dataset.Standardize.Pool;
            var pool = pools.GetValueOrDefault(own) ?? (pools[own] = [.. own.Select(change)]);
            yield return dataset with
            {
                Source = dataset.Source is null ? null : change(dataset.Source),
                Standardize = dataset.Standardize with { Pool = pool },
            };
        }
    }

    /// <summary>Returns a copy for a job that predicts this.</summary>
    internal DatasetSpec For(PredictionKind kind) => For([this], kind).Single();

    /// <summary>Returns a copy that also learns from these columns of texts.</summary>
    internal DatasetSpec WithCategories(IReadOnlyList<string> columns) =>
        WithSources([this], source => source with { Categories = columns }).Single();

    /// <summary>Returns this dataset of an agent or a program with the settings of a job that only names it.</summary>
    /// <param name="asked">The job's dataset.</param>
    /// <param name="standardize">The job's standardization, which is used if it asks for one.</param>
    internal DatasetSpec As(DatasetSpec asked, StandardizeSpec standardize) =>
        WithEnums(hasFixedInputs: asked.ModelInputs is not null || standardize.Kind == "given").For(asked.Predicts) with
        {
            Standardize = standardize.Kind == "none" ? Standardize : standardize,
            HoldOut = asked.HoldOut,
            IsScored = asked.IsScored,
            ReportsSums = asked.ReportsSums,
            OffersScale = asked.OffersScale && !Standardize.IsWritten,
            Rules = asked.Rules,
            ModelInputs = asked.ModelInputs,
            ModelSample = asked.ModelSample,
            TakesPlanes = asked.TakesPlanes,
            IsReadOnce = asked.IsReadOnce,
            KeepsGaps = asked.KeepsGaps,
        };

    private DatasetSpec WithEnums(bool hasFixedInputs) =>
        Source is { Code.Enums: [_, ..] enums, Window: null } && !hasFixedInputs && Standardize.Kind != "given"
            ? WithCategories(enums)
            : this;
}

/// <summary>Files with rows, or settings of generated rows.</summary>
public sealed record SourceSpec
{
    /// <summary>The <see cref="Format"/> of data that a user's own loop reads.</summary>
    internal const string OwnFormat = "own";

    /// <summary>The word under <c>features</c> for the fixed features of pictures.</summary>
    internal const string Texture = "texture";

    private static readonly CsvSpec s_foundByLooking = new();

    /// <summary><c>csv</c>, <c>idx</c>, <c>npz</c>, <c>images</c>, <c>wav</c>, <c>vibration</c>, <c>own</c>, or a custom format.</summary>
    public required string Format { get; init; }

    /// <summary>The custom format; null for a built-in one.</summary>
    internal OwnKind? Own { get; init; }

    /// <summary>The rows that a program's code gives in place of a csv file, whose name is the only path; null for files.</summary>
    internal CodeRows? Code { get; init; }

    /// <summary>The files, which are read in order, or the folders of pictures or recordings. A <c>.gz</c> file is unpacked.</summary>
    public IReadOnlyList<string> Paths { get; init; } = [];

    /// <summary>The path of an idx file's labels.</summary>
    public string? LabelsPath { get; init; }

    /// <summary>Feature columns of a csv, in order; empty for every numeric column that is not the label.</summary>
    public IReadOnlyList<FeatureSpec> Features { get; init; } = [];

    /// <summary>Columns of a csv that are not features, used if <see cref="Features"/> is empty. A file need not have them.</summary>
    public IReadOnlyList<string> Ignore { get; init; } = [];

    /// <summary>How the rows of a csv are cut into windows; null to learn from single rows.</summary>
    public WindowSpec? Window { get; init; }

    /// <summary>The height and width that pictures are resized to; empty for the model's size, or else the pictures' own.</summary>
    public IReadOnlyList<int> Size { get; init; } = [];

    /// <summary>The label column of a csv, or the first of them.</summary>
    public string? Label { get; init; }

    /// <summary>The columns whose measured values are learned, with their units; empty for <see cref="Label"/> alone.</summary>
    public IReadOnlyList<LabelSpec> Labels { get; init; } = [];

    /// <summary>How far in the future the learned label value lies; null for the row's own value.</summary>
    public TimeSpan? Ahead { get; init; }

    /// <summary>
    /// The ages of earlier label values that are used as features. Zero is the row's own value, which is known if a later value is learned.
    /// </summary>
    public IReadOnlyList<TimeSpan> Lags { get; init; } = [];

    /// <summary>For files that hold only changes: how long a value stays valid for <see cref="Ahead"/> and <see cref="Lags"/>.</summary>
    public TimeSpan? Hold { get; init; }

    /// <summary>The columns with the time of a row; empty to detect the column.</summary>
    /// <remarks>
    /// The columns hold a time stamp, or a date and a time of day. They may also hold year, month, day, hour, minute and second, as far as
    /// the file has them.
    /// </remarks>
    public IReadOnlyList<string> Time { get; init; } = [];

    /// <summary>Upper limits (inclusive) that turn a numeric label into classes 0…n; empty for a label that is a class already.</summary>
    public IReadOnlyList<double> Bands { get; init; } = [];

    /// <summary>Number of classes; null to find it in the data (numbers) or in the sorted set of names.</summary>
    public int? Classes { get; init; }

    /// <summary>Names of the classes in the model's order; empty to find them in the data.</summary>
    public IReadOnlyList<string> ClassNames { get; init; } = [];

    /// <summary>How the csv files are written.</summary>
    public CsvSpec Csv { get; init; } = s_foundByLooking;

    /// <summary>
    /// Columns in which an empty field drops the row; the single name <c>*</c> means any column. Other missing features become the mean.
    /// </summary>
    public IReadOnlyList<string> Require { get; init; } = [];

    /// <summary>The factor by which every feature is multiplied.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>The conditions that select rows from the files.</summary>
    public RowsSpec Rows { get; init; } = new();

    /// <summary>
    /// The number of files for each device, if the files of several devices are read as one dataset. Indices of <see cref="Rows"/> then
    /// count within each device. 0 if all files belong to one device.
    /// </summary>
    public int FilesPerDevice { get; init; }

    /// <summary>Settings of a generator: site index, machines, samples, drift and so on, as numbers by name.</summary>
    public IReadOnlyDictionary<string, double> Generator { get; init; } = new Dictionary<string, double>(StringComparer.Ordinal);

    /// <summary>Columns of texts that are features beside the columns that are found. Empty if <see cref="Features"/> names any.</summary>
    internal IReadOnlyList<string> Categories { get; init; } = [];

    /// <summary>The words that <see cref="Calendar"/> may hold.</summary>
    internal static IReadOnlyList<string> CalendarParts { get; } = ["hour", "weekday"];

    /// <summary>The parts of a row's time that are features.</summary>
    internal IReadOnlyList<string> Calendar { get; init; } = [];

    /// <summary>True if the job has the key <c>calendar</c>, even as <c>none</c>.</summary>
    internal bool NamesCalendar { get; init; }

    /// <summary>True if the model learns the later value less the present one.</summary>
    internal bool LearnsChange { get; init; }

    /// <summary>True if the changes since yesterday and in the last week are features.</summary>
    internal bool HasHistory { get; init; }

    /// <summary>True if labels are measured values, not classes.</summary>
    internal bool PredictsNumbers { get; init; }

    /// <summary>What the job predicts. <see cref="PredictsNumbers"/> alone marks measured values.</summary>
    internal PredictionKind Predicts { get; init; }

    /// <summary>True for a built-in format of <see cref="SampleFormats"/>.</summary>
    internal bool HasSamples => Own is null && SampleFormats.All.Contains(Format);

    /// <inheritdoc cref="DatasetSpec.ModelSample"/>
    internal IReadOnlyList<int>? ModelSample { get; init; }

    /// <summary>The most bytes of pixels that stay in memory; null for all. If there are more, each is decoded when it is read.</summary>
    internal long? MaxPixelBytes { get; init; }

    /// <summary>True if the rows are the texture of pictures.</summary>
    internal bool IsTexture => Own is null && Format == SampleFormats.Pictures && Features is [{ Column: Texture, Kind: "value" }];

    /// <summary>The bits that pictures of 16 bits use; null for all.</summary>
    internal int? Bits { get; init; }

    /// <summary>The rules by which the source's files are read.</summary>
    internal ReadingRules Rules { get; init; }

    /// <summary>True to take each top folder for a class, for a run of version 47035ed8 with a class such as <c>test</c>.</summary>
    internal bool HasFormerFolders { get; init; }

    /// <summary>All measured values that are learned.</summary>
    internal IReadOnlyList<LabelSpec> Numbers => Labels.Count > 0 || Label is null ? Labels : [new() { Column = Label }];

    /// <summary>True if a row needs values of other rows, which are found by their time.</summary>
    internal bool NeedsTime => PredictsNumbers && (Ahead is not null || Lags.Any(static lag => lag > TimeSpan.Zero));

    /// <summary>Controls access to the source's files.</summary>
    internal DataFolder Folder { get; init; } = DataFolder.Everywhere;

    /// <summary>Returns a copy for a job that predicts this.</summary>
    internal SourceSpec For(PredictionKind kind) =>
        kind switch
        {
            PredictionKind.Number => this with { Predicts = kind, PredictsNumbers = true },
            PredictionKind.Classes => this with
            {
                Predicts = kind,
                PredictsNumbers = true,
                Labels = [.. Numbers.Select(static label => label with { Mean = 0, Deviation = 1 })],
            },

            // A label is no input, so the same files serve jobs with and without labels.
            PredictionKind.Input => this with
            {
                Predicts = kind,
                Ignore = Format == "csv" && Features.Count == 0 ? [.. Ignore.Union(Numbers.Select(static label => label.Column))] : Ignore,
                Label = null,
                Labels = [],
                Bands = [],
                Classes = null,
                ClassNames = [],
            },
            _ => this,
        };
}

/// <summary>A column whose measured values a job learns to predict.</summary>
public sealed record LabelSpec
{
    /// <summary>The most labels of a job. A gateway's score of so many stays below a megabyte or two.</summary>
    internal const int MaxCount = 256;

    /// <summary>The most labels that are scored one by one in messages and tables.</summary>
    internal const int FewCount = 8;

    /// <summary>The column's name.</summary>
    public required string Column { get; init; }

    /// <summary>The unit of its values, such as <c>kW</c>; null for none.</summary>
    public string? Unit { get; init; }

    /// <summary>The value that corresponds to a model output of 0; null for the mean of all learned rows.</summary>
    public double? Mean { get; init; }

    /// <summary>
    /// The difference in value that corresponds to 1 in the model's output, above 0; null for the deviation of all learned rows.
    /// </summary>
    public double? Deviation { get; init; }
}

/// <summary>Features that are made from a CSV column.</summary>
public sealed record FeatureSpec
{
    /// <summary>The column's name.</summary>
    public required string Column { get; init; }

    /// <summary>
    /// How the column becomes features. <c>value</c> uses the number. <c>cycle</c> gives sine and cosine of 2π(value − offset)/period.
    /// <c>compass</c> does the same for a 16-point wind direction. <c>category</c> gives a zero or one for each text.
    /// </summary>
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

    /// <summary>The inclusive lower bound of the rows. The columns are compared as one tuple, in this order.</summary>
    public IReadOnlyList<KeyValuePair<string, double>> From { get; init; } = [];

    /// <summary>The exclusive upper bound of the rows. The columns are compared as one tuple, in this order.</summary>
    public IReadOnlyList<KeyValuePair<string, double>> Before { get; init; } = [];

    /// <summary>The index of the first row to take.</summary>
    public int First { get; init; }

    /// <summary>The number of rows to take, starting at the index <c>First</c>; null for all.</summary>
    public int? Count { get; init; }

    /// <summary>Takes every n-th of the selected rows, starting with the first; 1 for all.</summary>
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

    /// <summary>The number of shards in each part (<c>shards</c>).</summary>
    public int ShardsPerPart { get; init; } = 2;

    /// <summary>The concentration (<c>dirichlet</c>). A smaller value gives more skewed parts.</summary>
    public double Alpha { get; init; } = 0.5;

    /// <summary>Seed of <c>iid</c> and <c>dirichlet</c>.</summary>
    public ulong Seed { get; init; }

    /// <summary>The column that names the device (<c>column</c>).</summary>
    public string? Column { get; init; }

    /// <summary>The value in that column that selects this part's rows.</summary>
    public string? Value { get; init; }
}

/// <summary>
/// Standardization as (x − mean) / deviation, with the population deviation. A deviation of 0 counts as 1. A missing value becomes 0.
/// </summary>
public sealed record StandardizeSpec
{
    /// <summary>
    /// <c>none</c>, <c>local</c> (this dataset's own rows), <c>pooled</c> (all rows of <see cref="Pool"/>) or <c>given</c>.
    /// </summary>
    public string Kind { get; init; } = "none";

    /// <summary>True if the word <c>none</c> is written, and is not only the default.</summary>
    internal bool IsWritten { get; init; }

    /// <summary>The sources whose selected rows give the statistics of <c>pooled</c>.</summary>
    public IReadOnlyList<SourceSpec> Pool { get; init; } = [];

    /// <summary>Means of <c>given</c>, one per feature.</summary>
    public IReadOnlyList<double> Mean { get; init; } = [];

    /// <summary>Deviations of <c>given</c>, one per feature.</summary>
    public IReadOnlyList<double> Deviation { get; init; } = [];
}
