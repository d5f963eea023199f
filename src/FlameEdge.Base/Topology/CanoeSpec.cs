using FlameEdge.Files;

namespace FlameEdge.Topology;

/// <summary>Settings for how the sites of a Canoe job learn, request help and give it.</summary>
/// <remarks>A null setting takes its value from <see cref="Preset"/>. docs/reference/job-file.md lists the keys.</remarks>
public sealed record CanoeSpec
{
    /// <summary>
    /// The set of default settings: <c>common</c>, <c>images</c>, <c>sensors</c>, <c>few-inputs</c> or <c>broad-drift</c>.
    /// </summary>
    public string Preset { get; init; } = "common";

    /// <summary>True if sites learn from telemetry as it arrives, until the job is stopped.</summary>
    public bool IsLive { get; init; }

    /// <summary>
    /// A name for the features, their order and their normalisation; null for the job's name. Only sites with the same name can help each
    /// other.
    /// </summary>
    public string? Inputs { get; init; }

    /// <summary>Names of the classes in the order of the labels; empty for 0, 1, 2 and so on.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>The number of batches that a site learns at once at the start, without requesting help.</summary>
    /// <remarks>The default is 50. If it is not set, a recording of at most 50 batches has a warm-up of a third of them.</remarks>
    public int WarmUp
    {
        get => GivenWarmUp ?? 50;
        init => GivenWarmUp = value;
    }

    /// <summary>The warm-up that the job sets; null for the default.</summary>
    internal int? GivenWarmUp { get; init; }

    /// <summary>The number of batches after the warm-up; null for one pass over the dataset. A shorter dataset is repeated.</summary>
    /// <remarks>By default, folders and datasets that end within <see cref="WarmUp"/> batches get one more pass after that many.</remarks>
    public int? Batches { get; init; }

    /// <summary>Batches per second; 0 for as fast as they can be learned.</summary>
    public double BatchesPerSecond { get; init; }

    /// <summary>The number of batches between two scorings of the evaluation rows, for the site's own record; 0 for never.</summary>
    public int ScoreEvery { get; init; }

    /// <summary>The number of batches between two saves of the site's state. The state is also saved after every decision.</summary>
    public int SaveEvery { get; init; } = 100;

    /// <summary>
    /// The absolute path of a stored stream (<c>WORKLOAD-sN.json.gz</c>) that replaces the datasets. A worker's index is its site's number.
    /// </summary>
    public string? Stream { get; init; }

    /// <summary>The absolute path of the folder with the data files that the stream refers to.</summary>
    public string? StreamData { get; init; }

    /// <summary>Controls access to the stream and to the files that it names.</summary>
    internal DataFolder Folder { get; init; } = DataFolder.Everywhere;

    /// <summary>Keeps sites in separate processes in step with the batches of the target site; null to run freely.</summary>
    public LockstepSpec? Lockstep { get; init; }

    /// <summary>
    /// The percentage of packets that are bad, among those from the correct helper of a stored stream. It is <c>20</c>, <c>50</c> or
    /// <c>100</c>, as in the stream's table. Null for honest helpers.
    /// </summary>
    public string? Offers { get; init; }

    /// <summary>
    /// The value that sites predict instead of a class. The labels are then bands of this value. Null if the labels are classes.
    /// </summary>
    public ValueSpec? Value { get; init; }

    /// <summary>The worker names of the sites that are never asked for help.</summary>
    public IReadOnlyList<string> Denied { get; init; } = [];

    /// <summary>Hashes of models that are not trusted. Parts extracted from these models are not trusted either.</summary>
    public IReadOnlyList<ulong> Revoked { get; init; } = [];

    /// <summary>
    /// Numeric settings that differ from the preset, by their key in the job file (<see cref="JobKeys.Canoe"/>). False is 0 and
    /// true is 1.
    /// </summary>
    public IReadOnlyDictionary<string, double> Numbers { get; init; } = new Dictionary<string, double>(StringComparer.Ordinal);

    /// <summary>Units that a helper keeps per hidden layer; null for the preset's.</summary>
    public IReadOnlyList<int>? Units { get; init; }

    /// <summary>
    /// The measure by which a helper chooses the important units: <c>taylor</c>, <c>fisher</c>, <c>activation</c> or <c>magnitude</c>.
    /// </summary>
    public string Significance { get; init; } = "taylor";

    /// <summary>
    /// The maximum age of a site's record. It must exceed the ten minutes after which a site repeats an unchanged record.
    /// </summary>
    public TimeSpan OldestRecord { get; init; } = TimeSpan.FromMinutes(15);
}

/// <summary>Keeps the sites of a stored stream at the same batch.</summary>
/// <param name="Delay">Batches between a request and its packet, at least 1. A packet that arrives sooner is held back.</param>
/// <param name="Wait">The longest wait for an answer that is due.</param>
public sealed record LockstepSpec(int Delay, TimeSpan Wait);

/// <summary>A number that sites predict. They learn (value − center) / deviation.</summary>
/// <param name="Name">The name of the value, including its unit. All sites must use the same name.</param>
/// <param name="Center">The amount that is subtracted from the value.</param>
/// <param name="Deviation">The divisor of the difference, above 0.</param>
public sealed record ValueSpec(string Name, double Center, double Deviation);
