using FlameEdge.Channels;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Models;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated;

/// <summary>The model of a top aggregator: its values, their hash, the optimizer's step, and the copy that the workers hold.</summary>
internal sealed class GlobalModel
{
    private readonly RoleContext _context;
    private readonly ITrainer _trainer;
    private readonly IChannel _channel;
    private readonly IOwnUpdates? _ownUpdates;
    private ModelWriter _writer;
    private ParameterSet? _spare;

    /// <param name="trainer">The opened model, which the caller disposes.</param>
    /// <param name="channel">The channel on which the model is sent.</param>
    public GlobalModel(RoleContext context, ITrainer trainer, IChannel channel)
    {
        _context = context;
        _trainer = trainer;
        _channel = channel;
        Module = ModuleTensors.ForCheckpoint(context.Job.Model, trainer);
        _writer = NewWriter();
        _ownUpdates = Features.UpdatesOf(context.Job, trainer, context.Description);
        Server = new ServerStep(context.Job, trainer.Layout, _ownUpdates);
    }

    public ServerStep Server { get; }

    /// <summary>The tensors of a user's module; null for other models.</summary>
    public ModuleTensors? Module { get; }

    /// <summary>The layout of the model itself.</summary>
    public ParameterLayout Layout => _trainer.Layout;

    /// <summary>The values that are sent: the model itself, and then the optimizer's shared values.</summary>
    public ParameterSet Values
    {
        get => field ?? throw new InvalidOperationException("the model has no values before Initialize or Restore");
        private set
        {
            field = value;
            Hash = value.ContentHash();
        }
    }

    /// <summary>The SHA-256 of <see cref="Values"/>.</summary>
    public string Hash { get; private set; } = string.Empty;

    /// <summary>The model itself, which is scored and returned at the end.</summary>
    public Span<float> Weights => Values.Values[..Layout.Length];

    /// <inheritdoc cref="ModelWriter.Held"/>
    public ParameterSet? Held => _writer.Held;

    /// <summary>Sets the first values of a run.</summary>
    public void Initialize() => Values = TopModel.First(_context, _trainer, Server.Travel);

    /// <summary>Takes the model and the optimizer's state from the values of a checkpoint.</summary>
    public void Restore(ParameterSet kept) => Values = Server.Resume(kept);

    /// <summary>Continues a stored run, also with the copy that its workers hold.</summary>
    public void Resume(StoredRun stored)
    {
        Restore(stored.Model);
        if (stored.Held is { } held)
        {
            _writer.Resume(held);
        }
    }

    /// <summary>Continues from an earlier round's values. They are not one round's change away from the workers' copy.</summary>
    public void RollBack(ParameterSet kept)
    {
        _writer = NewWriter();
        Restore(kept);
    }

    /// <summary>Encodes the model for the workers, who hold it from then on.</summary>
    public OutgoingModel Encode() => _writer.Next(Values, Hash);

    /// <summary>Encodes the whole model for a single request. <see cref="Held"/> stays as it is.</summary>
    public OutgoingModel EncodeStandalone() => NewWriter().Next(Values, Hash);

    /// <summary>Replaces the values with those of the next round.</summary>
    /// <param name="sent">The model that the round has sent.</param>
    /// <param name="endsSends">True if all sends of a round's model end with the round.</param>
    /// <param name="step">Reads the present values, and writes the next ones. Both may be one buffer.</param>
    public async Task AdvanceAsync(OutgoingModel sent, bool endsSends, Func<ParameterSet, ParameterSet, Task> step)
    {
        // The model is not changed in place while it may still be in transit. The previous model's buffer is free if sends end with
        // their round.
        var next = sent.IsView ? _spare ?? new ParameterSet(Values.Layout) : Values;
        await step(Values, next);
        Layout.KeepVariancesPositive(next.Values);
        _spare = sent.IsView && endsSends ? Values : null;
        Values = next;
    }

    /// <summary>The run's result without the optimizer's values, and what writes it as a file.</summary>
    public (ParameterSet Result, IModelExporter? Exporter) Export()
    {
        var result = Server.Travel == Layout ? Values : new ParameterSet(Layout, Weights.ToArray());
        return (result, TopModel.ExporterOf(_context.Job, _trainer, result));
    }

    /// <summary>The importance of each feature; null if the learning method gives none.</summary>
    public IReadOnlyList<FeatureShare>? Importance() => _ownUpdates?.ImportanceOf(_context.Description);

    private ModelWriter NewWriter() => new(_context.DownCodecOf(_channel));
}
