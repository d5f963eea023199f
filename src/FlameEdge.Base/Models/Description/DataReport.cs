using System.Text.Json.Serialization;
using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Describes one worker's data source by names and counts. It never contains rows.</summary>
public sealed record DataReport
{
    /// <summary>The format version of this report.</summary>
    public int Version { get; init; } = DataDescription.CurrentVersion;

    /// <summary>The name of the source in messages, such as <c>press-2.csv</c>.</summary>
    public required string Source { get; init; }

    /// <inheritdoc cref="DataDescription.Format"/>
    public string? Format { get; init; }

    /// <inheritdoc cref="DataDescription.PredictsInput"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool PredictsInput { get; init; }

    /// <summary>Rows that the dataset selects.</summary>
    public long Rows { get; init; }

    /// <summary>The number of additional rows that are held out from training to score models.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long HeldOut { get; init; }

    /// <summary>True for evaluation data, which do not contribute to a common scale.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsScored { get; init; }

    /// <summary>The label column; null for sources without columns.</summary>
    public string? Label { get; init; }

    /// <summary>The kind of labels.</summary>
    public LabelKind Labels { get; init; }

    /// <summary>The classes found, trimmed and ordered by code point. Numbered labels are in ascending order. Empty for bands.</summary>
    public IReadOnlyList<ReportedClass> Classes { get; init; } = [];

    /// <summary>The classes that the job or the telemetry settings list; null if neither does.</summary>
    public IReadOnlyList<string>? NamedClasses { get; init; }

    /// <summary>The number of classes that the job sets; null if it sets none.</summary>
    public int? ClassCount { get; init; }

    /// <summary>The limits of the bands; null without bands.</summary>
    public IReadOnlyList<double>? Bands { get; init; }

    /// <summary>The measured values to learn; null if labels are classes.</summary>
    public IReadOnlyList<DescribedLabel>? Measured { get; init; }

    /// <summary>How far ahead of its row a value is predicted, in seconds; null for the row's own time.</summary>
    public double? Ahead { get; init; }

    /// <summary>The columns that hold a row's time; null if the time is not needed.</summary>
    public IReadOnlyList<string>? Time { get; init; }

    /// <summary>How long a value stays valid as a later or older value if no other follows, in seconds; null for a steady rate.</summary>
    public double? Hold { get; init; }

    /// <summary>The columns that identify a row's series; null for a single series. Older values come from the same series.</summary>
    public IReadOnlyList<string>? Series { get; init; }

    /// <summary>The conditions of <c>rows.where</c> that choose one of several series; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyList<ChosenSeries>? Chosen { get; init; }

    /// <summary>The column that names the sensors whose rows 'ahead' and 'lags' would mix; null for none.</summary>
    [JsonInclude]
    internal string? MixedBy { get; init; }

    /// <summary>Columns that can be features, in the file's order, or those that the job names, in its order.</summary>
    public IReadOnlyList<DescribedFeature> Columns { get; init; } = [];

    /// <summary>The columns with their sums, if these only serve to compare the sites, and give no scale. It is not sent.</summary>
    internal IReadOnlyList<DescribedFeature>? ComparedColumns { get; init; }

    /// <summary>True if the job names the features.</summary>
    public bool HasNamedFeatures { get; init; }

    /// <summary>
    /// Columns that are not learned from, with the reason: <c>time stamp</c>, <c>text</c>, <c>row number</c>, <c>empty</c>, <c>ignored</c>.
    /// </summary>
    public IReadOnlyDictionary<string, string> LeftOut { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The names under <c>ignore</c> that none of the dataset's files has; null if there are none.</summary>
    [JsonInclude]
    internal IReadOnlyList<string>? AbsentIgnored { get; init; }

    /// <summary>Texts that the dataset names as missing values; null for none.</summary>
    public IReadOnlyList<string>? Missing { get; init; }

    /// <summary>The stated form of the files; null if it was detected.</summary>
    [JsonInclude]
    internal DescribedCsv? Csv { get; init; }

    /// <summary>The scale that the dataset names.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>How the dataset is standardized.</summary>
    public string Standardize { get; init; } = "none";

    /// <summary>Dimensions of one row of an image; null for columns.</summary>
    public IReadOnlyList<int>? Shape { get; init; }

    /// <summary>
    /// The count and exact sums of each value of <see cref="Shape"/>; null unless images need a common mean and deviation.
    /// </summary>
    public IReadOnlyList<ExactMoments>? Moments { get; init; }

    /// <summary>How samples are cut into rows; null for files without a window, and for windows by time.</summary>
    public DescribedWindow? Window { get; init; }

    /// <summary>
    /// Warnings about the file, one line each. They report cells that count as missing, with the first such line, and classes that differ
    /// in case.
    /// </summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The newest <see cref="Description.SampleRules"/> that the worker knows, for folders.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal int SampleRules { get; init; }

    /// <inheritdoc cref="DataDescription.HasFailedReads"/>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool HasFailedReads { get; init; }

    /// <summary>The empty cells and failed reads that the rows of a class often have; null for none.</summary>
    [JsonInclude]
    internal LearnedCells? Cells { get; init; }

    /// <inheritdoc cref="DataDescription.UtcOffsets"/>
    [JsonInclude]
    internal IReadOnlyList<int>? UtcOffsets { get; init; }

    /// <inheritdoc cref="DataDescription.IsTexture"/>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsTexture { get; init; }

    /// <summary>True if each picture was shrunk with its own proportions. The shape is then only the commonest one.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool KeepsProportions { get; init; }

    /// <inheritdoc cref="DataDescription.Bits"/>
    [JsonInclude]
    internal int? Bits { get; init; }

    /// <summary>What the files show about the worth of a score; null for tables.</summary>
    [JsonInclude]
    internal DataConcerns? Concerns { get; init; }

    /// <summary>The rows that the gateway's <see cref="RowFloor"/> has left out, because their classes are small.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal int Withheld { get; init; }

    /// <inheritdoc cref="DataDescription.Units"/>
    [JsonInclude]
    internal IReadOnlyDictionary<string, string>? Units { get; init; }

    /// <summary>For each of <see cref="Units"/>, the number of lines that show it.</summary>
    internal IReadOnlyDictionary<string, int>? UnitLines { get; init; }

    /// <summary>Names a column that the dataset's files have in different units; null for none. It is not sent.</summary>
    internal Diagnostics.DataText? MixedUnit { get; init; }

    /// <summary>The classes of earlier runs that people have removed or corrected; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyList<string>? Removed { get; init; }

    /// <summary>The names of the bands that have rows; null without bands.</summary>
    [JsonInclude]
    internal IReadOnlyList<string>? FoundBands { get; init; }

    /// <summary>The number of rows that the agent has added from earlier runs.</summary>
    internal int Copied { get; init; }

    /// <summary>The rows that the agent should keep for later runs; null if it keeps none.</summary>
    internal RowCopies? Copies { get; init; }

    /// <summary>What the floor withholds, one line each, for the worker's warnings.</summary>
    internal IReadOnlyList<string> FloorNotes
    {
        get => field ?? [];
        init;
    }

    /// <summary>The names before the floor; null without a floor.</summary>
    internal OwnNames? AllNames { get; init; }

    /// <summary>The warnings without quotes from the file.</summary>
    internal IReadOnlyList<string> WarningsForOthers
    {
        get => field ?? Warnings;
        init;
    }

    /// <summary>True if <see cref="DataRules.Former"/> may give another report, or other rows.</summary>
    internal bool DependsOnRules { get; init; }

    /// <summary>The report as a job gets it: without classes for an autoencoder, and with the oldest version that can hold it.</summary>
    internal DataReport For(PredictionKind kind)
    {
        var isNewer =
            kind is PredictionKind.Input or PredictionKind.Classes
            || Format is not null
            || Window is { IsRaw: true }
            || Measured?.Count > LabelSpec.FewCount;
        var report =
            IsTexture || Bits is not null ? this with { Version = DataDescription.PicturesVersion }
            : Measured is [{ IsChange: true }, ..] ? this with { Version = DataDescription.ChangeVersion }
            : isNewer ? this with { Version = DataDescription.SamplesVersion }
            : this;
        return kind != PredictionKind.Input
            ? report
            : report with
            {
                PredictsInput = true,
                Label = null,
                Measured = null,
                Ahead = null,
                Labels = LabelKind.Numbers,
                Classes = [],
                NamedClasses = null,
                ClassCount = null,
            };
    }
}
