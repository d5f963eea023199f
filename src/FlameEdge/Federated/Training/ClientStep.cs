using System.Buffers;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Aggregation.Corrections;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>A client's side of the job's optimizer around its local steps: what it adds to its gradients, what it sends beside its change, and what it carries from round to round.</summary>
internal sealed class ClientStep : TrainerPart
{
    private readonly IClientCorrection? _correction;
    private readonly ITrainer _trainer;
    private readonly ParameterLayout _model;
    private readonly float[]? _added;

    /// <param name="optimizer">The job's.</param>
    /// <param name="training">This worker's.</param>
    /// <param name="trainer">The engine's model.</param>
    public ClientStep(OptimizerSpec optimizer, TrainingSpec training, ITrainer trainer)
    {
        (_trainer, _model) = (trainer, trainer.Layout);
        _correction = Optimizers.Of(optimizer).Client?.Invoke(optimizer, training, _model);
        Travel = TravelLayout.Of(optimizer, _model);
        _added = _correction is null or FedProxClient or FedNovaClient ? null : new float[_model.Length];
    }

    /// <summary>The model and what travels with it.</summary>
    public ParameterLayout Travel { get; }

    /// <summary>What the optimizer carries from round to round; stored before all that other parts carry.</summary>
    public IReadOnlyList<StateVector> State => _correction?.State ?? [];

    /// <summary>The training settings with the pull of the optimizer in them: what the trainer is opened with.</summary>
    public static TrainingSpec With(OptimizerSpec optimizer, TrainingSpec training) =>
        Optimizers.Of(optimizer).Pull is { } pull ? training with { Proximal = pull(optimizer) } : training;

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken) =>
        Train(round.Received.Span, round.Start.Span, round.Change.Values, next);

    /// <summary>Trains from what was received and writes what is to be sent.</summary>
    /// <param name="received">The model, and what travelled with it.</param>
    /// <param name="start">What the steps begin with; empty for the received model.</param>
    /// <param name="update">Of <see cref="Travel"/>.</param>
    /// <param name="train">The local steps.</param>
    public TrainingResult Train(ReadOnlySpan<float> received, ReadOnlySpan<float> start, Span<float> update, Func<TrainingResult> train)
    {
        var own = received[.._model.Length];
        var beside = received[_model.Length..];
        _trainer.Load(start.IsEmpty ? own : start);
        if (_added is not null && _trainer is IGradientCorrection corrected)
        {
            corrected.SetCorrection(_correction!.Begin(beside, _added) ? _added : default);
        }

        var result = train();
        var change = update[.._model.Length];
        var further = update[_model.Length..];
        _trainer.Save(change);
        if (_correction is null)
        {
            ParameterMath.Delta(own, change, change);
            return result;
        }

        // Where the change is written what was trained stands: it is read before.
        var trained = ArrayPool<float>.Shared.Rent(_model.Length);
        try
        {
            change.CopyTo(trained);
            var work = new LocalWork
            {
                Received = own,
                Trained = trained.AsSpan(0, _model.Length),
                Steps = result.Steps,
            };
            var amount = _correction.Complete(work, change, _correction.SendsSecond ? further : default);
            if (further.Length == 1)
            {
                further[0] = (float)amount;
            }
        }
        finally
        {
            ArrayPool<float>.Shared.Return(trained);
        }

        return result;
    }
}
