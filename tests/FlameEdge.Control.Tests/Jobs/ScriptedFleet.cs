using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>
/// A controller's core with agents that are only their notices: what it posts is kept, what it stores survives <see cref="Restart"/>.
/// </summary>
internal sealed class ScriptedFleet
{
    public static ScriptedFleet TwoAgents() => new ScriptedFleet().Up(Birth("a", "d-0")).Up(Birth("b", "d-1"));

    /// <summary>Two agents that run the job <c>demo</c>.</summary>
    public static ScriptedFleet Running()
    {
        var fleet = TwoAgents();
        fleet.Wish("demo", Job());
        fleet.Review();
        fleet.Report("a", WorkPhase.Running, round: 1);
        fleet.Report("b", WorkPhase.Running, round: 1);
        return fleet.Review();
    }

    public static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly MemoryStateStore _state = new();
    private readonly Dictionary<string, AliveNote> _alive = new(StringComparer.Ordinal);
    private readonly Dictionary<string, AgentBirth> _births = new(StringComparer.Ordinal);
    private int _sessions;

    public ScriptedFleet(ControllerOptions? options = null)
    {
        Options = options ?? new() { Session = "s0" };
        Core = new(Options);
        Store(Core.Claim());
    }

    public ControllerOptions Options { get; private set; }

    public ControllerCore Core { get; private set; }

    public TimeSpan Clock { get; private set; } = TimeSpan.FromSeconds(100);

    public Dictionary<BulletinTopic, byte[]> Board { get; } = [];

    public List<JobEvent> Events { get; } = [];

    /// <summary>Agents whose metrics do not arrive.</summary>
    public HashSet<string> Silent { get; } = [];

    /// <summary>Every task ever posted, in order.</summary>
    public List<(string Agent, AgentTask Task)> Tasks { get; } = [];

    public Effects Last { get; private set; } = new();

    /// <summary>Every document that agents could fetch.</summary>
    public Dictionary<string, JobDocument> Documents { get; } = new(StringComparer.Ordinal);

    /// <summary>All stored content by its hash: documents, and the pages of large jobs.</summary>
    public Dictionary<string, byte[]> Content { get; } = new(StringComparer.Ordinal);

    private Moment Now => new(Clock, Start + Clock);

    public static AgentBirth Birth(string agent, params string[] datasets) =>
        new()
        {
            Agent = agent,
            Incarnation = 1,
            Version = "test",
            Protocol = Protocol.Number,
            Hardware = new()
            {
                Architecture = "x64",
                Cores = 4,
                MemoryBytes = 1_000_000_000,
                FreeStorageBytes = 10_000_000_000,
            },
            Limits = new(),
            Runtimes = new Dictionary<string, string>(StringComparer.Ordinal) { ["onnx"] = "1" },
            Programs = ["trainer", "aggregator", "middle-aggregator"],
            Datasets = [.. datasets.Select(name => new DatasetOnBoard(name))],
            DatasetCount = datasets.Length,
        };

    public static string Job(
        string name = "demo",
        string datasets = """[{"name":"d-0"},{"name":"d-1"}]""",
        string fleet = """{"lease":"10s"}""",
        string more = "",
        string needs = "{}"
    ) =>
        $$"""
            {"job":"{{name}}","topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"aggregator","needs":{{needs}}}],
            "channels":[{"name":"param","pair":["trainer","aggregator"]}]},"datasets":{{datasets}},"rounds":{"count":5},"fleet":{{fleet}}{{more}}}
            """;

    public ScriptedFleet Up(AgentBirth birth)
    {
        _births[birth.Agent] = birth;
        _alive[birth.Agent] = new AliveNote($"session{_sessions++}", 1, AliveNote.Online);
        Post(birth.Agent, BulletinKind.Alive, JsonSerializer.SerializeToUtf8Bytes(_alive[birth.Agent], PresenceJson.Default.AliveNote));
        Post(birth.Agent, BulletinKind.Birth, FleetJson.Write(birth, FleetJson.Default.AgentBirth));
        return this;
    }

    public void Up(string agent) => Up(_births[agent]);

    public void Lose(string agent)
    {
        _alive[agent] = _alive[agent] with { State = AliveNote.Lost };
        Post(agent, BulletinKind.Alive, JsonSerializer.SerializeToUtf8Bytes(_alive[agent], PresenceJson.Default.AliveNote));
    }

    /// <summary>The controller connects anew, and the broker repeats the life signs.</summary>
    public void Reconnect()
    {
        Core.Fleet.Reconnected(Clock);
        foreach (var (agent, note) in _alive)
        {
            Post(agent, BulletinKind.Alive, JsonSerializer.SerializeToUtf8Bytes(note, PresenceJson.Default.AliveNote));
        }
    }

    /// <summary>The agent reports all work of its task in this phase.</summary>
    public void Report(string agent, WorkPhase phase, string? reason = null, int round = 1, Func<string, bool>? only = null)
    {
        var task = TaskOf(agent);
        var work = task?.Jobs.SelectMany(
                job => job.Workers,
                (job, worker) =>
                    new WorkReport
                    {
                        Job = job.Job,
                        Generation = job.Generation,
                        Worker = worker.Key,
                        Attempt = worker.Value,
                        Phase = phase,
                        Reason = reason,
                        Round = round,
                    }
            )
            .Where(report => only?.Invoke(report.Worker) != false)
            .ToList()
            ?? [];
        Post(
            agent,
            BulletinKind.State,
            FleetJson.Write(
                new AgentState
                {
                    Agent = agent,
                    Incarnation = 1,
                    State = AgentCondition.Busy,
                    Epoch = task?.Epoch ?? 0,
                    Revision = task?.Revision ?? 0,
                    Work = work,
                },
                FleetJson.Default.AgentState
            )
        );
    }

    public void Quiet(string agent) =>
        Post(
            agent,
            BulletinKind.State,
            FleetJson.Write(
                new AgentState
                {
                    Agent = agent,
                    Incarnation = 1,
                    State = AgentCondition.Ready,
                },
                FleetJson.Default.AgentState
            )
        );

    public void Wish(string job, string json, string from = "op") =>
        Core.Intake.Take(
            new(BulletinTopic.OfJob(new JobId(job), new AgentId(from), BulletinKind.Desired), Encoding.UTF8.GetBytes(json)),
            Now
        );

    public void Post(string agent, BulletinKind kind, byte[] json) =>
        Core.Intake.Take(new(BulletinTopic.OfFleet(new AgentId(agent), kind), json), Now);

    /// <summary>A report on a round or the end gets the name of the agent's top worker, unless it has one.</summary>
    public void PostOfJob(string job, string agent, BulletinKind kind, string json)
    {
        var life = Core.Lives.GetValueOrDefault(job);
        if (
            life?.Record.Workers.Find(worker => worker.Agent == agent && life.Results.Of(worker.Id) is not null) is { } top
            && json is ['{', '"', ..]
            && !json.Contains("\"worker\":\"" + top.Role, StringComparison.Ordinal)
        )
        {
            json = $"{{\"worker\":\"{top.Id}\",{json[1..]}";
        }

        Core.Intake.Take(new(BulletinTopic.OfJob(new JobId(job), new AgentId(agent), kind), Encoding.UTF8.GetBytes(json)), Now);
    }

    public ScriptedFleet Review()
    {
        Last = Core.Review(Now);
        Store(Last.Changes);
        foreach (var (hash, content) in Last.Content)
        {
            Content[hash] = content;
            if (FleetJson.Read(content, FleetJson.Default.JobDocument) is { } document)
            {
                Documents[hash] = document;
            }
        }

        foreach (var (topic, json) in Last.Notices)
        {
            Keep(topic, json);
        }

        return this;
    }

    /// <summary>Time passes; the broker repeats what it is asked to repeat.</summary>
    public ScriptedFleet Pass(double seconds, bool isEchoing = true)
    {
        Clock += TimeSpan.FromSeconds(seconds);
        foreach (var agent in _alive.Keys.Where(agent => !Silent.Contains(agent)))
        {
            Core.Fleet.NoteHeartbeat(agent, Clock);
        }

        Review();
        if (Last.WantsEcho && isEchoing)
        {
            Core.Fleet.Echoed(Clock);
            Review();
        }

        return this;
    }

    /// <summary>Another process of the controller takes over, with what was stored and what stands at the broker.</summary>
    /// <param name="after">How long nobody was there.</param>
    /// <param name="change">Changes each stored job.</param>
    public void Restart(TimeSpan? after = null, Func<byte[], byte[]>? change = null)
    {
        Options = new() { Session = $"s{_sessions++}" };
        Core = new(Options);
        Clock += after ?? TimeSpan.FromSeconds(2);

        // In memory: it is done already.
        var jobs = _state.ListAsync(ControllerCore.Jobs, CancellationToken.None).AsTask().GetAwaiter().GetResult();
        Core.Load(Read(ControllerCore.Self), jobs.Select(entry => change?.Invoke(entry.Value) ?? entry.Value), Content);
        foreach (var (topic, json) in Board.ToList())
        {
            Core.Intake.Take(new(topic, json), Now);
        }

        foreach (var (agent, birth) in _births)
        {
            Post(agent, BulletinKind.Birth, FleetJson.Write(birth, FleetJson.Default.AgentBirth));
            Post(agent, BulletinKind.Alive, JsonSerializer.SerializeToUtf8Bytes(_alive[agent], PresenceJson.Default.AliveNote));
        }

        Store(Core.Claim());
        Review();
    }

    public AgentTask? TaskOf(string agent) =>
        Board.TryGetValue(BulletinTopic.OfFleet(new AgentId(agent), BulletinKind.Task), out var json)
            ? FleetJson.Read(json, FleetJson.Default.AgentTask)
            : null;

    public IReadOnlyList<string> WorkersOf(string agent) =>
        [.. TaskOf(agent)?.Jobs.SelectMany(job => job.Workers.Keys).Order(StringComparer.Ordinal) ?? Enumerable.Empty<string>()];

    public JobStatus Status(string job = "demo") =>
        FleetJson.Read(
            Board[BulletinTopic.OfJob(new JobId(job), new AgentId(Options.Name), BulletinKind.State)],
            FleetJson.Default.JobStatus
        )!;

    // The store is in memory, so the task has already completed.
    private void Store(IReadOnlyList<StateChange> changes) =>
        _state.CommitAsync(changes, CancellationToken.None).AsTask().GetAwaiter().GetResult();

    private byte[]? Read(string key) =>
        // in memory: it is done already
        _state.ReadAsync(ControllerCore.Self, key, CancellationToken.None).AsTask().GetAwaiter().GetResult();

    private void Keep(BulletinTopic topic, byte[]? json)
    {
        if (json is null)
        {
            Board.Remove(topic);
        }
        else if (topic.IsRetained)
        {
            Board[topic] = json;
            if (topic.Kind == BulletinKind.Task)
            {
                Tasks.Add((topic.Agent!.Value.Value, FleetJson.Read(json, FleetJson.Default.AgentTask)!));
            }
        }
        else if (FleetJson.Read(json, FleetJson.Default.JobEvent) is { } what)
        {
            Events.Add(what);
        }
    }
}
