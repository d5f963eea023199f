using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Federated;
using FlameEdge.Rounds;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Testing.Simulation;

/// <summary>A real controller and real agents with one job, on a clock that advances as soon as all have done what is due.</summary>
internal sealed class SimulatedFleet : IAsyncDisposable
{
    public const string Job = "rooms";

    /// <summary>Shorter than the time after which an agent without metrics counts as lost.</summary>
    public static readonly TimeSpan Step = TimeSpan.FromSeconds(20);

    private static readonly AgentId s_controller = new("controller");
    private static readonly AgentId s_former = new("former");

    private readonly TemporaryFolder _folder = new();
    private (SimulatedLine Line, BackgroundLoop Running)? _controller;
    private Controller? _started;
    private SimulatedStore? _formerState;

    public SimulatedFleet()
    {
        Broker = new(Note);
        Observer = new() { OnRound = round => Rounds.Add((Now, round)) };
    }

    /// <summary>How long a trainer needs for a round.</summary>
    public TimeSpan RoundTime { get; set; } = TimeSpan.FromSeconds(20);

    /// <summary>How long the engine computes. Members of a ring have no step after which they could rest.</summary>
    public TimeSpan TrainingTime { get; private set; }

    /// <summary>True if each gateway has a monitor that uses the job's model. A predictor is then the bytes of the weights.</summary>
    public bool HasMonitors { get; init; }

    /// <summary>Why monitors refuse a model at the end of its trial; null if they accept it.</summary>
    public string? TrialFault { get; set; }

    /// <summary>The windows on which monitors compare a model at the end of its trial.</summary>
    public int TrialWindows { get; set; } = 100;

    /// <summary>The SHA-256 of all models that a monitor has ever refused, each with its gateway.</summary>
    public ConcurrentBag<(string Device, string Hash)> RefusedModels { get; } = [];

    public SimulatedReports Reports { get; } = new();

    /// <summary>Gets each summary that a controller publishes, and null when it clears it.</summary>
    public Action<JobSummary?>? SummaryPosted { get; set; }

    /// <summary>How far the clock advances at once.</summary>
    public TimeSpan Tick { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>True if jobs learn from the gateways' telemetry, and not from their files.</summary>
    public bool LearnsFromSensors { get; init; }

    public VirtualClock Clock { get; } = new(new DateTimeOffset(2026, 3, 1, 0, 0, 0, TimeSpan.Zero));

    public SimulatedBroker Broker { get; }

    public MemoryHub Hub { get; } = new();

    public RecordingObserver Observer { get; }

    public TestLog Log { get; } = new();

    public List<Device> Devices { get; } = [];

    /// <summary>The state with which the controller starts.</summary>
    public SimulatedStore ControllerState { get; set; } = new();

    /// <summary>Opens the controller's channels; null for those of the agents.</summary>
    public IChannelBackend? ControllerChannels { get; set; }

    /// <summary>Rounds that ended, with their times.</summary>
    public List<(TimeSpan At, RoundResult Round)> Rounds { get; } = [];

    /// <summary>The events of Canoe sites, with their agents.</summary>
    public List<(string Agent, CanoeEvent Event)> SiteEvents { get; } = [];

    /// <summary>The generations of the job, in the order in which they began.</summary>
    public List<string> Generations { get; } = [];

    /// <summary>The epoch in which each generation began.</summary>
    public Dictionary<string, long> Epochs { get; } = [];

    /// <summary>The generations of the job that any controller has shown as completed.</summary>
    public HashSet<string> Completed { get; } = [];

    /// <summary>The agents that had ended by themselves when they were stopped.</summary>
    public List<string> EndedAgents { get; } = [];

    public string Folder => _folder.Path;

    public TimeSpan Now => Clock.Elapsed;

    /// <summary>The job's state, as the controller has published it since its last start.</summary>
    public JobStatus? Status { get; private set; }

    public JobSummary? Summary { get; private set; }

    /// <summary>The list of problems that the broker retains; null for none.</summary>
    public ProblemList? Problems =>
        Broker.Retained.FirstOrDefault(static notice => notice.Topic == ProblemList.Topic) is { } list
            ? FleetJson.Read(list.Json.Span, FleetJson.Default.ProblemList)
            : null;

    /// <summary>Agents whose birth is retained.</summary>
    public IEnumerable<string> RetainedAgents =>
        Broker
            .Retained.Where(static notice => notice.Topic.Kind == BulletinKind.Birth)
            .Select(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentBirth)?.Agent)
            .OfType<string>()
            .Order(StringComparer.Ordinal);

    /// <summary>Starts the controller and some gateways.</summary>
    public async Task StartAsync(int devices)
    {
        StartController();
        for (var index = 0; index < devices; index++)
        {
            await AddAsync($"room-{index}");
        }

        Pass(4 * Tick);
    }

    public void StartController()
    {
        if (_controller is not null)
        {
            return;
        }

        Status = null;
        var line = new SimulatedLine(Broker, s_controller, Clock);
        line.Connect();
        var options = new ControllerOptions { Session = line.Session };
        var controller = new Controller(
            line,
            ControllerChannels ?? new SharedMemory(Hub),
            ControllerState,
            options,
            Clock,
            Log.CreateLogger<Controller>()
        )
        {
            MakeModel = HasMonitors ? static (_, snapshot, _) => Task.FromResult(RunSnapshot.ModelOf(snapshot)) : null,
            Live = HasMonitors ? Reports : null,
        };
        _started = controller;
        _controller = (
            line,
            new(token => controller.RunAsync(token).ContinueWith(static run => RequireNoFault(run), TaskScheduler.Default))
        );
    }

    /// <summary>Lets a controller of another name begin the fleet. Its successor gets a copy of its state.</summary>
    public async Task BeginWithFormerControllerAsync()
    {
        _formerState = new();
        await RunFormerAsync(_formerState, Step);
        ControllerState = new(_formerState);

        // The successor would wait as a standby if it found the former controller's birth message.
        Broker.Restart([]);
    }

    /// <summary>That controller returns with its old state for a while, as after a repair of its computer.</summary>
    public Task ReturnFormerControllerAsync(TimeSpan time) => RunFormerAsync(new(Assert.IsType<SimulatedStore>(_formerState)), time);

    /// <summary>What the running controller knows. Read it only while the clock stands.</summary>
    public async Task<ControllerCore> ControllerCoreAsync()
    {
        Assert.NotNull(_started);
        var asked = _started.AskAsync(static (core, _) => core, CancellationToken.None);
        PassUntil(() => asked.IsCompleted);
        return await asked;
    }

    public async Task StopControllerAsync()
    {
        if (_controller is var (line, running))
        {
            _controller = null;
            line.End();
            await running.DisposeAsync();
        }
    }

    /// <summary>The broker starts again with these retained messages, and all programs reconnect.</summary>
    public void RestartBroker(IEnumerable<Bulletin> retained)
    {
        Broker.Restart(retained);
        _controller?.Line.Connect();
        Devices.ForEach(static device => device.Line?.Connect());
    }

    /// <param name="former">The gateway whose disk the new one gets; null for an empty disk.</param>
    public async Task<Device> AddAsync(string name, Device? former = null, DeviceSettings? settings = null)
    {
        var device = new Device(name, this, former?.Disk ?? new(_folder[name]));
        Devices.Add(device);
        await device.ConfigureAsync(settings ?? new());
        await device.SwitchOnAsync();
        return device;
    }

    /// <summary>Posts the controller's configuration, as a tool does.</summary>
    public void Configure(string json) =>
        Broker.Publish(new(BulletinTopic.OfFleet(s_controller, BulletinKind.Config), Encoding.UTF8.GetBytes(json)));

    /// <summary>Posts a request, and lets no time pass.</summary>
    public void Send(string json) =>
        Broker.Publish(new(BulletinTopic.OfJob(new(Job), new("desk"), BulletinKind.Desired), Encoding.UTF8.GetBytes(json)));

    public void Submit(string json)
    {
        Send(json);
        Pass(Tick);
    }

    public void Submit(DrawnJob job)
    {
        TrainingTime = job.HasRing ? RoundTime : TimeSpan.Zero;
        Submit(job.ToJson());
    }

    /// <summary>Joins the job's channel to fetch content, as <c>job show --out</c> does.</summary>
    public async Task<ContentExchange> JoinAsToolAsync()
    {
        Ask("read");
        var end = ContentEndpoint.OfAgent(new(Job), new("desk"), s_controller, incarnation: 1);
        var exchange = new ContentExchange(await new SharedMemory(Hub).OpenAsync(end, CancellationToken.None), Clock, static (_, _) =>
            default
        );
        await exchange.JoinAsync(CancellationToken.None);
        return exchange;
    }

    /// <summary>Submits a job, and waits until it has this phase.</summary>
    public void Run(string json, JobPhase until = JobPhase.Completed)
    {
        Submit(json);
        PassUntil(() => Status?.State == until);
    }

    /// <summary>Starts a controller with this state in place of the running one.</summary>
    public async Task ReplaceControllerAsync(SimulatedStore state)
    {
        await StopControllerAsync();
        ControllerState = state;
        StartController();
    }

    /// <summary>The retained task of an agent.</summary>
    public AgentTask? TaskOf(Device device) =>
        Broker
            .Retained.Where(notice => notice.Topic == BulletinTopic.OfFleet(new(device.Name), BulletinKind.Task))
            .Select(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentTask))
            .FirstOrDefault();

    /// <summary>Asks for a state of the job, such as <c>deleted</c>.</summary>
    public void Ask(string state) => Submit($$"""{"state":"{{state}}"}""");

    /// <summary>Content that the controller has stored.</summary>
    public async Task<byte[]> ContentAsync(string? hash) =>
        await ControllerState.BlobsOf(ContentEndpoint.Controller).ReadAsync(hash ?? string.Empty, CancellationToken.None)
        ?? throw new InvalidOperationException($"The controller lacks the content '{hash}'.");

    public void Pass(TimeSpan time)
    {
        Clock.Settle();
        for (var left = time; left > TimeSpan.Zero; left -= Tick)
        {
            Clock.Advance(left < Tick ? left : Tick);
            Clock.Settle();
        }
    }

    /// <summary>Ends the pause of a repeating job.</summary>
    public void SkipToNextRun()
    {
        if (Status?.NextRun is { } next && next > Clock.GetUtcNow())
        {
            Clock.SetUtcNow(next);
            Clock.Settle();
        }
    }

    /// <summary>Lets time pass until a condition holds, for at most two hours.</summary>
    public void PassUntil(Func<bool> holds, [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        var end = Now + TimeSpan.FromHours(2);
        for (Clock.Settle(); !holds(); Clock.Settle())
        {
            if (Now > end)
            {
                Assert.Fail($"Waited in vain for {what}.\n{this}");
            }

            Clock.Advance(Tick);
        }
    }

    public override string ToString() =>
        string.Join(
            '\n',
            [
                $"The job {Status?.Generation} is {Status?.State} at round {Status?.Round}, epoch {Status?.Epoch}: {Status?.Reason}",
                .. from device in Devices
                let work = device.State?.Work.Select(static one => $"{one.Worker} #{one.Attempt} {one.Phase} {one.Reason}") ?? ["off"]
                select $"{device.Name}, epoch {device.State?.Epoch}, has {string.Join(' ', device.Disk.List())}: {string.Join("; ", work)}",
                .. from device in Devices
                let report = device.Monitor?.Report
                where report is not null
                select $"{device.Name} uses {report.Model} {report.Refused}{report.Waiting}",
                .. Log
                    .Entries.Where(static entry => entry.Level >= LogLevel.Warning)
                    .Select(static entry => entry.Text)
                    .Distinct()
                    .TakeLast(8),
            ]
        );

    public async ValueTask DisposeAsync()
    {
        foreach (var device in Devices)
        {
            await device.StopAsync();
        }

        await StopControllerAsync();
        _folder.Dispose();
        Assert.True(EndedAgents.Count == 0, $"These agents have ended by themselves: {string.Join(", ", EndedAgents)}");
    }

    // A controller stops by design if a restored broker shows it a newer one.
    private static void RequireNoFault(Task run) =>
        Assert.True(
            run.Exception?.InnerException is null or Diagnostics.ChannelException { Fault: Diagnostics.ChannelFault.Fenced },
            $"{run.Exception}"
        );

    private async Task RunFormerAsync(SimulatedStore state, TimeSpan time)
    {
        var line = new SimulatedLine(Broker, s_former, Clock);
        line.Connect();
        var options = new ControllerOptions { Name = s_former.Value, Session = line.Session };
        var running = new BackgroundLoop(async token =>
        {
            // The program starts a controller again as a standby when it finds a successor.
            do
            {
                var controller = new Controller(line, new SharedMemory(Hub), state, options, Clock, Log.CreateLogger<Controller>());
                await controller.RunAsync(token).ContinueWith(static run => RequireNoFault(run), TaskScheduler.Default);
            } while (options.StandsBy && !token.IsCancellationRequested);
        });
        Pass(time);
        line.End();
        await running.DisposeAsync();
    }

    private void Note(Bulletin notice)
    {
        if (notice.Topic == BulletinTopic.OfJob(new(Job), s_controller, BulletinKind.State))
        {
            Status = FleetJson.Read(notice.Json.Span, FleetJson.Default.JobStatus);
            Generations.AddRange(Status is not null && Epochs.TryAdd(Status.Generation, Status.Epoch) ? [Status.Generation] : []);
            Completed.UnionWith(Status is { State: JobPhase.Completed } ? [Status.Generation] : []);
        }
        else if (notice.Topic == BulletinTopic.OfJob(new(Job), s_controller, BulletinKind.Spec))
        {
            Summary = FleetJson.Read(notice.Json.Span, FleetJson.Default.JobSummary);
            SummaryPosted?.Invoke(Summary);
        }
        else if (
            notice.Topic.Kind == BulletinKind.Event
            && notice.Json.Span.IndexOf("\"site\":"u8) > 0
            && CanoeEvent.Read(notice.Json.Span) is { } happened
        )
        {
            SiteEvents.Add(($"{notice.Topic.Agent}", happened));
        }
    }
}
