using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation.Personal;

/// <summary>
/// A client's own model around its rounds. What it carries from round to round is kept with the update it belongs to (<see cref="CarriedVectors"/>), so that a killed client repeats a round from the
/// same model. Not thread-safe.
/// </summary>
internal sealed class PersonalTraining : IDisposable
{
    // Of the vector beside the model.
    private const int Begun = 0, SharedAccuracy = 1, SharedLoss = 2, OwnAccuracy = 3, OwnLoss = 4, Numbers = 5;

    // Of each measured value: mae, rmse and r2 of the shared model, then of the own one.
    private const int NumberFigures = 3;
    private readonly PersonalSpec spec;
    private readonly RoleContext context;
    private readonly Dataset data;
    private readonly Dataset? heldOut;
    private readonly ParameterLayout layout;
    private readonly float[] scratch;
    private readonly float[] story;
    private readonly LocalHeads? heads;
    private readonly Ditto? ditto;
    private readonly ITrainer? apart;
    private readonly Memory<float> own;

    /// <param name="spec">The job's.</param>
    /// <param name="context">The client's.</param>
    /// <param name="layout">The model's.</param>
    /// <param name="data">The rows that are learned from.</param>
    /// <param name="heldOut">Those that score the models; null for none.</param>
    /// <param name="open">Opens another trainer for them.</param>
    /// <exception cref="TopologyException">The model has no such tensor, or the engine cannot.</exception>
    public PersonalTraining(PersonalSpec spec, RoleContext context, ParameterLayout layout, Dataset data, Dataset? heldOut, Func<TrainingSpec, ITrainer> open)
    {
        this.spec = spec;
this.context = context;
this.layout = layout;
this.data = data;
this.heldOut = heldOut;
scratch = new float[layout.Length];
        story = new float[Numbers + (2 * NumberFigures * (data.Measured?.Labels.Count ?? 0))];
        switch (spec.Kind)
        {
            case PersonalSpec.FedPer:
                heads = HeadsOf(spec, layout, scratch);
                own = heads.State[0].Values;
                break;
            case PersonalSpec.Ditto:
                ditto = new Ditto(layout, spec.Lambda, scratch);
                own = ditto.State[0].Values;

                // The pull is the optimizer's of the shared model otherwise.
                apart = open(context.Training with { Proximal = spec.Lambda });
                break;
            default:
                own = new float[layout.Length];
                apart = open(context.Training with { Steps = spec.Steps });
                break;
        }

        State = [new StateVector("personal", own), new StateVector("personal-story", story)];
        if (ditto is not null && apart is not IGradientCorrection)
        {
            throw new TopologyException($"personal: ditto adds to gradients, which the engine '{context.Engine.Name}' cannot; set training.runtime to onnx or torch");
        }
    }

    /// <summary>What a client carries from round to round.</summary>
    public IReadOnlyList<StateVector> State { get; }

    /// <summary>What the shared model's trainer loads in place of the received one; empty for the received one itself.</summary>
    public ReadOnlyMemory<float> Begin(ReadOnlySpan<float> received)
    {
        if (story[Begun] == 0)
        {
            received.CopyTo(own.Span);
            story[Begun] = 1;
        }

        if (heads is null)
        {
            return default;
        }

        received.CopyTo(scratch);
        heads.Personalize(scratch);
        return scratch;
    }

    /// <summary>Ends a round of the shared model's trainer: makes the own model, and takes from the change what stays here.</summary>
    public void Complete(ITrainer trainer, ReadOnlySpan<float> received, Span<float> change, int round, CancellationToken cancellationToken)
    {
        if (heads is not null)
        {
            trainer.Save(scratch);
            heads.Complete(scratch, change);
            scratch.CopyTo(own); // Its other layers as well: predicting here takes both.
        }
        else if (ditto is not null)
        {
            ditto.Begin(received, scratch);
            apart!.Load(ditto.Personal);
            ((IGradientCorrection)apart).SetCorrection(scratch);
            apart.Train(data, Seeds.Derive(context.Job.Seed, $"{context.Worker.Id}#personal", round), cancellationToken);
            apart.Save(scratch);
            ditto.Complete(scratch);
        }
        else
        {
            received.CopyTo(own.Span);
            return;
        }

        Score(apart ?? trainer, received, cancellationToken);
    }

    /// <summary>The own model as the last durable round left it; null where the client never took part.</summary>
    public PersonalModel? Finish(ITrainer trainer, CancellationToken cancellationToken)
    {
        if (story[Begun] == 0)
        {
            return null;
        }

        var last = apart ?? trainer;
        if (spec.Kind == PersonalSpec.FineTune)
        {
            own.CopyTo(scratch);
            last.Load(scratch);
            last.Train(data, Seeds.Derive(context.Job.Seed, $"{context.Worker.Id}#personal", 0), cancellationToken);
            last.Save(own.Span);
            Score(last, scratch, cancellationToken);
        }

        last.Load(own.Span);
        return new(spec.Kind, new ParameterSet(layout, own.ToArray()), Told(SharedAccuracy), Told(OwnAccuracy), last as IModelExporter);

        EvaluationResult? Told(int at) => heldOut is null ? null : new(heldOut.Count, story[at], story[at + 1]) { Numbers = data.HasNumbers ? NumbersAt(at) : null };
    }

    /// <inheritdoc/>
    public void Dispose() => apart?.Dispose();

    private void Score(ITrainer judge, ReadOnlySpan<float> shared, CancellationToken cancellationToken)
    {
        if (heldOut is null)
        {
            return;
        }

        judge.Load(shared);
        Remember(SharedAccuracy, judge.Evaluate(heldOut, cancellationToken));
        judge.Load(own.Span);
        Remember(OwnAccuracy, judge.Evaluate(heldOut, cancellationToken));
    }

    private void Remember(int at, EvaluationResult score)
    {
        (story[at], story[at + 1]) = ((float)score.Accuracy, (float)score.Loss);
        foreach (var (label, number) in (score.Numbers ?? []).Index())
        {
            float[] figures = [(float)number.Mae, (float)number.Rmse, (float)(number.R2 ?? double.NaN)];
            figures.CopyTo(story, PlaceOf(at, label));
        }
    }

    private IReadOnlyList<NumberScore> NumbersAt(int at)
    {
        return [.. data.Measured!.Labels.Select((label, index) => Of(label, PlaceOf(at, index)))]; // It has numbers.

        NumberScore Of(NumberLabel label, int place) => new(label.Column, label.Unit, heldOut!.Count, story[place], story[place + 1], float.IsNaN(story[place + 2]) ? null : story[place + 2]); // Nothing is told without held-out rows.
    }

    private int PlaceOf(int at, int label) => Numbers + (NumberFigures * ((2 * label) + (at == OwnAccuracy ? 1 : 0)));

    private static LocalHeads HeadsOf(PersonalSpec spec, ParameterLayout layout, float[] start)
    {
        try
        {
            return new LocalHeads(layout, spec.Tensors, start);
        }
        catch (ArgumentException error)
        {
            throw new TopologyException($"personal: {error.Message.Split(" (Parameter ")[0]}", error);
        }
    }
}
