using System.Collections.Frozen;
using System.Globalization;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>Builds a job for data files in the form of a job file, so that it gets the same defaults and checks.</summary>
/// <param name="Paths">The full paths of the files, one for each trainer.</param>
/// <param name="Label">The column to predict.</param>
/// <param name="Model">The model to learn.</param>
internal sealed record JobOutline(IReadOnlyList<string> Paths, string Label, ModelSpec Model)
{
    /// <summary>The name of the job's only entry under <c>datasets</c>.</summary>
    public const string Dataset = "files";

    /// <summary>Adam's learning rate for a network of many layers.</summary>
    public const string DeepLearningRate = "0.002";

    // The last rounds of trees, which also learn from the held-out rows. The model gets as many trees more.
    private const int LastRounds = 50;

    private const int NetworkRounds = 20;

    // With one step a round, a network needs many rounds, and its score rises unevenly.
    private const int SteppedRounds = 200;
    private const int SteppedEarlyStop = 20;

    // A single layer on fixed features takes larger steps.
    private const string LastLayerLearningRate = "0.02";

    // The features of a ResNet-18 as the tool has it.
    private const int UsualFeatures = 896;

    /// <summary>The job's title.</summary>
    public string Title { get; init; } = $"learn {Label}";

    /// <summary>The name of this job in messages.</summary>
    public string Origin { get; init; } = "the job of FromCsv";

    /// <summary>The rounds without a gain after which the run ends; null to run all rounds.</summary>
    public int? EarlyStop { get; init; }

    /// <summary>True if trees with an early stop end by also learning from the held-out rows, unless their number is given.</summary>
    public bool LearnsHeldOut { get; init; }

    /// <summary>True to learn the label's value, false to learn classes.</summary>
    public bool PredictsNumbers { get; init; }

    /// <inheritdoc cref="SourceSpec.Ahead"/>
    public TimeSpan? Ahead { get; init; }

    /// <inheritdoc cref="SourceSpec.Calendar"/>
    public IReadOnlyList<string> Calendar { get; init; } = [];

    /// <inheritdoc cref="SourceSpec.LearnsChange"/>
    public bool LearnsChange { get; init; }

    /// <inheritdoc cref="SourceSpec.HasHistory"/>
    public bool HasHistory { get; init; }

    /// <summary>True to learn from no other column than the label.</summary>
    public bool HasOnlyLabel { get; init; }

    /// <inheritdoc cref="SourceSpec.Categories"/>
    public IReadOnlyList<string> Categories { get; init; } = [];

    /// <summary>True if each trainer takes one step a round, so that it cannot adapt the network to its own classes.</summary>
    public bool TakesSingleSteps { get; init; }

    /// <summary>Names of the classes; empty to take them from the files.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>True to leave out rows without a label.</summary>
    public bool RequiresLabel { get; init; }

    /// <summary>True to merge all files into one dataset, false to give each file its own trainer.</summary>
    public bool IsMerged { get; init; }

    /// <summary>Columns that are not learned from.</summary>
    public IReadOnlyList<string> Ignore { get; init; } = [];

    /// <summary>One of <see cref="SampleFormats"/>; null for tables. An empty <see cref="Label"/> is then the format's own.</summary>
    public string? Format { get; init; }

    /// <summary>True to give the model the samples of a window, and not their features.</summary>
    public bool HasRawWindows { get; init; }

    /// <summary>The features of each window; empty for the usual ones.</summary>
    public IReadOnlyList<string> WindowFeatures { get; init; } = [];

    /// <summary>True for a network of many layers. Adam trains those without a tuned learning rate.</summary>
    public bool IsDeep { get; init; }

    /// <summary>The number of rows in a window; null to learn from single rows.</summary>
    public int? WindowSamples { get; init; }

    /// <summary>True to learn what is usual, without labels.</summary>
    public bool PredictsInput { get; init; }

    /// <summary>True to learn from the texture of pictures, and not from their pixels.</summary>
    public bool IsTexture { get; init; }

    /// <summary>The bits that pictures of 16 bits use; null for all.</summary>
    public int? Bits { get; init; }

    /// <summary>True if a round may take far more than a minute. With a network from a file, that is always assumed.</summary>
    public bool HasLongRounds { get; init; }

    /// <summary>The means that a network was trained with; empty to take those of the files.</summary>
    public IReadOnlyList<string> Mean { get; init; } = [];

    /// <summary>The deviation for each value of <see cref="Mean"/>.</summary>
    public IReadOnlyList<string> Deviation { get; init; } = [];

    /// <summary>True if the model takes the values as they are read, unless <see cref="Mean"/> is given.</summary>
    public bool KeepsScale { get; init; }

    /// <summary>The number of features that a scaled last layer takes; null if it is unknown.</summary>
    public int? LastLayerInputs { get; init; }

    /// <summary>The settings of a Canoe job, which has a site for each file; null for a federated job.</summary>
    public SiteOutline? Sites { get; init; }

    /// <summary>The files that are scored whole, and not learned from; empty to score the last rows of each.</summary>
    public IReadOnlySet<string> HeldOutFiles { get; init; } = FrozenSet<string>.Empty;

    /// <summary>All columns of numbers to learn from; empty to let the reader find them.</summary>
    public IReadOnlyList<string> Features { get; init; } = [];

    private SpecPosition Position => new(Origin);

    private bool HasLastRounds => LearnsHeldOut && Model is { IsTrees: true, Trees: null };

    // Adam moves each weight by about the rate, so a step changes an output in proportion to the number of features.
    private string ScaledLearningRate =>
        Math.Clamp(2.0 / (LastLayerInputs ?? UsualFeatures), 0.001, 0.02).ToString("0.###", CultureInfo.InvariantCulture);

    /// <summary>The rounds without a gain that end a run. A round adds one small tree, but trains a network on all rows twice.</summary>
    public static int EarlyStopOf(ModelSpec model) => model.IsTrees ? 20 : 5;

    /// <summary>The job with one of <see cref="LastLayers"/>. No other layer learns.</summary>
    public JobOutline WithLastLayer(string kind) =>
        this with
        {
            Model = Model with { LastLayer = kind, TrainLast = kind == LastLayers.Scaled ? 1 : null },
        };

    /// <summary>The job's text as a new tree. <see cref="JobSettings"/> adds the settings, the held-out files and the features.</summary>
    public SpecMapping Tree()
    {
        var files = DeviceFiles.Of(Paths);
        var entry = Entry(files);
        var learningRate =
            Model.LastLayer == LastLayers.Scaled ? ScaledLearningRate
            : Model.NewLastLayer == true ? LastLayerLearningRate
            : IsDeep ? DeepLearningRate
            : Model.Kind is "softmax" or "linear" ? "0.5"
            : "0.1";
        return Map(
            ("job", Text(Title)),
            ("parameters", Map(("data", Verbatim(files.Folder)))),
            (
                "predict",
                PredictsNumbers ? Text("number")
                : PredictsInput ? Text("input")
                : null
            ),
            ("topology", Sites is null ? Star() : SitesWithDirectory()),
            ("datasets", List([entry])),
            ("model", ModelNode()),
            (
                "training",
                Sites is not null ? Map(("batchSize", Number(Sites.BatchRows)))
                : Model.IsTrees || Model.IsOnlyScored || Model.IsSolved ? null
                : TakesSingleSteps ? Map(("learningRate", Number(1)), ("steps", Number(1)), ("batchSize", Number(256)))
                : Map(
                    ("optimizer", IsDeep || Model.LastLayer is not null ? Text("adam") : null),
                    ("learningRate", Text(learningRate)),
                    ("epochs", Text("2"))
                )
            ),
            ("optimizer", TakesSingleSteps ? Map(("kind", Text("fedadam")), ("rate", Text("0.01")), ("tau", Text("0.0001"))) : null),
            Sites is null ? ("rounds", RoundsNode()) : ("canoe", CanoeNode(Sites))
        );
    }

    private SpecMapping? RoundsNode() =>
        Model.IsOnlyScored ? Map(("count", Number(0)))
        : Model.IsSolved || (Model.IsTrees && EarlyStop is null) ? null
        : Map(
            ("count", Model.IsTrees ? null : Number(TakesSingleSteps ? SteppedRounds : NetworkRounds)),
            (EarlyStopKey.Name, Number(TakesSingleSteps ? SteppedEarlyStop : EarlyStop)),
            ("withHeldOut", HasLastRounds ? Number(LastRounds) : null),
            ("deadline", HasLongRounds || Model.Kind == "onnx" ? Text("1h") : null)
        );

    private SpecMapping Star() =>
        Map(
            ("roles", List([Map(("name", Text("trainer")), ("isDataConsumer", Text("true"))), Map(("name", Text("aggregator")))])),
            ("channels", List([Map(("name", Text("param")), ("pair", List([Text("trainer"), Text("aggregator")])))]))
        );

    private SpecMapping SitesWithDirectory() =>
        Map(
            ("roles", List([Map(("name", Text("site")), ("isDataConsumer", Text("true"))), Map(("name", Text("directory")))])),
            (
                "channels",
                List([
                    Channel("metadata", "directory", Map(("site", List([Text("announce")])), ("directory", List([Text("collect")])))),
                    Channel("request", "directory", Map(("site", List([Text("ask")])), ("directory", List([Text("rank")])))),
                    Channel("packet", "site", Map(("site", List([Text("exchange")])))),
                ])
            )
        );

    private SpecMapping Channel(string name, string other, SpecMapping tags) =>
        Map(("name", Text(name)), ("pair", List([Text("site"), Text(other)])), ("funcTags", tags));

    private SpecMapping? CanoeNode(SiteOutline sites) =>
        Map(("classes", List(sites.Classes.Select(Text))), ("leastCount", Number(sites.LeastCount)), ("saveEvery", Number(sites.SaveEvery)))
            is { Entries.Count: > 0 } keys
            ? keys
            : null;

    private SpecMapping Entry(DeviceFiles files) =>
        Map(
            ("name", Text(Dataset)),
            ("devices", Devices(files)),
            ("path", Verbatim("${data}/" + SpecJson.Escaped(SourceReader.DevicePlace + files.Extension))),
            ("format", Text(Format)),
            (
                "features",
                IsTexture ? Text(SourceSpec.Texture)
                : HasOnlyLabel ? List([Text(Label)])
                : null
            ),
            ("categories", HasOnlyLabel ? null : List(Categories.Select(Text))),
            ("bits", Number(Bits)),
            ("merge", IsMerged ? Text("true") : null),
            ("label", Format is not null && Label.Length == 0 ? null : Text(Label)),
            ("ahead", Ahead is { } ahead ? Text(Durations.Text(ahead)) : null),
            ("calendar", List(Calendar.Select(Text))),
            ("learn", LearnsChange ? Text(ChangeReader.Change) : null),
            ("history", HasHistory ? Text(ChangeReader.Week) : null),
            ("classes", List(Classes.Select(Text))),
            ("require", RequiresLabel ? List([Text(Label)]) : null),
            ("ignore", HasOnlyLabel ? null : List(Ignore.Select(Text))),
            (
                "window",
                WindowSamples is null
                    ? null
                    : Map(
                        ("samples", Number(WindowSamples)),
                        ("features", HasRawWindows ? Text(WindowSpec.Raw) : List(WindowFeatures.Select(Text)))
                    )
            ),
            ("standardize", Standardize()),
            ("holdOut", Text("20%"))
        );

    private SpecNode? Standardize() =>
        Mean.Count > 0 ? Map(("mean", List(Mean.Select(Text))), ("deviation", List(Deviation.Select(Text))))
        : Model.IsTrees || Model.IsOnlyScored || KeepsScale ? null
        : Text("pooled");

    private SpecNode? Devices(DeviceFiles files) =>
        files.OwnNames() is { } names
            ? Map([.. names.Zip(files.Devices, (name, device) => (name, (SpecNode?)Text(device)))])
            : List(files.Devices.Select(Text));

    private SpecMapping ModelNode() =>
        Map(
            ("kind", Text(Model.Kind)),
            ("trees", Number(HasLastRounds ? TreeSettings.UsualTrees + LastRounds : Model.Trees)),
            ("depth", Number(Model.Depth)),
            ("hidden", List(Model.Hidden.Select(width => Number(width)))),
            ("activation", Model.Activation == "relu" ? null : Text(Model.Activation)),
            ("input", List((Model.Input ?? []).Select(length => Number(length)))),
            ("classes", Number(Model.Classes)),
            ("path", Text(Model.Path)),
            ("module", Text(Model.Module)),
            ("freeze", List(Model.Freeze.Select(Text))),
            ("newLastLayer", Model.NewLastLayer == true ? Text("true") : null),
            ("lastLayer", Text(Model.LastLayer)),
            ("trainLast", Number(Model.TrainLast)),
            ("trainingMode", Model.TrainingMode is { } isOn ? Verbatim(isOn ? "true" : "false") : null)
        );

    // Omits null values. List returns null for an empty list, so that is omitted too.
    private SpecMapping Map(params (string Key, SpecNode? Value)[] entries) =>
        new(Position, entries.Where(entry => entry.Value is not null).Select(entry => new SpecEntry(Verbatim(entry.Key), entry.Value!)));

    private SpecSequence? List(IEnumerable<SpecNode?> items) =>
        items.OfType<SpecNode>().ToList() is { Count: > 0 } list ? new(Position, list) : null;

    private SpecScalar? Number(int? number) => Text(number?.ToString(CultureInfo.InvariantCulture));

    private SpecScalar? Text(string? text) => text is null ? null : Verbatim(SpecJson.Escaped(text));

    private SpecScalar Verbatim(string text) => new(Position, text);
}
