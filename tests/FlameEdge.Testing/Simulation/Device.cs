using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Federated;
using FlameEdge.Hosting;
using FlameEdge.Hosting.Agents;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Tests.Hosting.Agents;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>A device with its disk: its agent can be switched off at any moment, and on again.</summary>
internal sealed class Device(string name, SimulatedFleet month, Device? disk = null) : IDisposable
{
    private readonly MemoryStateStore _state = disk?._state ?? new();
    private readonly AgentBench.MemoryFolders _folders = disk?._folders ?? new();
    private readonly TemporaryFolder _data = disk?._data ?? new();
    private readonly AgentId _id = new(name);
    private CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;
    private AgentBench.Contact? _contact;
    private Line? _line;
    private FleetAgent? _agent;
    private int _sessions;

    public string Name => name;

    public bool IsOn => _agent is not null;

    /// <summary>True where it is on, and the broker there.</summary>
    public bool IsConnected => _line is { IsCut: false } && IsOn;

    /// <summary>True where it learns.</summary>
    public bool IsWorking => _agent?.State.Work.Any(work => work.Phase == WorkPhase.Running) == true;

    /// <summary>Notices of figures that it has sent since it was switched on.</summary>
    public int Beats => _line?.Beats ?? 0;

    public void SwitchOn()
    {
        _stopping = new();
        _contact = new(month.Clock);
        _line = new(month.Board);
        month.Board.Alive(_id, new AliveNote($"session-{++_sessions}", 1, AliveNote.Online));
        _agent = new FleetAgent(
            new FleetAgentSetup
            {
                Facts = Facts(),
                Bulletin = _line,
                Contact = _contact,
                OpenBackends = () => [new SharedMemory(month.Hub)],
                State = _state,
                Folders = _folders,
                Roles = StandardRoles.Catalog().Add("hourly-trainer", context => new HourlyTrainer(context)),
                Engines = [new SoftmaxEngine()],
                LoadAsync = (_, _) => Task.FromResult(TestJobs.Rows(new DatasetId(name))),
                DataFolder = _data.Path,
                ResultsOf = (_, _) => month.Observer,
                Time = month.Clock,
            }
        );
        _running = _agent.RunAsync(_stopping.Token);
    }

    /// <summary>Its power is cut.</summary>
    public async Task SwitchOffAsync()
    {
        _line!.IsCut = true; // It was on.
        await _stopping.CancelAsync();
        await _running;
        _agent!.Dispose();
        _agent = null;
        month.Board.Alive(_id, new AliveNote($"session-{_sessions}", 1, AliveNote.Lost));
    }

    /// <summary>The broker is gone, or back.</summary>
    public void Cut(bool isCut)
    {
        _line!.IsCut = isCut; // It is on.
        (isCut ? (Action)_contact!.Break : _contact!.Mend)();
    }

    public void Dispose()
    {
        _data.Dispose();
        _folders.Dispose();
    }

    private AgentFacts Facts() =>
        new()
        {
            Birth = new AgentBirth
            {
                Agent = name,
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
                Programs = ["aggregator", "hourly-trainer"],
                Datasets = [new DatasetOnBoard("room")],
            },
            Collected = new HashSet<DatasetId> { new("room") },
        };

    /// <summary>A round takes it an hour.</summary>
    private sealed class HourlyTrainer(RoleContext context) : SynchronousTrainer(context)
    {
        public override Step Compose() =>
            ((Chain)base.Compose()).InsertAfter(
                "train",
                new Tasklet("rest", token => Task.Delay(TimeSpan.FromHours(1), Context.Time, token))
            );
    }

    /// <summary>The agent's way to the broker.</summary>
    private sealed class Line(MemoryBulletin board) : IBulletin
    {
        public bool IsCut { get; set; }

        public int Beats { get; private set; }

        public Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken)
        {
            Beats += topic.Kind == BulletinKind.Metrics ? 1 : 0;
            return IsCut ? Task.CompletedTask : board.PostAsync(topic, json, cancellationToken);
        }

        public Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken) =>
            IsCut ? Task.CompletedTask : board.ClearAsync(topic, cancellationToken);

        public IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, CancellationToken cancellationToken) =>
            board.WatchAsync(topic, cancellationToken);

        public Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
            board.ReadAsync(topic, bound, cancellationToken);
    }
}
