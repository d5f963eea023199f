using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>A client's rows, the engine's model for them, and the client's side of the optimizer.</summary>
internal sealed class LocalModel : IDisposable
{
    private readonly ModelSpec _model;

    private LocalModel(RoleContext context, ModelSpec model, Dataset rows, OwnModel? own = null)
    {
        Context = context;
        Cores = new(context);
        _model = model;
        Rows = rows;
        var training = ClientStep.With(context.Job.Optimizer, context.Training);

        // Only this engine's models are known to keep no state except their parameters.
        Trainer = own
            ?? (
                context is { Simulation: { } shared, Engine.Name: "onnx" }
                    ? shared.Open(model, rows, training, () => Open(training))
                    : Open(training)
            );
        Step = new ClientStep(context.Job.Optimizer, context.Training, Trainer);
        Update = Features.UpdatesOf(context.Job, Trainer)?.Layout ?? Step.Travel;
    }

    /// <summary>The client's context.</summary>
    public RoleContext Context { get; }

    /// <summary>Runs the client's training and scoring.</summary>
    public TrainerCores Cores { get; }

    /// <summary>The training rows; empty with a loop. A part that holds some back replaces them before the first round.</summary>
    public Dataset Rows { get; set; }

    /// <summary>The user's own loop, which has the rows and trains in place of an engine; null for other kinds of model.</summary>
    public LocalLoop? Loop { get; private set; }

    /// <summary>The weight of this client's updates.</summary>
    public long Weight => WeightOf(Loop?.Rows ?? Rows.Count);

    /// <summary>The engine's model.</summary>
    public ITrainer Trainer { get; }

    /// <summary>The optimizer's side of a round.</summary>
    public ClientStep Step { get; }

    /// <summary>The layout of this client's updates.</summary>
    public ParameterLayout Update { get; }

    /// <summary>Loads the rows and opens the model.</summary>
    /// <exception cref="TopologyException">The job names no model, or the worker has no dataset.</exception>
    public static async Task<LocalModel> OpenAsync(RoleContext context, CancellationToken cancellationToken)
    {
        var model = context.Job.Model
            ?? throw new TopologyException(
                $"job '{context.Job.Name}' names no model: add a section 'model', such as: model: {{ kind: softmax }}"
            );
        var dataset = context.Worker.Dataset
            ?? throw new TopologyException(
                $"{context.Worker.Id} trains but has no dataset: set isDataConsumer on role '{context.Worker.Role}'"
            );
        if (
            !model.Method.RunsUserCode
            && context.Training is { Steps: { } steps, BatchSize: { } batch }
            && context.Floor.Withholds((long)steps * batch)
        )
        {
            throw new TopologyException(
                $"training.steps times batchSize is only {steps * batch}, and {context.Floor.Rule}. Raise one of the two"
            );
        }

        return model.Method.RunsUserCode
            ? await WithLoopAsync(context, model, cancellationToken)
            : new LocalModel(context, model, await context.LoadAsync(dataset, cancellationToken));
    }

    /// <summary>Opens another model of the same kind for the same rows; the caller disposes it.</summary>
    public ITrainer Open(TrainingSpec training) => Features.OpenModel(Context, _model, Rows.SampleShape, Rows.ClassCount, training);

    /// <summary>Sets the learning rate of a round, if the job lets it fall.</summary>
    public void BeginRound(int round)
    {
        if (Context.Training.LearningRateDecay?.ShareIn(round, Context.Job.Rounds.Count) is { } share)
        {
            Trainer.ScaleLearningRate(share);
            Step.RateFactor = share;
        }
    }

    /// <summary>The weight of a change that was trained on this many rows.</summary>
    public long WeightOf(int rows) => Context.Job.CountsAlike ? 1 : rows;

    /// <summary>
    /// The seed of a round's training. Another ticket or plan gives another seed, so that the client draws other samples.
    /// </summary>
    public ulong SeedOf(int round, int ticket = 0, int plan = 0) =>
        Seeds.Derive(
            Context.Job.Seed,
            ticket == 0 ? Context.Worker.Id.Value
                : plan == 0 ? $"{Context.Worker.Id}#{ticket}"
                : $"{Context.Worker.Id}#{ticket}.{plan}",
            round
        );

    /// <inheritdoc/>
    public void Dispose() => Trainer.Dispose();

    private static async Task<LocalModel> WithLoopAsync(RoleContext context, ModelSpec model, CancellationToken cancellationToken)
    {
        var own = OwnModel.Open(model);
        try
        {
            var noRows = new Dataset(model.Kind, [1], 1, ReadOnlyMemory<float>.Empty, ReadOnlyMemory<int>.Empty);
            var local = new LocalModel(context, model, noRows, own);
            local.Loop = await LocalLoop.OpenAsync(context, own, local.Cores, cancellationToken);
            return local;
        }
        catch
        {
            own.Dispose();
            throw;
        }
    }
}
