using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>The own loops of this process. They start before any worker, so that a slow start costs no worker's patience.</summary>
internal sealed class WorkerLoops(JobSetup setup) : IAsyncDisposable
{
    private readonly Dictionary<WorkerId, ILoop> _loops = [];

    /// <summary>Finds a job's trainer.</summary>
    /// <exception cref="TopologyException">This process does not have it.</exception>
    public static OpenLoop Find(ModelSpec model, LoopSetup loops, KindCatalog kinds)
    {
        var name = model.Trainer ?? throw new TopologyException("model: trainer is missing; name the loop");
        string[] known = [.. loops.Commands.Keys.Union(kinds.Names(BuiltInKinds.Trainer), StringComparer.Ordinal)];
        var hint = NearestName.Of(name, known) is { } nearest ? $" (did you mean '{nearest}'?)" : "";
        return loops.Commands.GetValueOrDefault(name)
            ?? kinds.Find<OpenLoop>(BuiltInKinds.Trainer, name)
            ?? throw new TopologyException(
                $"the job needs the trainer '{name}', "
                    + $"but this program has {(known.Length == 0 ? "none" : string.Join(", ", known))}{hint}; "
                    + $"give its command, such as --trainer '{name}=python3 train.py', or call AddTrainer in C#"
            );
    }

    /// <summary>The started loop of a worker; null if it has none.</summary>
    public ILoop? Of(WorkerId worker) => _loops.GetValueOrDefault(worker);

    /// <summary>Starts the loops of those workers that train. Does nothing for a model of another kind.</summary>
    /// <exception cref="FlameEdgeException">The trainer, a dataset or the model file is missing, or the user's code fails.</exception>
    public async Task StartAsync(IEnumerable<WorkerPlan> workers, CancellationToken cancellationToken)
    {
        var learners = workers.Where(static worker => worker.Dataset is not null).ToList();
        if (setup.Plan.Job.Model is not { Method.RunsUserCode: true } model || learners.Count == 0)
        {
            return;
        }

        var missingFile = setup.Loops.WritesFirstWeights && !File.Exists(model.Path) ? model.Path : null;
        if (missingFile is null)
        {
            OwnModel.Open(model).Dispose();
        }

        var open = Find(model, setup.Loops, setup.Roles.Kinds);
        learners.ForEach(worker => _loops[worker.Id] = open(SiteOf(worker, model)));

        // Each start has a time limit, so no more run at once than the cores can serve.
        setup.Lacks($"waits until the trainer '{model.Trainer}' has started");
        await Parallel.ForEachAsync(_loops.Values, cancellationToken, static (loop, token) => new(loop.StartAsync(token)));
        setup.Lacks(null);
        if (missingFile is not null)
        {
            await SaveAsync(_loops[learners[0].Id], missingFile, cancellationToken);
        }
    }

    /// <summary>Ends all loops side by side.</summary>
    public async ValueTask DisposeAsync() => await Task.WhenAll(_loops.Values.Select(static loop => loop.DisposeAsync().AsTask()));

    // A resumed run needs the same file, so it appears whole or not at all.
    private static async Task SaveAsync(ILoop loop, string path, CancellationToken cancellationToken)
    {
        using var file = new PendingFile(path);
        try
        {
            await loop.SaveAsync(file.Stream, cancellationToken);
            file.Commit();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw DurableFile.Unwritable(path, error);
        }
    }

    private LoopSite SiteOf(WorkerPlan worker, ModelSpec model) =>
        new()
        {
            Trainer = model.Trainer ?? "",
            Worker = worker.Id,
            Data = worker.Dataset is { } id ? setup.Loops.PathOf(setup.Plan.Job.Datasets[id]) : null,
            Settings = model.Settings ?? "{}",
            Folder = setup.Loops.Folder(),
            Threads = setup.Plan.Job.TrainingOf(worker.Role).Threads,
            Rounds = setup.Plan.Job.Rounds,
            Time = setup.Time,
            Log = line => setup.LogLocally(worker.Id, line),
            Say = line =>
            {
                setup.Observer.Say(worker.Id, line);
                setup.LocalLog?.Invoke(worker.Id, line);
            },
        };
}
