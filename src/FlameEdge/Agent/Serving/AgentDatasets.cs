using System.Numerics;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Sites;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Feeding;
using FlameEdge.Hosting.Monitoring;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Notifying;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Telemetry;
using FlameEdge.Mqtt.Sensors;
using FlameEdge.Mqtt.Sessions;
using FlameEdge.Onnx.Predicting;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Serving;

/// <summary>The datasets of an agent: local files, and telemetry that the agent collects while it runs.</summary>
internal sealed class AgentDatasets : IAsyncDisposable
{
    // How long a worker waits for the first rows of new sensors. Meanwhile, its job continues with the workers that have rows.
    private static readonly TimeSpan s_firstRowsTimeout = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_countInterval = TimeSpan.FromSeconds(2);
    private const int MaxNames = 20;
    private const string NoBroker = "no connection to the sensors' broker";
    private readonly DatasetLoader _loader = new();
    private readonly TelemetryCollector _collector;
    private readonly LiveMonitors _monitors;
    private readonly TelemetryReporter _reporter;
    private readonly TimeProvider _time;
    private readonly Notifier? _notifier;
    private readonly Func<string?> _sensorFault;
    private readonly SiteBoard? _site;
    private readonly SensorFeed _feed;
    private volatile string? _outage;
    private volatile string? _alert;
    private volatile AgentLimits? _limits;

    /// <param name="lines">Receive the sensors' messages and publish the monitors' messages.</param>
    /// <param name="state">The store for rows.</param>
    /// <param name="dataFolder">The folder with the model files.</param>
    /// <param name="log">Logs each distinct line about rejected or lost data once.</param>
    /// <param name="lastActive">When the agent's previous run last wrote its state; null for never.</param>
    /// <param name="sendsHistory">False if the owner's policy turns the command <c>history</c> off.</param>
    /// <param name="notifier">Reports alarms to webhooks.</param>
    /// <param name="found">Returns the last messages of a search for sensors; null without one.</param>
    /// <param name="journal">The agent's journal; null to open one.</param>
    /// <param name="clock">The clock of the monitors; null for <paramref name="time"/>.</param>
    /// <param name="engines">The program's engines, for models that need a module.</param>
    public AgentDatasets(
        DatasetLines lines,
        IStateStore state,
        string dataFolder,
        TimeProvider time,
        Action<string> log,
        DateTimeOffset? lastActive = null,
        bool sendsHistory = true,
        Notifier? notifier = null,
        Func<IReadOnlyList<TopicMessage>>? found = null,
        AgentJournal? journal = null,
        TimeProvider? clock = null,
        IReadOnlyList<IEngine>? engines = null
    )
    {
        _time = time;
        _notifier = notifier;
        _sensorFault = lines.SensorFault;
        _site = lines.Site;
        _feed = lines.Feed;
        Models = new(state);
        _reporter = new(time);
        _collector = new TelemetryCollector(lines.Feed, state, time, log)
        {
            Found = found,
            HasMonitors = true,
            Present = clock,
        };
        _monitors = new LiveMonitors(
            _collector,
            new()
            {
                Agent = lines.Agent,
                Board = lines.Board,
                State = state,
                DataFolder = dataFolder,
                Models = Models,
                Open = LeanOpening.Of(LiveClassifier.OpenerWith(engines ?? [], () => _limits?.MemoryBytes)),
                IsListening = () => lines.Feed.IsConnected,
                BrokerQuiet = () => lines.Feed.Quiet,
                Ping = lines.Feed.Ping,
                Connection = lines.Connection,
                Published = () => lines.Site?.Complete(),
                Refuse = new RefusalEvents(lines.PostEvent, time).ReportAsync,
                FindRetained = async (prefixes, token) => await RetainedLive.FindAsync(await lines.Fleet.WaitAsync(token), prefixes, token),
                LastActive = lastActive,
                SendsHistory = sendsHistory,
                IsCluster = lines.IsCluster,
                Notifier = notifier,
                Journal = journal,
                Tell = new OnceEach(log).Report,
                Time = clock ?? time,
            }
        );
        _feed.Gap = gap => _monitors.NoteGap(gap.Length, gap.IsKept);
        Program = new(_collector, _monitors, log);
        Datasets = new TelemetryDatasets(_collector, s_firstRowsTimeout, new FileDatasets(_loader));
    }

    /// <summary>Describes and loads the datasets by a data description that all workers of a job share.</summary>
    public IDescribedDatasets Datasets { get; }

    public LiveMonitors Monitors => _monitors;

    /// <summary>Takes the readings of the hosting program.</summary>
    public ProgramIntake Program { get; }

    /// <summary>Models of jobs that monitors use.</summary>
    public JobModels Models { get; }

    /// <summary>The telemetry figures, as the agent's birth message reports them.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures> Figures => _reporter.Announced;

    /// <summary>The rows of each dataset in <see cref="Figures"/> that jobs can learn from.</summary>
    public IReadOnlyDictionary<DatasetId, int> Collected =>
        Figures
            .Where(static dataset => dataset.Value.Windows is null)
            .ToDictionary(dataset => new DatasetId(dataset.Key), dataset => dataset.Value.Rows.Values.Sum());

    /// <summary>The figures for the agent's metrics; null if none are due.</summary>
    public IReadOnlyDictionary<string, TelemetryFigures>? TakeDue() => _reporter.TakeDue();

    /// <summary>Why the sensors' broker is missing or takes no alarms, or which dataset drops devices. Null if all is well.</summary>
    public string? Alert => _outage is { } why ? $"{NoBroker}: {why}" : _alert;

    /// <summary>The figures of the monitors; null if there are no monitors.</summary>
    public LiveFigures? Live => _monitors.Figures;

    /// <inheritdoc cref="LiveMonitors.Stalled"/>
    public TimeSpan Stalled => _monitors.Stalled;

    /// <summary>Applies new settings to the telemetry collector and the monitors.</summary>
    /// <exception cref="Diagnostics.StateException">The state cannot be read or written.</exception>
    public async Task ApplyAsync(AgentSettings settings, AgentLimits limits, CancellationToken cancellationToken)
    {
        _limits = limits;
        TelemetrySettings[] sources =
        [
            .. settings
                .Telemetry.Sources.Where(static one => !new TopicScope(one).IsEmpty)
                .Select(one => one.WithMaxDevices(one.MaxDevices ?? DeviceLimit.Within(limits.MemoryBytes, one))),
        ];
        try
        {
            using var paused = await Program.PauseAsync(cancellationToken);
            await _collector.ApplyAsync(sources, cancellationToken);
            await _monitors.ApplyAsync(settings.Watched.Monitors, sources, limits.IsMetered is true, cancellationToken);
        }
        finally
        {
            // A dataset that does not read would hold up the acknowledgements of all others.
            await _collector.StartFoundAsync(CancellationToken.None);
        }

        _notifier?.KeepOnly([
            .. settings
                .Watched.Monitors.Select(static monitor => monitor.Dataset)
                .Intersect(sources.Select(static one => one.Name), StringComparer.Ordinal),
        ]);
        _reporter.Announce(await CountAsync(cancellationToken));
    }

    /// <summary>
    /// Runs the monitors and counts rows until cancelled. Calls <paramref name="changed"/> when the birth message must be published again.
    /// </summary>
    public Task RunAsync(Action changed, CancellationToken cancellationToken) =>
        TaskGroup.RunAsync(cancellationToken, _monitors.RunAsync, token => CountAsync(changed, token));

    private async Task CountAsync(Action changed, CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(s_countInterval, _time, cancellationToken);
            var before = _alert;
            var outage = _outage;
            var figures = await CountAsync(cancellationToken);
            if (_outage != outage)
            {
                _reporter.Announce(figures);
            }

            if (_reporter.Update(figures) || _alert != before || _outage != outage)
            {
                changed();
            }
        }
    }

    /// <summary>A dataset's rows, from a file or as collected so far.</summary>
    public Task<Dataset> LoadAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        dataset.Source is null
            ? _collector.LoadAsync(dataset, s_firstRowsTimeout, cancellationToken)
            : _loader.ReadAsync(dataset, ready => ready.Load(dataset), cancellationToken);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await Program.CloseAsync();
        await _feed.StopAsync();
        await _monitors.DisposeAsync();
        await _collector.DisposeAsync();
    }

    private async Task<IReadOnlyDictionary<string, TelemetryFigures>> CountAsync(CancellationToken cancellationToken)
    {
        var blind = _monitors.Figures?.Blind;
        var statuses = await _collector.StatusAsync(cancellationToken);
        _outage = _sensorFault();
        _alert = statuses
            .Where(static one => one.Overflow is not null)
            .Select(static one => $"telemetry '{one.Name}': {one.Overflow}")
            .FirstOrDefault(_site?.Fault);
        return statuses.ToDictionary(
            status => status.Name,
            status =>
                FiguresOf(status) with
                {
                    Blind = blind?.GetValueOrDefault(status.Name),
                    Fault = _outage is null ? status.Fault : NoBroker,
                },
            StringComparer.Ordinal
        );
    }

    private static TelemetryFigures FiguresOf(TelemetryStatus status) =>
        new()
        {
            Messages = status.Messages,
            Windows = status.IsLearnable ? null : status.Windows,
            Rows = Largest(status.RowsByClass),
            Dropped = Largest(status.DroppedByField),
            DroppedPercent = status.DroppedPercent,
            Waiting = status.Waiting,
            SetAside = status.SetAside > 0 ? status.SetAside : null,
            Raw = status.IsRaw ? true : null,
            Format = status.Format,
        };

    // Limits the number of names, because a thousand classes would fill the message.
    private static IReadOnlyDictionary<string, T> Largest<T>(IReadOnlyDictionary<string, T> counts)
        where T : INumber<T>
    {
        if (counts.Count <= MaxNames)
        {
            return counts;
        }

        var ordered = counts.OrderByDescending(count => count.Value).ToList();
        var largest = ordered.Take(MaxNames - 1).ToDictionary(StringComparer.Ordinal);
        largest["others"] =
            largest.GetValueOrDefault("others", T.Zero) + ordered.Skip(MaxNames - 1).Aggregate(T.Zero, (sum, count) => sum + count.Value);
        return largest;
    }
}
