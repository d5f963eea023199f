using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Federated;
using FlameEdge.Hosting;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Topology;

namespace FlameEdge.Testing.Simulation;

/// <summary>A gateway with a real agent and a real collector of telemetry. It can be switched off at any moment, and on again.</summary>
internal sealed class Device(string name, SimulatedFleet fleet, SimulatedDisk disk)
{
    private readonly TestFeed _feed = new();
    private readonly PortableRandom _noise = new(7, name[^1]);
    private (FleetAgent Agent, BackgroundLoop Running, TelemetryCollector Collector)? _on;
    private int _boots;
    private int _answers;

    public string Name => name;

    public string Hall => name[^1] % 2 == 0 ? "north" : "south";

    /// <summary>The model that its monitor names from its next start on; null for no monitor.</summary>
    public LearnedModelName? Model { get; set; } = fleet.HasMonitors ? new(SimulatedFleet.Job) : null;

    public SimulatedMonitor? Monitor { get; private set; }

    /// <summary>Why its monitor refuses a model at the end of a trial; null if the fleet decides.</summary>
    public string? TrialFault { get; set; }

    /// <summary>The SHA-256 of the models that its monitor has refused, until they are withdrawn or used.</summary>
    public IEnumerable<string> RefusedModels => Disk.RefusedModels.Keys;

    /// <summary>True if its monitor had no model when it last ran.</summary>
    public bool HasNoModel { get; set; }

    public SimulatedDisk Disk { get; private set; } = disk;

    public DeviceSettings Settings { get; private set; } = new();

    /// <summary>Its connection; null while it is off.</summary>
    public SimulatedLine? Line { get; private set; }

    public bool IsOn => _on is not null;

    public AgentState? State => _on?.Agent.State;

    public bool IsWorking => State?.Work.Any(static work => work.Phase == WorkPhase.Running) == true;

    /// <summary>Changes the agent's setup at each start.</summary>
    public Func<FleetAgentSetup, FleetAgentSetup> Adapt { get; set; } = static setup => setup;

    public async Task SwitchOnAsync()
    {
        if (IsOn)
        {
            return;
        }

        Line = new(fleet.Broker, new(name), fleet.Clock);
        Line.Connect();
        var collector = new TelemetryCollector(_feed, Disk.State, fleet.Clock, static _ => { });
        await collector.ApplyAsync([Settings.Telemetry()], CancellationToken.None);
        Monitor = Model is { } model ? new(fleet, this, model) : null;
        var agent = new FleetAgent(Adapt(SetupOf(Line, collector)));
        _on = (agent, new(agent.RunAsync), collector);
    }

    /// <summary>Puts an empty disk into it while it is off.</summary>
    public void ChangeDisk() => Disk = new(Path.Combine(fleet.Folder, $"{name}-{_boots}"));

    /// <summary>Cuts its power.</summary>
    public Task SwitchOffAsync()
    {
        _boots++;
        return KillAsync();
    }

    /// <summary>Kills its agent, which stores and publishes nothing more.</summary>
    public Task KillAsync()
    {
        fleet.Clock.Settle();
        Line?.Cut();
        Disk = Disk.Copy();
        return StopAsync();
    }

    public async Task StopAsync()
    {
        if (_on is not var (agent, running, collector))
        {
            return;
        }

        _on = null;
        var hasEnded = agent.State.State == AgentCondition.Disconnected;
        await (Monitor?.DisposeAsync() ?? ValueTask.CompletedTask);
        Monitor = null;
        await fleet.Clock.RunAsync(running.DisposeAsync().AsTask());
        await collector.DisposeAsync();
        agent.Dispose();
        Line?.End();
        Line = null;
        fleet.EndedAgents.AddRange(hasEnded ? [name] : []);
    }

    public async Task ConfigureAsync(DeviceSettings settings)
    {
        Settings = settings;
        if (_on is var (agent, _, collector))
        {
            await collector.ApplyAsync([settings.Telemetry()], CancellationToken.None);
            agent.Change(Facts());
        }
    }

    /// <summary>Its sensor sends labelled readings, the classes in turn.</summary>
    public void Measure(int count, params int[] classes)
    {
        foreach (var label in Enumerable.Range(0, count).Select(index => classes[index % classes.Length]))
        {
            var row = Corners.Row(label, _noise);
            _feed.Publish("plant/p1/data", FormattableString.Invariant($$"""{"x":{{row[0]}},"y":{{row[1]}},"state":"c{{label}}"}"""));
        }
    }

    /// <summary>A person labels windows as the first class, under the present settings.</summary>
    public Task<int> AnswerAsync(int windows)
    {
        var from = DateTimeOffset.UnixEpoch.AddDays(_answers++);
        return new AnswerRows(Disk.State, Settings.Dataset, RowForm.Of(Settings.Telemetry())).PutAsync(
            new("p1", from, from.AddSeconds(windows), []) { Class = "c0" },
            [.. Enumerable.Range(0, windows).Select(at => new HistoryRow(from.AddSeconds(at), Corners.Row(0, _noise), false))],
            CancellationToken.None
        );
    }

    /// <summary>The complete rows that a job would get from its telemetry and its answers.</summary>
    public async Task<HashSet<(float X, float Y, int Label)>> RowsAsync()
    {
        var collector = Assert.NotNull(_on).Collector;
        var rows = await collector.LoadAsync(new DatasetSpec { Id = new(Settings.Dataset) }, TimeSpan.Zero, CancellationToken.None);
        return [.. rows.Features.ToArray().Chunk(2).Zip(rows.Labels.ToArray(), static (row, label) => (row[0], row[1], label))];
    }

    private FleetAgentSetup SetupOf(SimulatedLine line, TelemetryCollector collector) =>
        new()
        {
            Facts = Facts(),
            Bulletin = line,
            Contact = line,
            OpenBackends = () => [new SharedMemory(fleet.Hub)],
            State = Disk.State,
            Folders = Disk,
            Roles = StandardRoles.Catalog().Add("trainer", context => new SlowTrainer(context, fleet.RoundTime)).AsBuiltIn(),
            Engines = [new SoftmaxEngine { OnTrain = (_, token) => fleet.Clock.Compute(fleet.TrainingTime, token) }],
            Models = Monitor?.Models,
            LoadAsync = (_, _) => Task.FromResult(ReadFile()),
            Datasets = fleet.LearnsFromSensors ? new TelemetryDatasets(collector, TimeSpan.FromHours(1), new FileDatasets(new())) : null,
            DataFolder = fleet.Folder,
            ResultsOf = (_, _) => fleet.Observer,
            PersonalResultsOf = (_, _) => fleet.Observer,
            Memory = new(static () => { }, static () => true, TimeProvider.System),
            Boot = $"{_boots}",
            Time = fleet.Clock,
            Loggers = fleet.Log,
        };

    // The first gateway meets the third class late, so that a Canoe site there borrows it. In a drawn job it may have to learn alone.
    private Dataset ReadFile() =>
        Settings.HasBadFile
            ? new(name, [3], 3, new float[6], new int[2])
            : Corners.Stream(name, name.EndsWith('0') && !fleet.HasMonitors ? [0, 1] : [0, 1, 2], after: 50);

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
                Programs = [.. StandardRoles.Catalog().Names],
                Labels = new Dictionary<string, string> { ["hall"] = Hall },
                Datasets = [new DatasetOnBoard(Settings.Dataset, Settings.HasBadFile ? 2 : null)],
            },
            Collected = new HashSet<DatasetId> { new(Settings.Dataset) },
        };

    private sealed class SlowTrainer(RoleContext context, TimeSpan roundTime) : SynchronousTrainer(context)
    {
        public override Step Compose() =>
            ((Chain)base.Compose()).InsertAfter("train", new Tasklet("rest", token => Task.Delay(roundTime, Context.Time, token)));
    }
}
