using System.Text.Json.Serialization;

namespace FlameEdge.Models.Description;

/// <summary>What all workers of a job agree on before the first round: classes, features and preprocessing. It travels with the model.</summary>
/// <remarks>Immutable. Equal descriptions have equal JSON; numbers are written in the shortest form that reads back to the same double.</remarks>
public sealed record DataDescription
{
    /// <summary>The version of this form.</summary>
    public const int CurrentVersion = 1;

    /// <summary>The form's version.</summary>
    public int Version { get; init; } = CurrentVersion;

    /// <summary>The label column; null where rows come without one (images, telemetry).</summary>
    public string? Label { get; init; }

    /// <summary>Names of the classes 0…n-1; for numbered labels their numbers, for bands such as <c>≤ 35</c>, <c>35 to 75</c>, <c>&gt; 75</c>.</summary>
    public required IReadOnlyList<string> Classes { get; init; }

    /// <summary>What the labels in the files are.</summary>
    public LabelKind Labels { get; init; }

    /// <summary>Upper limits (inclusive) of the bands that make classes of a measured label; null elsewhere.</summary>
    public IReadOnlyList<double>? Bands { get; init; }

    /// <summary>The measured values that are learned, with their common scale; null where labels are classes.</summary>
    public IReadOnlyList<DescribedLabel>? Measured { get; init; }

    /// <summary>How much later than its row a learned value was measured, in seconds; null for at once.</summary>
    public double? Ahead { get; init; }

    /// <summary>The columns that say when a row was measured; null where that does not matter.</summary>
    public IReadOnlyList<string>? Time { get; init; }

    /// <summary>How long a value counts for later and older values if no other one follows, in seconds; null for a steady rate.</summary>
    public double? Hold { get; init; }

    /// <summary>The columns that say which series a row belongs to. Older values come from the same series. Null for one series.</summary>
    public IReadOnlyList<string>? Series { get; init; }

    /// <summary>What a row must hold to be of the series that the model is for; null if it is for all rows.</summary>
    [JsonInclude]
    internal IReadOnlyList<ChosenSeries>? Chosen { get; init; }

    /// <summary>Texts that mean "missing" in addition to the usual ones; null for none.</summary>
    public IReadOnlyList<string>? Missing { get; init; }

    /// <summary>Every feature is multiplied by it, before it is standardized.</summary>
    public double Scale { get; init; } = 1;

    /// <summary><c>none</c>, <c>local</c> (each device by its own rows), <c>pooled</c> or <c>given</c>. The last two have their figures in <see cref="Features"/>.</summary>
    public string Standardize { get; init; } = "none";

    /// <summary>Rows of all devices that reported.</summary>
    public long Rows { get; init; }

    /// <summary>The features in the model's order; empty where <see cref="Shape"/> says what a row is.</summary>
    public IReadOnlyList<DescribedFeature> Features { get; init; } = [];

    /// <summary>Dimensions of one row of an image; null for columns.</summary>
    public IReadOnlyList<int>? Shape { get; init; }

    /// <summary>Mean of each value of <see cref="Shape"/>, where images are standardized by common figures.</summary>
    public IReadOnlyList<double>? Mean { get; init; }

    /// <summary>Deviation of each value of <see cref="Shape"/>.</summary>
    public IReadOnlyList<double>? Deviation { get; init; }

    /// <summary>How samples are cut into rows; null for files without a window, and for windows by time.</summary>
    public DescribedWindow? Window { get; init; }

    /// <summary>Number of classes of the model; above the number of names where the job asks for more.</summary>
    public int? ClassCount { get; init; }

    /// <summary>The <see cref="DataRules"/> by which files are read.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal int Rules { get; init; }

    /// <summary>Outputs of the model: one a class, or one a measured value.</summary>
    [JsonIgnore]
    public int Count => Measured?.Count ?? Math.Max(ClassCount ?? 0, Classes.Count);

    /// <summary>What a job learns from whose datasets hold this: the classes and features of all.</summary>
    /// <param name="reports">One for each dataset, at least one.</param>
    /// <exception cref="Diagnostics.DatasetException">All contradict each other, or no column can be learned from.</exception>
    public static DataDescription Of(IReadOnlyList<DataReport> reports) =>
        DescriptionMerge.Of([.. reports.Select((report, index) => new SourceReport($"{index}", report))]).Description;

    /// <summary>Dimensions of one row, as the model takes it.</summary>
    [JsonIgnore]
    public IReadOnlyList<int> SampleShape => Shape ?? [Width];

    /// <summary>Values of one row, as the model takes them.</summary>
    [JsonIgnore]
    public int Width =>
        Shape is { } shape ? shape.Aggregate(1, (product, dimension) => product * dimension) : Features.Sum(feature => feature.Width);

    /// <summary>The same classes, features and scale, with files read as another description reads them.</summary>
    internal DataDescription ReadLike(DataDescription other) =>
        this with
        {
            Rules = other.Rules,
            Hold = other.Hold,
            Series = other.Series,
            Chosen = other.Chosen,
            Window = Window is { IsOfFiles: true } && other.Window?.Step is { } step ? Window with { Step = step } : Window,
        };
}
