using System.Text.Json.Serialization;
using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>
/// The classes, features and preprocessing that all workers of a job agree on before the first round. It is sent with the model.
/// </summary>
/// <remarks>
/// Immutable. Equal descriptions have equal JSON; numbers are written in the shortest form that reads back to the same double.
/// </remarks>
public sealed record DataDescription
{
    /// <summary>The format version of tables, which every release reads.</summary>
    public const int CurrentVersion = 1;

    /// <summary>The format version of data that releases up to 3d9c7400 would misread. They refuse it.</summary>
    internal const int SamplesVersion = 2;

    /// <summary>The format version of pictures that releases up to 47035ed8 would misread. They refuse it.</summary>
    internal const int PicturesVersion = 3;

    /// <summary>The format version of forecasts that learn the change. Releases up to 0.4.0 would take it for the value.</summary>
    internal const int ChangeVersion = 4;

    /// <summary>Twice the end of the trees' bins. A real extreme that is cut off here is still learned as an extreme.</summary>
    internal const double MostDeviations = 8;

    /// <summary>The name of an autoencoder's score.</summary>
    internal static readonly NumberLabel Reconstruction = new("reconstruction", null, 0, 1);

    /// <summary>The format version of this description.</summary>
    public int Version { get; init; } = CurrentVersion;

    /// <summary><c>npz</c>, <c>images</c> or <c>wav</c> for a model that learned from such files; otherwise null.</summary>
    public string? Format { get; init; }

    /// <summary>True for an autoencoder: the model's outputs should equal its prepared inputs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool PredictsInput { get; init; }

    /// <summary>The label column; null if rows have none, as with images and telemetry.</summary>
    public string? Label { get; init; }

    /// <summary>
    /// The names of the classes 0 to n-1. Numbered labels use their numbers; bands use names such as <c>≤ 35</c>, <c>35 to 75</c>, <c>&gt;
    /// 75</c>.
    /// </summary>
    public required IReadOnlyList<string> Classes { get; init; }

    /// <summary>The kind of labels in the files.</summary>
    public LabelKind Labels { get; init; }

    /// <summary>The inclusive upper limits of the bands that turn a measured label into classes; null without bands.</summary>
    public IReadOnlyList<double>? Bands { get; init; }

    /// <summary>The measured values to learn, with their common scale; null if labels are classes.</summary>
    public IReadOnlyList<DescribedLabel>? Measured { get; init; }

    /// <summary>How far ahead of its row a value is predicted, in seconds; null for the row's own time.</summary>
    public double? Ahead { get; init; }

    /// <summary>The columns that hold a row's time; null if the time is not needed.</summary>
    public IReadOnlyList<string>? Time { get; init; }

    /// <summary>How long a value stays valid as a later or older value if no other follows, in seconds; null for a steady rate.</summary>
    public double? Hold { get; init; }

    /// <summary>The columns that identify a row's series; null for a single series. Older values come from the same series.</summary>
    public IReadOnlyList<string>? Series { get; init; }

    /// <summary>The conditions that select the model's series; null if the model is for all rows.</summary>
    [JsonInclude]
    internal IReadOnlyList<ChosenSeries>? Chosen { get; init; }

    /// <summary>Texts that mean "missing" in addition to the usual ones; null for none.</summary>
    public IReadOnlyList<string>? Missing { get; init; }

    /// <summary>The stated form of the files, from the first dataset that has one; null if it was detected.</summary>
    [JsonInclude]
    internal DescribedCsv? Csv { get; init; }

    /// <summary>The factor by which every feature is multiplied before it is standardized.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>
    /// How features are standardized: <c>none</c>, <c>local</c> (each trainer by its own rows), <c>pooled</c> or <c>given</c>. For the last
    /// two, <see cref="Features"/> holds the means and deviations.
    /// </summary>
    public string Standardize { get; init; } = "none";

    /// <summary>The total number of rows in all reported datasets.</summary>
    public long Rows { get; init; }

    /// <summary>The features in the model's order; empty if <see cref="Shape"/> describes the rows.</summary>
    public IReadOnlyList<DescribedFeature> Features { get; init; } = [];

    /// <summary>Dimensions of one row of an image; null for columns.</summary>
    public IReadOnlyList<int>? Shape { get; init; }

    /// <summary>The common mean of each value of <see cref="Shape"/>, or of each channel with the format <c>images</c>.</summary>
    public IReadOnlyList<double>? Mean { get; init; }

    /// <summary>The deviation for each value of <see cref="Mean"/>.</summary>
    public IReadOnlyList<double>? Deviation { get; init; }

    /// <summary>How samples are cut into rows; null for files without a window, and for windows by time.</summary>
    public DescribedWindow? Window { get; init; }

    /// <summary>The model's number of classes. It exceeds the number of names if the job asks for more.</summary>
    public int? ClassCount { get; init; }

    /// <summary>The <see cref="DataRules"/> by which files are read.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal int Rules { get; init; }

    /// <summary>The <see cref="Description.SampleRules"/> by which folders are read.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal int SampleRules { get; init; }

    /// <summary>True if the model takes the <see cref="Texture"/> of pictures of <see cref="Shape"/>, not their pixels.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsTexture { get; init; }

    /// <summary>True if each picture was shrunk with its own proportions. The shape is then only the commonest one.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool KeepsProportions { get; init; }

    /// <summary>The bits that pictures of 16 bits use; null for all.</summary>
    [JsonInclude]
    internal int? Bits { get; init; }

    /// <summary>True if failed reads set no scale, and rows with such a label are left out. Releases up to 0.5.0 did neither.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool SkipsFailedReads { get; init; }

    /// <summary>True if the rows of a pooled scale have a failed read.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool HasFailedReads { get; init; }

    /// <summary>
    /// The empty cells and failed reads that the model knows; null for none. With <see cref="HasFailedReads"/>, null is a model of a
    /// release up to 0.6.0, which may know any failed read.
    /// </summary>
    [JsonInclude]
    internal LearnedCells? Cells { get; init; }

    /// <summary>The UTC offsets of the times from which the calendar was learned, in minutes; null if they had none.</summary>
    [JsonInclude]
    internal IReadOnlyList<int>? UtcOffsets { get; init; }

    /// <summary>The zone to which the times of a file to predict are converted; null to take them as written. It is not stored.</summary>
    internal TimeZoneInfo? Zone { get; init; }

    /// <summary>The <see cref="Models.ClassWeights"/> by which a class is named; null to name the most probable one.</summary>
    [JsonInclude]
    internal IReadOnlyList<float>? ClassWeights { get; init; }

    /// <summary>True if datasets without a scale take these figures: those of the run's model file, or its default ones.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool KeepsScale { get; init; }

    /// <summary>True if the model has also learned from the rows that its run held out.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool KnowsHeldOut { get; init; }

    /// <summary>What the run has chosen because of its model file, one line each; null for nothing. It is not stored.</summary>
    internal IReadOnlyList<string>? Choices { get; init; }

    /// <summary>How the data differ from the model that the run was to start from. Here they outlast a restart; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyList<string>? Doubts { get; init; }

    /// <summary>The unit of each column whose files have shown one; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyDictionary<string, string>? Units { get; init; }

    /// <summary>The classes of which the run has learned no row; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyList<string>? Unlearned { get; init; }

    /// <summary>The classes of earlier runs that people have removed or corrected; null for none.</summary>
    [JsonInclude]
    internal IReadOnlyList<string>? Removed { get; init; }

    /// <summary>True if the network has the steps of a predictor in front, and so takes rows as they are measured.</summary>
    internal bool IsScaledInModel => KeepsScale && Standardize == "none";

    /// <summary>True if training and predictors cut each finite feature off at <see cref="MostDeviations"/> from its mean.</summary>
    /// <remarks>An autoencoder must see how far a value is. Given and neutral figures do not tell how far it is.</remarks>
    internal bool LimitsFeatures =>
        this is { SkipsFailedReads: true, PredictsInput: false, Shape: null or [_] }
        && (Standardize == "local" || (Standardize == "pooled" && HasFailedReads && !HasNeutralScale));

    /// <summary>True if the means and deviations are 0 and 1 because the model file has none.</summary>
    internal bool HasNeutralScale =>
        KeepsScale
        && (Mean ?? Features.SelectMany(static feature => feature.Mean ?? [])).All(static mean => mean == 0)
        && (Deviation ?? Features.SelectMany(static feature => feature.Deviation ?? [])).All(static deviation => deviation == 1);

    /// <summary>True if the model's outputs are changes, to which a predictor adds the present values.</summary>
    internal bool LearnsChange => Measured?.Any(static label => label.IsChange) == true;

    /// <summary>True if the model also takes the inputs of <see cref="ChangeFeatures"/>.</summary>
    internal bool HasHistory => Features.Any(static feature => feature.IsHistory);

    /// <summary>The columns whose texts are categories.</summary>
    internal IReadOnlyList<string> Categories => [.. Features.Where(static one => one.Kind == "category").Select(static one => one.Column)];

    /// <summary>The number of model outputs: one per class, one per measured value, or one per input.</summary>
    [JsonIgnore]
    public int Count => PredictsInput ? Width : Measured?.Count ?? Math.Max(ClassCount ?? 0, Classes.Count);

    /// <summary>Merges the reports of a job's datasets into one description of their classes and features.</summary>
    /// <param name="reports">One for each dataset, at least one.</param>
    /// <exception cref="Diagnostics.DatasetException">All reports contradict each other, or no column can be learned from.</exception>
    public static DataDescription Of(IReadOnlyList<DataReport> reports) =>
        DescriptionMerge.Of([.. reports.Select((report, index) => new SourceReport($"{index}", report))]).Description;

    /// <summary>Dimensions of one row, as the model takes it.</summary>
    [JsonIgnore]
    public IReadOnlyList<int> SampleShape => Axes ?? [Width];

    /// <summary>The number of values in one row of the model's input.</summary>
    [JsonIgnore]
    public int Width =>
        Axes is { } axes ? axes.Aggregate(1, (product, dimension) => product * dimension) : Features.Sum(feature => feature.Width);

    /// <summary>The dimensions of an image, an array or a window of raw samples; null for a row of named values.</summary>
    internal IReadOnlyList<int>? Axes =>
        IsTexture ? [Texture.Count] : Shape ?? (Window is { IsRaw: true } window ? [Features.Count, window.Samples] : null);

    /// <summary>The number of means and deviations. A channel of a picture has one, and so has a column of raw samples.</summary>
    internal int ScaleCount =>
        Window is { IsRaw: true } ? Features.Count
        : Format == SampleFormats.Pictures && !IsTexture && Shape is [var channels, ..] ? channels
        : Width;

    /// <summary>The labels of a round's <see cref="Rounds.NumberScore"/>s.</summary>
    internal IReadOnlyList<NumberLabel> ScoredLabels =>
        PredictsInput ? [Reconstruction] : [.. (Measured ?? []).Select(static label => label.Scaled)];

    /// <summary>True if a dataset with this kind of standardization takes the scale of the model file.</summary>
    internal bool KeepsScaleFor(string standardize) => IsScaledInModel || (KeepsScale && standardize is "none" or "pooled");

    /// <summary>The description of a model that computes the texture itself, from pixels of 0 to 1.</summary>
    internal DataDescription OfPixels() =>
        this with
        {
            Version = Bits is null ? SamplesVersion : PicturesVersion,
            IsTexture = false,
            Scale = 1.0 / byte.MaxValue,
            Standardize = "none",
            Mean = null,
            Deviation = null,
        };

    /// <summary>A copy that reads files and names classes by the rules of another description. Classes, features and scale stay.</summary>
    internal DataDescription ReadLike(DataDescription other) =>
        this with
        {
            Doubts = other.Doubts,
            Unlearned = other.Unlearned,
            Removed = other.Removed,
            KnowsHeldOut = other.KnowsHeldOut,
            Rules = other.Rules,
            SkipsFailedReads = other.SkipsFailedReads,
            HasFailedReads = HasFailedReads || other.HasFailedReads,
            Cells = other.Cells ?? Cells,
            UtcOffsets = other.UtcOffsets ?? UtcOffsets,
            ClassWeights = other.ClassWeights,
            KeepsScale = KeepsScale || other.KeepsScale,
            SampleRules = other.SampleRules,
            Csv = other.Csv,
            Units = other.Units ?? Units,
            Hold = other.Hold,
            Series = other.Series,
            Chosen = other.Chosen,
            Window =
                Window is { IsOfFiles: true } && other.Window?.Step is { } step
                    ? Window with
                    {
                        Step = step,
                        FileRates = other.Window.FileRates ?? Window.FileRates,
                    }
                    : Window,
        };
}
