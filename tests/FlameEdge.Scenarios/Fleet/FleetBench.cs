using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Clusters;
using FlameEdge.Topology;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>
/// A fleet as a user has one: agents and controllers, each a process of its own with its own folder, and an operator who looks on. It stops
/// only what it started.
/// </summary>
internal sealed class FleetBench : IAsyncDisposable
{
    /// <summary>A bound for whatever must happen at all; a loaded machine is slow, a broken fleet waits for ever.</summary>
    public static readonly TimeSpan Bound = TimeSpan.FromMinutes(3);

    private static readonly string s_agent = Path.Combine(AppContext.BaseDirectory, "watched-agent.dll");
    private static readonly string s_tool = Path.Combine(AppContext.BaseDirectory, "flame-edge.dll");

    private readonly TemporaryFolder _folder = new();
    private readonly ConcurrentDictionary<string, RunningProgram> _running = new();
    private readonly ConcurrentDictionary<string, JobStatus> _jobs = new();
    private readonly ConcurrentDictionary<string, AgentState> _agents = new();
    private readonly ConcurrentDictionary<string, int> _rounds = new();
    private readonly List<Task> _inProcess = [];
    private readonly TestOutput _inProcessOutput = new();
    private readonly StringBuilder _history = new();
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly FleetIdentities? _identities;
    private readonly string? _profile;
    private readonly MqttSession _observer;
    private readonly Task _watching;
    private readonly Changes _changes = new() { Limit = Bound };

    private FleetBench(
        BrokerProcess broker,
        FleetIdentities? identities,
        string? profile,
        MqttSession observer,
        BrokerCluster? cluster = null
    )
    {
        Broker = broker;
        Cluster = cluster;
        _identities = identities;
        _profile = profile;
        _observer = observer;
        Directory.CreateDirectory(_folder["locks"]);
        _watching = Task.WhenAll(
            WatchAsync(BulletinTopic.AnyJob(BulletinKind.State), (notice, json) =>
                Keep(_jobs, notice.Job!.Value.Value, FleetJson.Read(json, FleetJson.Default.JobStatus))
            ),
            WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.State), (notice, json) =>
                Keep(_agents, notice.Agent!.Value.Value, FleetJson.Read(json, FleetJson.Default.AgentState))
            ),
            WatchAsync(BulletinTopic.AnyJob(BulletinKind.Event), KeepRound),
            WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Task), (_, _) => { }),
            WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Alive), (_, _) => { })
        );
    }

    public BrokerProcess Broker { get; }

    /// <summary>With a clock, agents and controllers run on it in this process, and cannot be killed.</summary>
    public TimeProvider? Clock { get; set; }

    /// <summary>The broker's address.</summary>
    public string Url => Cluster is null ? UrlOf(Broker, _identities) : string.Join(',', AddressesOf(Cluster, _identities));

    /// <summary>The cluster whose first node <see cref="Broker"/> is; null for a single broker.</summary>
    public BrokerCluster? Cluster { get; }

    /// <summary>How long anything is waited for; <see cref="Bound"/> by default.</summary>
    public TimeSpan Patience
    {
        get => _changes.Limit;
        set => _changes.Limit = value;
    }

    /// <summary>Work that was found running twice at once; empty, or the controller broke its promise.</summary>
    public string[] Twice => File.Exists(_folder["locks", "twice"]) ? File.ReadAllLines(_folder["locks", "twice"]) : [];

    /// <summary>All that was said by processes and on the broker, in order, for who must find out why.</summary>
    public string History
    {
        get
        {
            lock (_gate)
            {
                return $"{_history}{_inProcessOutput}";
            }
        }
    }

    /// <summary>Looks on at a broker.</summary>
    /// <param name="broker">The broker.</param>
    /// <param name="identities">
    /// Everybody's certificates, the <c>observer</c>'s among them; null for a broker that lets anybody in without TLS.
    /// </param>
    /// <param name="profile">What the broker can do, a file; null for one that does what the standard says.</param>
    public static async Task<FleetBench> StartAsync(BrokerProcess broker, FleetIdentities? identities = null, string? profile = null)
    {
        var files = identities?.FilesOf("observer");
        var options = new MqttOptions
        {
            Broker = new Uri(UrlOf(broker, identities)),
            CaFile = files?.Authority,
            CertificateFile = files?.Certificate,
            KeyFile = files?.Key,
            BrokerProfile = profile,
        };
        return new(broker, identities, profile, await MqttSession.ConnectAsync(options, new AgentId("observer")));
    }

    /// <summary>Looks on at a cluster.</summary>
    public static async Task<FleetBench> StartAsync(BrokerCluster cluster, FleetIdentities? identities)
    {
        var observer = await MqttSession.ConnectAsync(OptionsOf(cluster, identities, "observer"), new AgentId("observer"));
        return new(cluster.Nodes[0], identities, cluster.Profile, observer, cluster);
    }

    /// <summary>How a program with this name reaches a cluster. It waits until the nodes have found each other.</summary>
    public static MqttOptions OptionsOf(BrokerCluster cluster, FleetIdentities? identities, string name)
    {
        var files = identities?.FilesOf(name);
        Uri[] addresses = [.. AddressesOf(cluster, identities).Select(static address => new Uri(address))];
        return new()
        {
            Broker = addresses[0],
            OtherBrokers = addresses[1..],
            IsCluster = true,
            StartTimeout = Bound,
            CaFile = files?.Authority,
            CertificateFile = files?.Certificate,
            KeyFile = files?.Key,
            BrokerProfile = cluster.Profile,
        };
    }

    /// <summary>A file or folder of one process.</summary>
    public string PathOf(params string[] parts) => _folder[parts];

    /// <summary>Starts an agent, or starts it again with what it has on disk.</summary>
    public void StartAgent(string name) => StartAgent(name, Url);

    /// <summary>The same for an agent that reaches the broker at an address of its own.</summary>
    public void StartAgent(string name, string url, params string[] more)
    {
        Directory.CreateDirectory(_folder[name, "data"]);
        string[] adapted = _profile is null ? [] : ["--set", $"broker.profile={_profile}"];
        string[] serve = ["serve", "--name", name, "--broker", url, "--state", _folder[name, "state"], "--data", _folder[name, "data"]];
        Start(name, s_agent, [.. serve, .. adapted, .. _identities?.AgentArguments(name) ?? [], .. more]);
    }

    /// <summary>Starts an agent with a configuration.</summary>
    public void StartAgentWith(string name, string configuration)
    {
        Directory.CreateDirectory(_folder[name]);
        File.WriteAllText(_folder[name, "agent.json"], configuration);
        string[] places = ["--state", _folder[name, "state"], "--config", _folder[name, "agent.json"]];
        Start(name, s_agent, ["serve", "--name", name, "--broker", Url, .. places]);
    }

    /// <summary>Starts a controller, or starts it again.</summary>
    public void StartController(string name = "controller", params string[] more)
    {
        string[] command = ["controller", "--name", name, "--broker", Url, "--state", _folder[name, "state"]];
        Start(name, s_tool, [.. command, .. Adapted, .. _identities?.ToolArguments(name) ?? [], .. more]);
    }

    /// <summary>True while a process runs.</summary>
    public bool IsRunning(string name) => _running.TryGetValue(name, out var process) && !process.HasEnded;

    /// <summary>Waits for a process to end by itself; its exit code.</summary>
    public async Task<int> ExitAsync(string name)
    {
        await UntilAsync(() => _running[name].HasEnded, $"{name} to end");
        return _running[name].ExitCode;
    }

    /// <summary>Kills a process as a power cut would.</summary>
    public async Task KillAsync(string name)
    {
        Note(name, "-- killed");
        await _running[name].KillAsync();
    }

    /// <summary>Throws away all that a dead process had on disk.</summary>
    public void Wipe(string name) => Directory.Delete(_folder[name], recursive: true);

    /// <summary>Any command of the tool against this broker; its exit code and what it wrote.</summary>
    public async Task<(int Code, string Output, string Error)> CallAsync(params string[] arguments)
    {
        var (code, output, error) = await Command.CallAsync([
            .. arguments,
            "--broker",
            Url,
            .. Adapted,
            .. _identities is null ? [] : new[] { "--name", "operator" },
            .. _identities?.ToolArguments("operator") ?? [],
        ]);
        Note("operator", $"{string.Join(' ', arguments)} -> {code} {error.Trim()}");
        return (code, output, error);
    }

    /// <summary>Submits a job with the tool and demands that it was taken.</summary>
    public async Task SubmitAsync(string text)
    {
        var file = _folder[$"job-{Guid.NewGuid():n}.json"];
        await File.WriteAllTextAsync(file, text);
        _rounds.Clear();
        var (code, _, error) = await CallAsync("job", "submit", file, "--timeout", $"{Math.Min(60, Patience.TotalSeconds)}");
        Assert.True(code == ExitCode.Ok, $"submit ended with {code}: {error}\n{History}");
    }

    /// <summary>Waits until a controller says that the job is in one of these phases; fails at once where it ends in another.</summary>
    public async Task<JobStatus> UntilAsync(string job, params JobPhase[] wanted)
    {
        await UntilAsync(
            () =>
                _jobs.TryGetValue(job, out var status)
                && (
                    wanted.Contains(status.State)
                    || status.State is JobPhase.Failed or JobPhase.Refused or JobPhase.Completed or JobPhase.Stopped
                ),
            $"{job} to be {string.Join(" or ", wanted)}"
        );
        var found = _jobs[job];
        Assert.True(wanted.Contains(found.State), $"{job} is {found.State} ({found.Reason}), not {string.Join(" or ", wanted)}\n{History}");
        return found;
    }

    /// <summary>Waits until a controller says that the job has committed a round.</summary>
    public Task RoundAsync(string job, int round) =>
        UntilAsync(() => _jobs.TryGetValue(job, out var status) && (status.Round >= round || IsOver(status)), $"round {round} of {job}");

    /// <summary>Waits until agents have said that they are ready or at work.</summary>
    public Task ReadyAsync(params string[] names) =>
        UntilAsync(
            () => names.All(name => _agents.TryGetValue(name, out var state) && state.State is AgentCondition.Ready or AgentCondition.Busy),
            $"{string.Join(", ", names)} to be ready"
        );

    /// <summary>Waits until a program has written a text, after the first characters of <see cref="History"/>.</summary>
    public Task LoggedAsync(string text, int after = 0) =>
        Eventually.HoldsAsync(() => History.IndexOf(text, after, StringComparison.Ordinal) >= 0, () => History, text);

    /// <summary>Waits for whatever can be read off the last states.</summary>
    public Task UntilAsync(
        Func<IReadOnlyDictionary<string, JobStatus>, IReadOnlyDictionary<string, AgentState>, bool> isMet,
        string what
    ) => UntilAsync(() => isMet(_jobs, _agents), what);

    /// <summary>What a controller last reported of a job; null for nothing.</summary>
    public JobStatus? StatusOf(string job) => _jobs.GetValueOrDefault(job);

    /// <summary>The last round that a job's aggregator has reported since the job was submitted; 0 for none.</summary>
    public int RoundOf(string job) => _rounds.GetValueOrDefault(job);

    /// <summary>True where the job is over.</summary>
    public bool IsOver(string job) => _jobs.TryGetValue(job, out var status) && IsOver(status);

    /// <summary>
    /// The record of the run, as the agent with the top aggregator wrote it; the newest where the aggregator moved at the end.
    /// </summary>
    public JobResult ResultOf(string job)
    {
        var files = Directory
            .EnumerateFiles(_folder["."], "result.json", SearchOption.AllDirectories)
            .Where(path => path.Contains(job, StringComparison.Ordinal))
            .OrderBy(File.GetLastWriteTimeUtc)
            .ToList();
        Assert.True(files.Count > 0, $"nobody has written a result of {job}\n{History}");
        return JobResult.Read(files[^1]);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _watching.ContinueWith(static _ => { }, TaskScheduler.Default);
        await Task.WhenAll(_inProcess);
        foreach (var process in _running.Values)
        {
            await process.DisposeAsync();
        }

        await _observer.DisposeAsync();
        _folder.Dispose();
        _stopping.Dispose();
    }

    private string[] Adapted =>
        [
            .. _profile is null ? [] : new[] { "--broker-profile", _profile },
            .. Cluster is { Ports.Count: 1 } ? ["--cluster"] : Array.Empty<string>(),
        ];

    private static IEnumerable<string> AddressesOf(BrokerCluster cluster, FleetIdentities? identities) =>
        cluster.Ports.Select(port => identities is null ? $"mqtt://127.0.0.1:{port}" : $"mqtts://localhost:{port}");

    // The name the broker's certificate is for.
    private static string UrlOf(BrokerProcess broker, FleetIdentities? identities) =>
        identities is null ? $"mqtt://127.0.0.1:{broker.Port}" : $"mqtts://localhost:{broker.TlsPort}";

    private static bool IsOver(JobStatus status) =>
        status.State is JobPhase.Failed or JobPhase.Refused or JobPhase.Completed or JobPhase.Stopped;

    private void Start(string name, string program, IEnumerable<string> arguments)
    {
        Note(name, "-- starts");
        if (Clock is not null)
        {
            _inProcess.Add(ClockedProgram.RunAsync([.. arguments], Clock, _inProcessOutput, _stopping.Token));
            return;
        }

        _running[name] = RunningProgram.Start(
            program,
            arguments,
            environment =>
            {
                RunningProgram.CompileQuickly(environment);
                environment["WATCHED_LOCKS"] = _folder["locks"];
            },
            line => Note(name, line)
        );
    }

    private void Keep<T>(ConcurrentDictionary<string, T> seen, string name, T? value)
        where T : class
    {
        if (value is not null)
        {
            seen[name] = value;
        }
    }

    private void KeepRound(BulletinTopic topic, byte[] json)
    {
        if (FleetJson.Read(json, FleetJson.Default.JsonObject) is { } news && $"{news["event"]}" == "verdicts")
        {
            _rounds[$"{topic.Job}"] = (int?)news["round"] ?? 0;
        }
    }

    private async Task WatchAsync(BulletinTopic topic, Action<BulletinTopic, byte[]> take)
    {
        await foreach (var notice in _observer.Bulletin.WatchAsync(topic, _stopping.Token))
        {
            var json = notice.Json.ToArray();
            take(notice.Topic, json);
            Note($"{notice.Topic.Job?.Value}/{notice.Topic.Agent?.Value}/{notice.Topic.Kind}", Encoding.UTF8.GetString(json));
            _changes.Report();
        }
    }

    private Task UntilAsync(Func<bool> isMet, string what) => _changes.UntilAsync(isMet, () => History, what);

    private void Note(string who, string line)
    {
        lock (_gate)
        {
            _history
                .Append(TimeProvider.System.GetLocalNow().ToString("HH:mm:ss.fff"))
                .Append(' ')
                .Append(who)
                .Append(": ")
                .AppendLine(line);
        }
    }
}
