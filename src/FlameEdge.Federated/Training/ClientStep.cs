using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Aggregation.Corrections;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Training;

/// <summary>
/// The client's side of the job's optimizer. It corrects gradients, adds values to the update, and carries state from round to round.
/// </summary>
internal sealed class ClientStep : TrainerPart
{
    private readonly ClientCorrection? _correction;
    private readonly ITrainer _trainer;
    private readonly ParameterLayout _model;
    private readonly float[]? _added;

    public ClientStep(OptimizerSpec optimizer, TrainingSpec training, ITrainer trainer)
    {
        (_trainer, _model) = (trainer, trainer.Layout);
        _correction = Optimizers.Of(optimizer).Client?.Invoke(optimizer, training, _model);
        Travel = TravelLayout.Of(optimizer, _model);
        _added = _correction is null or FedProxClient or FedNovaClient ? null : new float[_model.Length];
        if (_added is not null && trainer is not IGradientCorrection)
        {
            throw new TopologyException(
                $"optimizer: {optimizer.Kind} adds to gradients, which this runtime cannot, because its trainer is no "
                    + $"{nameof(IGradientCorrection)}; use fedavg or fedprox, or set training.runtime to onnx or torch"
            );
        }
    }

    /// <summary>The layout of the model and of the optimizer state that is sent with it.</summary>
    public ParameterLayout Travel { get; }

    /// <summary>The state that the optimizer carries from round to round. It is stored before the state of other parts.</summary>
    public IReadOnlyList<StateVector> State => _correction?.State ?? [];

    /// <summary>The share of the learning rate in this round.</summary>
    public double RateFactor { get; set; } = 1;

    /// <summary>Adds the optimizer's proximal term to the training settings. Open the trainer with the result.</summary>
    public static TrainingSpec With(OptimizerSpec optimizer, TrainingSpec training) =>
        Optimizers.Of(optimizer).Pull is { } pull ? training with { Proximal = pull(optimizer) } : training;

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken) =>
        Train(round.Received.Span, round.Start.Span, round.Change.Values, next);

    /// <summary>Completes an update that begins with the change of a user's own loop.</summary>
    /// <param name="update">Has the layout <see cref="Travel"/>.</param>
    public void Complete(Span<float> update, int steps)
    {
        if (_correction is FedNovaClient nova)
        {
            update[^1] = (float)nova.Normalize(update[.._model.Length], steps, RateFactor);
        }
    }

    /// <summary>Trains from the received values and writes the update.</summary>
    /// <param name="received">The model and the optimizer state that was sent with it.</param>
    /// <param name="start">The model that training starts from; empty for the received one.</param>
    /// <param name="update">Has the layout <see cref="Travel"/>.</param>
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

        // The change will overwrite the trained values, so copy them first.
        var trained = ArrayPool<float>.Shared.Rent(_model.Length);
        try
        {
            change.CopyTo(trained);
            var work = new LocalWork
            {
                Received = own,
                Trained = trained.AsSpan(0, _model.Length),
                Steps = result.Steps,
                RateFactor = RateFactor,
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
