using FlameEdge.Channels;
using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>A job at a real broker. Each worker has an agent of its own, and may be behind a thin line on a virtual clock.</summary>
internal sealed class LineJob(Mosquitto broker, VirtualClock clock) : IAsyncDisposable
{
    private const int Classes = 2;
    private const int Rows = 4;

    public Dictionary<WorkerId, ThinLine> Lines { get; } = [];

    /// <summary>Where workers connect; by default at the broker.</summary>
    public Dictionary<WorkerId, int> Ports { get; } = [];

    /// <summary>True if the workers agree on their classes before they train, as they do with files.</summary>
    public bool AgreesOnData { get; init; }

    /// <summary>Changes the options of a worker's agent.</summary>
    public Action<WorkerId, MqttOptions> Configure { get; init; } = static (_, _) => { };

    public RecordingObserver Observer { get; set; } = new();

    public TestLog Log { get; } = new();

    public static TrainingSpec Training { get; } =
        new()
        {
            LearningRate = 1e-4,
            Steps = 1,
            BatchSize = null,
        };

    public ThinLine Lay(WorkerId worker, int bytesPerSecond)
    {
        var line = Lines[worker] = new(broker.Port, bytesPerSecond, clock);
        Ports[worker] = line.Port;
        return line;
    }

    /// <summary>Runs all workers to their end, with a model of about the given size.</summary>
    public Task RunAsync(JobPlan plan, int modelBytes)
    {
        var placed = new JobPlan(
            plan.Job with
            {
                Backend = "mqtt",
            },
            [.. plan.Workers.Select(static worker => worker with { Agent = new AgentId($"at-{worker.Id}") })]
        );
        return clock.RunAsync(
            Task.WhenAll(placed.Workers.Select(worker => RunAsync(placed, worker, modelBytes / sizeof(float) / Classes)))
        );
    }

    /// <summary>What a failed test shows.</summary>
    public string Describe() =>
        string.Join(
            '\n',
            Observer
                .Lines.Concat(Log.Warnings)
                .Concat(Lines.SelectMany(static line => line.Value.Crossings.Select(one => $"{line.Key} {one}")))
        );

    public async ValueTask DisposeAsync()
    {
        foreach (var line in Lines.Values)
        {
            await line.DisposeAsync();
        }
    }

    private static Dataset DataOf(DatasetId id, int features)
    {
        var random = new Random(id.Value.Sum(static letter => letter));
        float[] values = [.. Enumerable.Range(0, Rows * features).Select(_ => random.NextSingle() - 0.5f)];
        return new(id.Value, [features], Classes, values, Enumerable.Range(0, Rows).Select(static row => row % Classes).ToArray());
    }

    private async Task RunAsync(JobPlan plan, WorkerPlan worker, int features)
    {
        var port = Ports.GetValueOrDefault(worker.Id, broker.Port);
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{port}") };
        Configure(worker.Id, options);
        await using var fleet = new MqttFleet(options, clock, Log);
        var setup = new JobSetup
        {
            Plan = plan,
            Workers = [worker.Id],
            Roles = StandardRoles.Catalog(),
            Engines = [new SoftmaxEngine()],
            LoadAsync = (spec, _) => Task.FromResult(DataOf(spec.Id, features)),
            Datasets = AgreesOnData ? new Files(features) : null,
            State = new MemoryStateStore(),
            Backends = new Dictionary<string, IChannelBackend> { ["mqtt"] = fleet, ["tcp"] = fleet.Direct },
            Observer = Observer,
            Time = clock,
        };
        await new JobRunner(setup).RunAsync(TestContext.Current.CancellationToken);
    }

    // The reports name only one column, so that they stay small for any model.
    private sealed class Files(int features) : IDescribedDatasets
    {
        public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
            Task.FromResult<DataReport?>(
                new()
                {
                    Source = $"{dataset.Id}.csv",
                    Label = "state",
                    Labels = LabelKind.Names,
                    Rows = Rows,
                    Classes = [new("ok", Rows / Classes), new("worn", Rows / Classes)],
                    Columns = [new() { Column = "temperature" }],
                }
            );

        public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
            Task.FromResult(new DescribedRows(DataOf(dataset.Id, features), []));

        public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
            Task.FromResult(description);
    }
}
