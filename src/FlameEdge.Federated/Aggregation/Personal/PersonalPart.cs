using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Models;

namespace FlameEdge.Federated.Aggregation.Personal;

/// <summary>
/// The trainer's part for personal models. It updates the personal model around the shared model's training, and reports it at the end.
/// </summary>
internal sealed class PersonalPart(LocalModel local, PersonalTraining training) : TrainerPart
{
    private int _lastRound;

    /// <inheritdoc/>
    public override IReadOnlyList<StateVector> Carried => training.State;

    /// <summary>Creates the part, and holds out the rows that score the models. Null if the job has no personal models.</summary>
    /// <exception cref="TopologyException">The model has no such tensor, or the engine does not support the method.</exception>
    public static PersonalPart? For(LocalModel local)
    {
        var context = local.Context;
        if (context.Job.Personal is not { } spec)
        {
            return null;
        }

        Dataset? held = null;
        if (spec.HoldOut > 0)
        {
            (local.Rows, held) = RowSplit.Of(
                local.Rows,
                spec.HoldOut,
                Seeds.Derive(context.Job.Seed, $"{context.Worker.Id}#held-out", 0),
                context.Floor
            );
        }

        return new(
            local,
            new PersonalTraining(spec, context, local.Trainer.Layout, local.Rows, held is { Count: > 0 } ? held : null, local.Open)
        );
    }

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken)
    {
        var length = local.Trainer.Layout.Length;
        var model = round.Received.Span[..length];
        round.Start = training.Begin(model);
        var result = next();
        training.Complete(local.Trainer, model, round.Change.Values[..length], round.Number, cancellationToken);
        _lastRound = round.Number;
        return result;
    }

    /// <inheritdoc/>
    public override async Task EndAsync(CancellationToken cancellationToken)
    {
        var context = local.Context;
        if (
            await context.Compute.RunAsync(
                context.Training.Threads,
                () => training.Finish(local.Trainer, cancellationToken),
                cancellationToken
            ) is
            { } model
        )
        {
            context.Observer.PersonalModelEnded(context.Worker.Id, model with { Description = context.Description, Round = _lastRound });
            CrashPoint.Reach("personal-ended");
        }
    }

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        training.Dispose();
        return base.DisposeAsync();
    }
}
