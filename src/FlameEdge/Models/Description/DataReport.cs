using System.Text.Json.Serialization;

namespace FlameEdge.Models.Description;

/// <summary>What one worker's source holds: names and counts, never rows.</summary>
public sealed record DataReport
{
    /// <summary>The version of this form.</summary>
    public int Version { get; init; } = DataDescription.CurrentVersion;

    /// <summary>The source as messages call it, such as <c>press-2.csv</c>.</summary>
    public required string Source { get; init; }

    /// <summary>Rows that the dataset selects.</summary>
    public long Rows { get; init; }

    /// <summary>Further rows that are not learned from: the device scores models on them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long HeldOut { get; init; }

    /// <summary>True for evaluation data, which have no part in a common scale.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsScored { get; init; }

    /// <summary>The label column; null for sources without columns.</summary>
    public string? Label { get; init; }

    /// <summary>What the labels are.</summary>
    public LabelKind Labels { get; init; }

    /// <summary>The classes found, trimmed, ordered by code point; of numbered labels the numbers in ascending order; empty for bands.</summary>
    public IReadOnlyList<ReportedClass> Classes { get; init; } = [];

    /// <summary>The list of classes that the job or the telemetry's settings name; null where none does.</summary>
    public IReadOnlyList<string>? NamedClasses { get; init; }

    /// <summary>The number of classes that the job states; null where it does not.</summary>
    public int? ClassCount { get; init; }

    /// <summary>Limits of the bands; null elsewhere.</summary>
    public IReadOnlyList<double>? Bands { get; init; }

    /// <summary>The measured values that are learned; null where labels are classes.</summary>
    public IReadOnlyList<DescribedLabel>? Measured { get; init; }

    /// <summary>How much later than its row a learned value was measured, in seconds; null for at once.</summary>
    public double? Ahead { get; init; }

    /// <summary>The columns that say when a row was measured; null where that does not matter.</summary>
    public IReadOnlyList<string>? Time { get; init; }

    /// <summary>How long a value counts for later and older values if no other one follows, in seconds; null for a steady rate.</summary>
    public double? Hold { get; init; }

    /// <summary>The columns that say which series a row belongs to. Older values come from the same series. Null for one series.</summary>
    public IReadOnlyList<string>? Series { get; init; }

    /// <summary>The conditions of <c>rows.where</c> that choose one of several series; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyList<ChosenSeries>? Chosen { get; init; }

    /// <summary>Columns that can be features, in the file's order, or those that the job names, in its order.</summary>
    public IReadOnlyList<DescribedFeature> Columns { get; init; } = [];

    /// <summary>True where the job names the features.</summary>
    public bool HasNamedFeatures { get; init; }

    /// <summary>
    /// Columns that are not learned from, with the reason: <c>time stamp</c>, <c>text</c>, <c>row number</c>, <c>empty</c>, <c>ignored</c>.
    /// </summary>
    public IReadOnlyDictionary<string, string> LeftOut { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Names under <c>ignore</c> that none of its files has; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyList<string>? AbsentIgnored { get; init; }

    /// <summary>Texts that the dataset names as missing values; null for none.</summary>
    public IReadOnlyList<string>? Missing { get; init; }

    /// <summary>The scale that the dataset names.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>How the dataset is standardized.</summary>
    public string Standardize { get; init; } = "none";

    /// <summary>Dimensions of one row of an image; null for columns.</summary>
    public IReadOnlyList<int>? Shape { get; init; }

    /// <summary>Count and exact sums of each value of <see cref="Shape"/>, where images are to be standardized by common figures; null elsewhere.</summary>
    public IReadOnlyList<ExactMoments>? Moments { get; init; }

    /// <summary>How samples are cut into rows; null for files without a window, and for windows by time.</summary>
    public DescribedWindow? Window { get; init; }

    /// <summary>What a reader should know of the file, a line each: cells that count as missing, with the line of the first; classes that differ in case.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The warnings without what the file holds.</summary>
    internal IReadOnlyList<string> WarningsForOthers
    {
        get => field ?? Warnings;
        init;
    }

    /// <summary>True if <see cref="DataRules.Former"/> may give another report, or other rows.</summary>
    internal bool DependsOnRules { get; init; }
}
