using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Ring;

/// <summary>A ring member's local training. It is the same with and without an aggregator above the ring.</summary>
internal sealed class LocalTraining : IDisposable
{
    private readonly LocalModel _local;

    private LocalTraining(LocalModel local)
    {
        _local = local;
        if (local.Step.Travel != Layout || local.Step.State.Count > 0)
        {
            throw new TopologyException(
                $"optimizer '{local.Context.Job.Optimizer.Kind}' sends more than a change, which is not possible in a ring; "
                    + "use fedavg, fedavgm, fedadagrad, fedadam, fedyogi or fedprox"
            );
        }
    }

    /// <summary>The engine's model.</summary>
    public ITrainer Trainer => _local.Trainer;

    /// <summary>The layout of the model. A ring sends no other values.</summary>
    public ParameterLayout Layout => Trainer.Layout;

    /// <summary>The weight of this member's change.</summary>
    public long Samples => _local.Weight;

    /// <inheritdoc cref="LocalModel.Cores"/>
    public TrainerCores Cores => _local.Cores;

    /// <inheritdoc cref="LocalModel.Loop"/>
    public LocalLoop? Loop => _local.Loop;

    /// <summary>Loads the model and the training data.</summary>
    /// <exception cref="TopologyException">The job uses a feature that a ring does not support.</exception>
    /// <exception cref="ModelMismatchException">The rows have another number of features than the job's model.</exception>
    public static async Task<LocalTraining> OpenAsync(RoleContext context, CancellationToken cancellationToken)
    {
        var local = await LocalModel.OpenAsync(context, cancellationToken);

        // A member that learns alone would otherwise give its ring a model that the others cannot use.
        if (local is { Loop: null, Rows.SampleShape: [var own] } && context.Job.Model?.Input is [var wanted] && own != wanted)
        {
            local.Dispose();
            throw new ModelMismatchException(
                $"the rows of {context.Worker.Id} have {own} features, but model.input is {wanted}: correct its data, or the job"
            );
        }

        return new(local);
    }

    /// <summary>Trains like a trainer below an aggregator, with the same random draws for the same worker and round.</summary>
    public async Task<RingChange> TrainAsync(ParameterSet from, int round, CancellationToken cancellationToken)
    {
        var context = _local.Context;
        var seed = _local.SeedOf(round);
        _local.BeginRound(round);
        var change = new float[Layout.Length];
        Cores.Restart();
        var began = context.Time.GetTimestamp();
        var result = await Cores.RunAsync(
            () =>
                Loop?.Train(round, seed, from.Memory, change, cancellationToken)
                ?? _local.Step.Train(from.Values, default, change, () => Trainer.Train(_local.Rows, seed, cancellationToken)),
            cancellationToken
        );
        TrainingMetrics.Record(context, context.Time.GetElapsedTime(began));
        await context.LearnedAsync(cancellationToken);
        return new(change, _local.WeightOf(result.Samples), double.IsFinite(result.Loss) ? result.Loss : null)
        {
            Statistics = Layout.Statistics,
            Cores = Cores.Report(),
        };
    }

    public void Dispose() => _local.Dispose();
}
