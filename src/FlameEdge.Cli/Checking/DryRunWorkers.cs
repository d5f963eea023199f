using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Runs the built-in role of each worker until it joins a channel or begins to compute.</summary>
/// <remarks>
/// Opening a model is slow, so only the first worker of a role gets the engine. The other trainers borrow its model or end there. An
/// aggregator gets a placeholder if another worker opens the same model.
/// </remarks>
/// <param name="isOwn">True for the name of a program that the user has added or replaced.</param>
/// <param name="opened">Called after each worker, on any thread.</param>
internal sealed class DryRunWorkers(JobSetup setup, JobRunner runner, RemoteData remote, Func<string, bool> isOwn, Action opened)
{
    // The errors of an engine with another name would count as those of the user's code.
    private const string BuiltInEngine = "onnx";

    private readonly JobPlan _placeholder = PlaceholderModel.In(setup.Plan);

    /// <summary>False if the shape of the rows is unknown. No worker then opens the job's model.</summary>
    public required bool HasRows { get; init; }

    /// <summary>True if some datasets are on the gateways, or have faults that stop the job.</summary>
    public required bool IsPartial { get; init; }

    private JobSpec Job => setup.Plan.Job;

    /// <summary>Returns the workers' errors, first those of roles with rows. Apart from faults of data, a role has at most one.</summary>
    public async Task<IEnumerable<(WorkerPlan Worker, FlameEdgeException Error)>> OpenAsync(CancellationToken cancellationToken)
    {
        var workers = setup
            .Plan.Workers.OrderBy(worker => worker.Dataset is { } id && CanLoad(id) ? 0 : 1)
            .ToLookup(static worker => worker.Role);
        RoleSpec[] roles = [.. Job.Graph.Roles.OrderBy(static role => !role.IsDataConsumer)];
        var errors = new List<(WorkerPlan, FlameEdgeException)>[roles.Length];
        await Parallel.ForAsync(0, roles.Length, cancellationToken, async (at, token) =>
            errors[at] = await OpenAsync(roles[at], workers[roles[at].Name], token)
        );
        return errors.SelectMany(static ofRole => ofRole);
    }

    private async Task<List<(WorkerPlan, FlameEdgeException)>> OpenAsync(
        RoleSpec role,
        IEnumerable<WorkerPlan> workers,
        CancellationToken cancellationToken
    )
    {
        using var models = new SharedModels();
        List<(WorkerPlan, FlameEdgeException)> errors = [];
        var opens = CanOpen(role);
        var isFirst = true;

        // Each site reads all of a stored stream, and the last one shows whether that has enough sites.
        var chosen = role.Program == Programs.Site && Job.Canoe.Stream is not null ? workers.TakeLast(1) : workers;
        foreach (var batch in chosen.Chunk(Environment.ProcessorCount))
        {
            foreach (var (worker, rows) in Array.ConvertAll(batch, worker => (worker, RowsAsync(worker, isFirst, cancellationToken))))
            {
                var start = new Start(worker, role, rows, models, isFirst);
                var isOpened = opens && (worker.Dataset is not { } id || CanLoad(id) || (isFirst && (IsPartial || !HasRows)));
                var error = isOpened ? await ErrorOfAsync(start, cancellationToken) : null;
                errors.AddRange(new[] { error, await ErrorOfAsync(rows) }.OfType<FlameEdgeException>().Select(one => (worker, one)));
                opens &= error is null or DatasetException;
                isFirst &= error is not null;
                opened();
            }
        }

        return errors;
    }

    // A site reads its stream or follows its telemetry before it does anything else.
    private bool CanOpen(RoleSpec role) =>
        Programs.BuiltIn.Contains(role.Program)
        && !isOwn(role.Program)
        && !(role.Program == Programs.Site && (remote.HasStream || (Job.Canoe.IsLive && IsPartial)));

    private bool CanLoad(DatasetId id) => HasRows && !remote.Datasets.Contains(id) && !runner.Data.Faults.ContainsKey(id);

    // If the worker's rows are not here, those of any other dataset show whether it can open the model.
    private async Task<Dataset?> RowsAsync(WorkerPlan worker, bool isFirst, CancellationToken cancellationToken)
    {
        var dataset =
            worker.Dataset is not { } id ? null
            : CanLoad(id) ? Job.Datasets[id]
            : isFirst && IsPartial ? remote.Used.Where(other => CanLoad(other.Id)).Select(other => Job.Datasets[other.Id]).FirstOrDefault()
            : null;
        return dataset is null ? null : await runner.Data.LoadAsync(dataset, cancellationToken);
    }

    private static async Task<FlameEdgeException?> ErrorOfAsync(Task work)
    {
        try
        {
            await work;
            return null;
        }
        catch (FlameEdgeException error)
        {
            return (error as UserCodeException)?.WithDetail() ?? error;
        }
    }

    private async Task<FlameEdgeException?> ErrorOfAsync(Start start, CancellationToken cancellationToken)
    {
        // A user's optimizer or rule may need tensors that the placeholder lacks.
        var error = await ErrorOfAsync(RunAsync(start, cancellationToken));
        return error is UserCodeException && !HasModel(start) ? null : error;
    }

    private async Task RunAsync(Start start, CancellationToken cancellationToken)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var compute = new ComputeGate { BeforeWork = Stop };
        try
        {
            await runner.RunRoleAsync(ContextOf(start, compute, Stop), stopping.Token);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            cancellationToken.ThrowIfCancellationRequested();
        }

        void Stop()
        {
            stopping.Cancel();
            stopping.Token.ThrowIfCancellationRequested();
        }
    }

    private bool HasModel(Start start) => HasRows && (start.IsFirst || start.Worker.Dataset is not null);

    private RoleContext ContextOf(Start start, ComputeGate compute, Action stop)
    {
        var channels = runner
            .EndsOf(start.Worker)
            .ToDictionary(static end => end.Endpoint.Channel, IChannel (end) => new DryRunChannel(end.Endpoint, stop));
        return runner.ContextOf(start.Worker, EngineOf(start, stop), channels, compute) with
        {
            Plan = HasModel(start) ? setup.Plan : _placeholder,
            Simulation = start.Models,

            // As on a fleet, an aggregator then needs no rows of its trainers.
            HasAllData = HasRows && !IsPartial,
            LoadAsync = async (id, token) =>
            {
                var rows = id == start.Worker.Dataset ? await start.Rows : await LoadAsync(Job.Datasets[id], token);
                if (rows is null)
                {
                    stop();
                }

                return rows!; // Without rows, stop has thrown.
            },
            LoadRowsAsync = LoadAsync,
        };
    }

    private IEngine EngineOf(Start start, Action stop)
    {
        if (!HasModel(start))
        {
            return new PlaceholderEngine(BuiltInEngine);
        }

        var engine = WorkerEngine.Of(setup, start.Worker);
        return !start.IsFirst ? new PlaceholderEngine(engine.Name, opening: stop)
            : start.Role.Program is Programs.Aggregator or Programs.AsynchronousAggregator && HasModelOfTrainers(start.Role)
                ? new PlaceholderEngine(engine.Name)
            : engine;
    }

    // True if a trainer opens the model with the aggregator's arguments, and nothing of the user looks at its tensors.
    private bool HasModelOfTrainers(RoleSpec aggregator) =>
        Job.Model is { Input: null, Classes: null, Method.Learns: true, NeedsModule: false }
        && !Job.OwnKindsOf(aggregator).Any()
        && Job.Graph.Roles.Any(role =>
            role.Program is Programs.Trainer or Programs.HybridTrainer
            && CanOpen(role)
            && Job.TrainingOf(role.Name) == Job.TrainingOf(aggregator.Name)
        );

    // A dataset that is not here has no rows.
    private Task<Dataset> LoadAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        var description = runner.Data.Description;
        return CanLoad(dataset.Id)
            ? runner.Data.LoadAsync(dataset, cancellationToken)
            : Task.FromResult(
                new Dataset(
                    dataset.Id.Value,
                    description?.SampleShape ?? [1],
                    description?.Count ?? 1,
                    ReadOnlyMemory<float>.Empty,
                    ReadOnlyMemory<int>.Empty
                )
            );
    }

    /// <param name="Rows">The worker's rows; null if none can be loaded.</param>
    /// <param name="Models">The opened models of its role.</param>
    /// <param name="IsFirst">True until a worker of the role has opened without an error.</param>
    private sealed record Start(WorkerPlan Worker, RoleSpec Role, Task<Dataset?> Rows, SharedModels Models, bool IsFirst);
}
