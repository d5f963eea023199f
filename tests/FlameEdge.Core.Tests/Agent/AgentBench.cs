using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Gates;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models.Description;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Agent;

/// <summary>
/// An agent in memory, and a controller's hand to write its tasks and serve its documents. Its programs only wait, and count who runs.
/// </summary>
internal sealed class AgentBench : IAsyncDisposable
{
    public const string Generation = "0123456789ab";
    public static readonly AgentId Edge = new("edge");
    private static readonly AgentId s_controller = new("controller");
    private readonly Dictionary<string, byte[]> _contents = new(StringComparer.Ordinal);
    private readonly List<IAsyncDisposable> _served = [];
    private CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;
    private Severable? _severed;

    public VirtualClock Time { get; } = new();

    public MemoryBulletin Board { get; } = new(isRecording: true);

    public MemoryHub Hub { get; } = new();

    public MemoryStateStore State { get; set; } = new();

    public MemoryFolders Folders { get; } = new();

    public Contact Link => field ??= new(Time);

    public Runs Runs { get; } = new();

    public List<IWorkGate> Gates { get; } = [];

    public SenderRules Senders { get; set; } = SenderRules.Open;

    public TemporaryFolder Data { get; } = new();

    public AgentFacts Facts { get; set; } = FactsOf();

    /// <summary>Reads datasets as the agent does; null for rows that are made up.</summary>
    public IDescribedDatasets? Datasets { get; set; }

    /// <summary>Models of jobs that the device uses on live data; null for none.</summary>
    public JobModels? Models { get; set; }

    /// <summary>Programs in place of those that only wait.</summary>
    public RoleCatalog? Roles { get; set; }

    public bool IsStopWanted { get; set; } = true;

    public TestLog Log { get; } = new();

    public FleetAgent? Agent { get; private set; }

    public static AgentFacts FactsOf(int datasets = 0) =>
        new()
        {
            Birth = new AgentBirth
            {
                Agent = Edge.Value,
                Incarnation = 0,
                Version = "test",
                Hardware = new HardwareFacts
                {
                    Architecture = "x64",
                    Cores = 4,
                    MemoryBytes = 1L << 30,
                    FreeStorageBytes = 1L << 30,
                },
                Limits = new AgentLimits(),
                Programs = ["aggregator", "trainer"],
                Datasets =
                [
                    .. Enumerable
                        .Range(0, datasets)
                        .Select(index => new DatasetOnBoard(
                            $"dataset-{index}",
                            1000,
                            new Dictionary<string, string> { ["region"] = "north" }
                        )),
                ],
            },
        };

    /// <summary>Starts the agent and waits until it has said so.</summary>
    public async Task StartAsync()
    {
        _stopping = new CancellationTokenSource();
        Agent = new FleetAgent(
            new FleetAgentSetup
            {
                Facts = Facts,
                Bulletin = _severed = new Severable(Board),
                Contact = Link,
                OpenBackends = () => [new MemoryChannelBackend(Hub)],
                State = State,
                Folders = Folders,
                Roles = Roles ?? new RoleCatalog().Add("trainer", Runs.Create).Add("aggregator", Runs.Create),
                Engines = [new SoftmaxEngine()],
                LoadAsync = (spec, _) => Task.FromResult(TestJobs.Rows(spec.Id)),
                Datasets = Datasets,
                DataFolder = Data.Path,
                Loggers = Log,
                Gates = () => Gates,
                Senders = () => Senders,
                Models = Models,
                Time = Time,
                IsStopWanted = () => IsStopWanted,
            }
        );
        _running = Agent.RunAsync(_stopping.Token);
        await UntilAsync(() => Said() is { State: not AgentCondition.Init }, "the agent has not come up");
    }

    /// <summary>Stops it with a good-bye.</summary>
    public async Task StopAsync()
    {
        await _stopping.CancelAsync();
        await UntilAsync(() => _running.IsCompleted, "the agent does not stop");
        Agent?.Dispose();
    }

    /// <summary>Ends it without a word, as a power cut would.</summary>
    public Task KillAsync()
    {
        _severed!.IsCut = true; // It was started.
        return StopAsync();
    }

    /// <summary>
    /// Serves a document of a job of two workers on this agent, trainer_0 with the dataset d and aggregator_0, and gives its hash.
    /// </summary>
    public async Task<string> ServeAsync(
        string job = "study",
        string dataset = """{ "name": "d", "path": "rows.csv", "label": "y" }""",
        string model = """{ "kind": "softmax", "input": [2], "classes": 2 }"""
    )
    {
        var text = $$"""
            { "job": "{{job}}", "backend": "memory",
              "topology": { "roles": [{ "name": "trainer", "isDataConsumer": true, "datasets": ["d"] }, { "name": "aggregator" }],
                            "channels": [{ "name": "param", "pair": ["trainer", "aggregator"] }] },
              "datasets": [{{dataset}}], "model": {{model}} }
            """;
        var groups = new Dictionary<string, string> { ["param"] = "default" };
        var document = new JobDocument
        {
            Job = job,
            Generation = Generation,
            Revision = 1,
            Text = JsonElement.Parse(text),
            Workers = [new("trainer_0", Edge.Value, "d", groups, 1), new("aggregator_0", Edge.Value, null, groups, 1)],
        };
        var bytes = FleetJson.Write(document, FleetJson.Default.JobDocument);
        var hash = ContentExchange.HashOf(bytes);
        _contents[hash] = bytes;
        var channel = await new MemoryChannelBackend(Hub).OpenAsync(
            ContentEndpoint.OfController(new(job), s_controller, [Edge], 1),
            CancellationToken.None
        );
        var exchange = new ContentExchange(channel, TimeProvider.System, (wanted, _) =>
            new(_contents.TryGetValue(wanted, out var found) ? (ReadOnlyMemory<byte>?)found : null)
        );
        await exchange.JoinAsync(CancellationToken.None);
        _served.Add(exchange);
        return hash;
    }

    /// <summary>The protocol number of the next tasks.</summary>
    public int TaskProtocol { get; set; } = Protocol.Number;

    /// <summary>Offers the device models of jobs, by their SHA-256.</summary>
    public Task OfferAsync(IReadOnlyDictionary<string, string> models) =>
        Board.PostAsync(
            BulletinTopic.OfFleet(Edge, BulletinKind.Task),
            FleetJson.Write(
                new AgentTask
                {
                    Epoch = 1,
                    Revision = 1,
                    Controller = s_controller.Value,
                    Protocol = TaskProtocol,
                    Models = models,
                },
                FleetJson.Default.AgentTask
            ),
            CancellationToken.None
        );

    public static TaskJob Job(
        string document,
        int attempt = 1,
        DesiredWork desired = DesiredWork.Run,
        string job = "study",
        params string[] workers
    ) =>
        new()
        {
            Job = job,
            Generation = Generation,
            Document = document,
            Desired = desired,
            LeaseSeconds = 15,
            Workers = (workers.Length == 0 ? ["trainer_0", "aggregator_0"] : workers).ToDictionary(worker => worker, _ => attempt),
            Leased = workers.Length == 0 || workers.Contains("aggregator_0") ? ["aggregator_0"] : [],
        };

    public Task TaskAsync(long revision, params TaskJob[] jobs) => TaskAsync(1, revision, jobs);

    public Task TaskAsync(long epoch, long revision, params TaskJob[] jobs) => TaskAsync(s_controller.Value, epoch, revision, jobs);

    public Task TaskAsync(string controller, long epoch, long revision, params TaskJob[] jobs) =>
        Board.PostAsync(
            BulletinTopic.OfFleet(Edge, BulletinKind.Task),
            FleetJson.Write(
                new AgentTask
                {
                    Epoch = epoch,
                    Revision = revision,
                    Controller = controller,
                    Protocol = TaskProtocol,
                    Jobs = jobs,
                },
                FleetJson.Default.AgentTask
            ),
            CancellationToken.None
        );

    /// <summary>The last state posted.</summary>
    public AgentState? Said() =>
        Board.Posted.LastOrDefault(notice => notice.Topic == BulletinTopic.OfFleet(Edge, BulletinKind.State)) is { } last
            ? FleetJson.Read(last.Json.Span, FleetJson.Default.AgentState)
            : null;

    public WorkReport? Report(string worker) => Said()?.Work.FirstOrDefault(report => report.Worker == worker);

    public bool Is(string worker, WorkPhase phase) => Report(worker)?.Phase == phase;

    /// <summary>Lets time pass until something holds.</summary>
    public Task UntilAsync(Func<bool> holds, string otherwise) =>
        Time.PassUntilAsync(holds, () =>
            $"{otherwise}: {(Said() is { } state ? JsonSerializer.Serialize(state, FleetJson.Default.AgentState) : "no state")}"
        );

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        foreach (var exchange in _served)
        {
            await exchange.DisposeAsync();
        }

        Data.Dispose();
        Folders.Dispose();
    }

    /// <summary>A board on which a dead agent says nothing any more.</summary>
    private sealed class Severable(IBulletin board) : IBulletin
    {
        public bool IsCut { get; set; }

        public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken) =>
            IsCut ? Task.CompletedTask : board.PostAsync(topic, json, cancellationToken);

        public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken) =>
            IsCut ? Task.CompletedTask : board.ClearAsync(topic, cancellationToken);

        public IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, CancellationToken cancellationToken) =>
            board.WatchAsync(topic, cancellationToken);

        public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
            board.ReadAsync(topic, bound, cancellationToken);
    }

    /// <summary>A broker that answers, or not.</summary>
    public sealed class Contact(TimeProvider time) : IContact
    {
        private long? _silentSince;

        public bool IsConnected => _silentSince is null;

        public TimeSpan Silence => _silentSince is { } since ? time.GetElapsedTime(since) : TimeSpan.Zero;

        public ConnectionLoss? LastLoss { get; set; }

        public string? Alert { get; set; }

        public string? Obstacle { get; set; }

        public void Break() => _silentSince = time.GetTimestamp();

        public void Mend() => _silentSince = null;
    }

    /// <summary>State stores that outlive the agent, as a disk does.</summary>
    public sealed class MemoryFolders : IJobFolders, IDisposable
    {
        private readonly ConcurrentDictionary<JobKey, MemoryStateStore> _stores = [];
        private readonly TemporaryFolder _files = new();

        public List<JobKey> Deleted { get; } = [];

        public IReadOnlyList<JobKey> List() => [.. _stores.Keys];

        public IStateStore Open(JobKey job) => _stores.TryGetValue(job, out var store) ? store : _stores[job] = new();

        public string FileOf(JobKey job, string name) => _files[name];

        public void Delete(JobKey job)
        {
            Deleted.Add(job);
            _stores.TryRemove(job, out _);
        }

        public void Dispose() => _files.Dispose();
    }
}
