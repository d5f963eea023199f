using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Hosting;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Declared;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loops;
using FlameEdge.Running;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>
/// Takes the steps that a run takes before round 1, and continues after a fault. It stores nothing, and starts no loop or role of the user.
/// </summary>
internal sealed class DryRun
{
    private readonly List<JobFault> _faults = [];
    private readonly List<(WorkerId Worker, JobFault Fault)> _absences = [];
    private readonly RemoteData _remote;
    private readonly JobSetup _setup;
    private readonly JobRunner _runner;
    private readonly Action<double> _progress;
    private int _finishedSteps;

    /// <param name="engines">The available engines, the preferred one first.</param>
    /// <param name="needsTwoClasses">See <see cref="JobSetup.NeedsTwoClasses"/>.</param>
    /// <param name="progress">Receives the finished share of the work, on any thread.</param>
    public DryRun(
        JobPlan plan,
        RemoteData remote,
        IReadOnlyList<IEngine> engines,
        DatasetLoader loader,
        bool needsTwoClasses,
        Action<double> progress
    )
    {
        _remote = remote;
        _progress = progress;
        IChannelBackend unopened = new MemoryChannelBackend(new MemoryHub());
        _setup = new()
        {
            Plan = remote.WithLocalScales(plan),
            Roles = StandardRoles.Catalog(),
            Engines = engines,
            LoadAsync = (spec, token) => loader.ReadAsync(spec, ready => ready.Load(spec), token),
            Datasets = new TelemetryDatasets(null, TimeSpan.Zero, new LocalDatasets(new FileDatasets(loader), remote, Advance)),
            State = NoState.Instance,
            Backends = plan
                .Job.Graph.Channels.Select(channel => channel.Backend ?? plan.Job.Backend)
                .Distinct(StringComparer.Ordinal)
                .ToDictionary(static name => name, _ => unopened, StringComparer.Ordinal),
            Observer = new ObserverGroup(),
            NeedsTwoClasses = needsTwoClasses,
        };
        _runner = new(_setup);
    }

    /// <summary>The faults in the order of a run, which ends with the first one.</summary>
    public IReadOnlyList<JobFault> Faults => _faults;

    /// <summary>The workers whose datasets have faults, if the others are enough for a round.</summary>
    public IReadOnlyList<(WorkerId Worker, JobFault Fault)> Absences => _absences;

    /// <summary>The description of the data, once they are read; null if none can be read here.</summary>
    public DataDescription? Description => _runner.Data.Description;

    private JobSpec Job => _setup.Plan.Job;

    /// <summary>Takes only the steps that read the data, and returns their description; null if no data can be read here.</summary>
    public DataDescription? Describe(CancellationToken cancellationToken)
    {
        Wait(AgreeAsync, cancellationToken);
        return Description;
    }

    /// <summary>Takes all steps.</summary>
    /// <param name="isOwn">True for the name of a program that the user has added or replaced.</param>
    public void Run(Func<string, bool> isOwn, CancellationToken cancellationToken) =>
        Wait(token => RunAsync(isOwn, token), cancellationToken);

    // On the pool, the steps do not need the synchronization context of the waiting thread.
    private static void Wait(Func<CancellationToken, Task> steps, CancellationToken cancellationToken) =>
        Task.Run(() => steps(cancellationToken), cancellationToken).GetAwaiter().GetResult();

    private async Task RunAsync(Func<string, bool> isOwn, CancellationToken cancellationToken)
    {
        var local = _setup.Plan.Workers.Where(worker => worker.Dataset is { } id ? !_remote.Datasets.Contains(id) : _remote.Names is []);
        Guard(() => WorkerLosses.Require(_setup, local));
        var faultsBefore = _faults.Count;
        await AgreeAsync(cancellationToken);
        var isPartial = _remote.Names.Count > 0 || _faults.Count > faultsBefore;
        var hasRows = _runner.Data.Description is not null || !(isPartial || Job.Method.RunsUserCode);
        if (Job.Model is { Method.RunsUserCode: true } own)
        {
            CheckLoops(own);
        }
        else if (!hasRows)
        {
            CheckWithoutRows();
        }

        var workers = new DryRunWorkers(_setup, _runner, _remote, isOwn, Advance) { HasRows = hasRows, IsPartial = isPartial };
        foreach (var (worker, error) in await workers.OpenAsync(cancellationToken))
        {
            Add(error, worker);
        }

        if (_faults.Count == 0)
        {
            Guard(() => JobSizes.Require(Job, MessageRoute.OfFleet, Description));
        }
    }

    private async Task AgreeAsync(CancellationToken cancellationToken)
    {
        var data = _runner.Data;
        await GuardAsync(() => data.SurveyAsync(Environment.ProcessorCount, cancellationToken));
        var faults = data.Faults.ToDictionary(
            static fault => fault.Key,
            fault => new JobFault(new DatasetException(fault.Value), Job.Datasets[fault.Key])
        );
        var isPartial = _remote.Datasets.Count > 0;
        try
        {
            data.RequireQuorum();
            _absences.AddRange(
                _setup
                    .Plan.Workers.Where(worker => data.Absences.ContainsKey(worker.Id))
                    .Select(worker => (worker.Id, faults[worker.Dataset!.Value])) // Only a worker with a dataset is absent.
            );
        }
        catch (DatasetException error)
        {
            // A run shows only the first few faults, but it lists all tables that need a code page in one.
            var isList = EncodingFault.IsIn(error.Message);
            var listed = faults.Values.ToLookup(fault => isList && EncodingFault.IsIn(fault.Error.Message));
            _faults.AddRange([.. listed[true].Take(1).Select(fault => fault with { Error = error }), .. listed[false]]);
            isPartial = true;
        }

        await GuardAsync(() => data.DescribeAsync(isPartial, cancellationToken));
        foreach (var source in data.Reports.Where(source => !faults.ContainsKey(new(source.From))))
        {
            Guard(() => DataRefusals.RequireSameUnits(source.Report), Job.Datasets[new(source.From)]);
        }
    }

    // WorkerLoops checks these before it starts the loops.
    private void CheckLoops(ModelSpec own)
    {
        if (own.Path is not null)
        {
            Guard(() => OwnModel.Check(own));
        }

        foreach (var dataset in _remote.Used.Where(dataset => !_remote.Datasets.Contains(dataset.Id)))
        {
            Guard(() => _setup.Loops.PathOf(dataset), dataset);
        }
    }

    // The model's input is unknown. The model must still fit some machine, and its file must exist, because it is sent with the job.
    private void CheckWithoutRows()
    {
        if (Job.Model is not { } model || _faults.Exists(static fault => fault.Error is ModelMismatchException))
        {
            return;
        }

        Guard(() =>
        {
            foreach (var role in Job.Graph.Roles)
            {
                WorkerMemory.Require(model, role, Job.TrainingOf(role.Name), availableBytes: null);
            }
        });
        if (model.Path is { } file && !File.Exists(file))
        {
            Add(new ModelMismatchException($"the model file '{file}' does not exist; correct 'path'"));
        }
    }

    private void Guard(Action step, DatasetSpec? dataset = null)
    {
        try
        {
            step();
        }
        catch (FlameEdgeException error)
        {
            Add(error, dataset: dataset);
        }
    }

    private async Task GuardAsync(Func<Task> step)
    {
        try
        {
            await step();
        }
        catch (FlameEdgeException error)
        {
            Add(error);
        }
    }

    // Several workers meet the same fault, and a broken file also breaks the pools that it belongs to.
    private void Add(FlameEdgeException error, WorkerPlan? worker = null, DatasetSpec? dataset = null)
    {
        if (_faults.Exists(known => error.Message.StartsWith(known.Error.Message, StringComparison.Ordinal)))
        {
            return;
        }

        dataset ??= worker?.Dataset is { } id ? Job.Datasets[id] : null;
        _faults.Add(new(error, error is DatasetException ? dataset ?? NamedIn(error.Message) : null, worker?.Role));
    }

    // A message about data begins with its file or dataset.
    private DatasetSpec? NamedIn(string message) =>
        _remote.Used.FirstOrDefault(dataset =>
            message.StartsWith($"dataset '{dataset.Id}'", StringComparison.Ordinal)
            || dataset.Source?.Paths.Any(path => message.StartsWith(path, StringComparison.Ordinal)) == true
        ) ?? (_remote.Used is [var first, ..] ? _remote.Used.FirstOrDefault(dataset => dataset.Id != Job.Evaluation, first) : null);

    private void Advance() =>
        _progress(Interlocked.Increment(ref _finishedSteps) / (double)(_remote.Used.Count + _setup.Plan.Workers.Count));
}
