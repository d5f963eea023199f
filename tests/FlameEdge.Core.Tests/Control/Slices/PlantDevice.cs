using System.Globalization;
using FlameEdge.Agent;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Federated;
using FlameEdge.Hosting;
using FlameEdge.Models.Loading;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;
using FlameEdge.Tests.Agent;
using FlameEdge.Tests.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Slices;

/// <summary>A real agent in memory, with a csv file of its own. Without a number it is the hub, which has no data.</summary>
internal sealed class PlantDevice(int? number, ControllerBench bench, RecordingObserver results, TestLog log) : IAsyncDisposable
{
    private readonly MemoryStateStore _state = new();
    private readonly AgentBench.MemoryFolders _folders = new();
    private readonly TemporaryFolder _data = new();
    private CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;
    private FleetAgent? _agent;
    private int _sessions;

    public string Name => number is { } device ? SlicedJobs.Agent(device) : SlicedJobs.Hub;

    /// <summary>Starts the agent with what it has stored. One with a trainer of its own reads no slices.</summary>
    public void Start(bool readsSlices)
    {
        var roles = StandardRoles.Catalog();
        bench.Board.Alive(new(Name), new AliveNote($"session-{++_sessions}", 1, AliveNote.Online));
        _stopping = new();
        _agent = new(
            new FleetAgentSetup
            {
                Facts = Facts(),
                Bulletin = bench.Board,
                Contact = new AgentBench.Contact(TimeProvider.System),
                OpenBackends = () => [new SharedMemory(bench.Hub)],
                State = _state,
                Folders = _folders,
                Roles = readsSlices ? roles : roles.Add(Programs.Trainer, context => new SynchronousTrainer(context)),
                Engines = [new SoftmaxEngine()],
                LoadAsync = (spec, _) => throw new InvalidOperationException($"{Name} takes itself for the whole job, and loads {spec.Id}"),
                Datasets = new FileDatasets(new DatasetLoader()),
                DataFolder = _data.Path,
                ResultsOf = (_, _) => results,
                Loggers = log,
            }
        );
        _running = _agent.RunAsync(_stopping.Token);
    }

    public async Task StopAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        _agent?.Dispose();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _folders.Dispose();
        _data.Dispose();
    }

    private AgentFacts Facts()
    {
        var birth = ScriptedFleet.Birth(Name) with { Programs = [.. Programs.BuiltIn] };
        if (number is not { } device)
        {
            return new() { Birth = birth with { Labels = new Dictionary<string, string> { ["hub"] = "yes" } } };
        }

        // Each device has its own number of rows, its own scale, and two of three classes.
        var rows = Enumerable
            .Range(0, 20 + device)
            .Select(row =>
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{(row * 7 % 11) + device},{(row % 2 * 3) + (row % 5)},class-{(device + (row % 2)) % 3}"
                )
            );
        File.WriteAllLines(_data["rows.csv"], rows.Prepend("x,y,state"));
        var onBoard = SlicedJobs.Dataset(device);
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [_data["rows.csv"]],
            Label = "state",
        };
        var dataset = new DatasetSpec { Id = new(onBoard.Name), Source = source };
        return new()
        {
            Birth = birth with { Datasets = [onBoard], DatasetCount = 1 },
            Datasets = new Dictionary<DatasetId, DatasetSpec> { [dataset.Id] = dataset },
        };
    }
}
