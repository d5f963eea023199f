namespace FlameEdge.Control.Fleet;

/// <summary>
/// The description of an agent: its version, hardware, limits and data. The agent publishes it at each start and at each change.
/// </summary>
public sealed record AgentBirth
{
    /// <summary>Name of the agent.</summary>
    public required string Agent { get; init; }

    /// <summary>Number of this run of the agent. It grows by one with each start.</summary>
    public required long Incarnation { get; init; }

    /// <summary>Random name of this run.</summary>
    public string? Session { get; init; }

    /// <summary>The <c>session</c> that this run has in its <c>alive</c> message.</summary>
    public string? AliveSession { get; init; }

    /// <summary>Program and version, such as <c>flame-edge-agent 0.1.0 (linux-x64, native)</c>.</summary>
    public required string Version { get; init; }

    /// <summary>Programs with different protocol numbers do not train together. A missing number counts as 0.</summary>
    public int Protocol { get; init; }

    /// <summary>The first eight digits of FlameEdge's commit. Missing in a build without Git.</summary>
    public string? Commit { get; init; }

    /// <summary>Name of its firmware profile.</summary>
    public string? Profile { get; init; }

    /// <summary>True if the agent connects with the settings for a cluster. Missing otherwise.</summary>
    public bool? IsCluster { get; init; }

    /// <summary>The hardware, as the agent measured it.</summary>
    public required HardwareFacts Hardware { get; init; }

    /// <summary>The resources that the agent may use: the strictest limits of hardware, profile, configuration and policy.</summary>
    public required AgentLimits Limits { get; init; }

    /// <summary>Versions of its engines, <c>onnx</c> and <c>torch</c>.</summary>
    public IReadOnlyDictionary<string, string> Runtimes
    {
        get;
        init => field = value ?? new Dictionary<string, string>(StringComparer.Ordinal);
    } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Programs that its workers can run.</summary>
    public IReadOnlyList<string> Programs
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>Selectors, rules, optimizers and formats that its program adds, such as <c>robust/my-rule</c>.</summary>
    public IReadOnlyList<string>? Kinds { get; init; }

    /// <summary>Abilities that depend on the agent's program: <c>job-slices</c>.</summary>
    public IReadOnlyList<string> Supports
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>Datasets on the agent, as many as fit in the message.</summary>
    public IReadOnlyList<DatasetOnBoard> Datasets
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>Number of datasets on the agent.</summary>
    public int DatasetCount { get; init; }

    /// <summary>Telemetry datasets that have classes but no labelled row yet. Only live jobs can use them.</summary>
    public IReadOnlyList<string>? Unlabelled { get; init; }

    /// <summary>Tags from the key <c>labels</c> of the agent's configuration.</summary>
    public IReadOnlyDictionary<string, string> Labels
    {
        get;
        init => field = value ?? new Dictionary<string, string>(StringComparer.Ordinal);
    } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>Figures of the telemetry that the agent has collected, by dataset.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures>? Telemetry { get; init; }

    /// <summary>Replaces <c>telemetry</c> if that does not fit in the message. Missing otherwise.</summary>
    public TelemetrySummary? TelemetrySummary { get; init; }

    /// <summary>Names of the job models that the agent uses on live data, such as <c>machines</c>.</summary>
    public IReadOnlyList<string>? Uses { get; init; }

    /// <summary>What the agent has lost with a damaged database, and what to do. Missing if it has lost nothing.</summary>
    public string? LostState { get; init; }

    /// <summary>Why the agent cannot write its state, such as a full disk. Missing while it can.</summary>
    public string? StateFault { get; init; }

    /// <summary>The status of each of its webhooks, and of its heartbeat. Missing without any.</summary>
    public IReadOnlyList<WebhookReport>? Notify { get; init; }

    /// <summary>
    /// The agent's last ten log lines about sensors and monitors, as many as fit. Missing on a metered line, or without <c>history</c>.
    /// </summary>
    public IReadOnlyList<AgentLogLine>? Log { get; init; }

    /// <summary>The datasets that a job can use.</summary>
    internal IEnumerable<DatasetOnBoard> DatasetsFor(bool isLive) =>
        isLive && Unlabelled is { } names
            ? Datasets.Concat(names.OfType<string>().Select(static name => new DatasetOnBoard(name, 0)))
            : Datasets;
}

/// <summary>The hardware of a gateway, as its agent measured it.</summary>
public sealed record HardwareFacts
{
    /// <summary>Kind of processor: <c>x64</c> or <c>arm64</c>.</summary>
    public required string Architecture { get; init; }

    /// <summary>Processor cores that the agent may use.</summary>
    public required int Cores { get; init; }

    /// <summary>Memory in bytes, or the limit of the service or container if that is lower.</summary>
    public required long MemoryBytes { get; init; }

    /// <summary>Free disk space in the state folder, in bytes.</summary>
    public required long FreeStorageBytes { get; init; }

    /// <summary>Name of the board or machine.</summary>
    public string? Model { get; init; }

    /// <summary>Operating system.</summary>
    public string? System { get; init; }
}

/// <summary>A dataset on an agent.</summary>
/// <param name="Name">Name of the dataset on the agent.</param>
/// <param name="Rows">Number of its rows.</param>
/// <param name="Labels">Tags such as <c>region: north</c>.</param>
public sealed record DatasetOnBoard(string Name, long? Rows = null, IReadOnlyDictionary<string, string>? Labels = null);
