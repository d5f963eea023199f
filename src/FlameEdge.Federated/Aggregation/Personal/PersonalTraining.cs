using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation.Personal;

/// <summary>
/// Trains a client's personal model. Its state is stored with each update (<see cref="CarriedVectors"/>), so a killed client repeats a
/// round from the same model. Not thread-safe.
/// </summary>
internal sealed class PersonalTraining : IDisposable
{
    // Indexes into the vector of flags and scores that is stored beside the model.
    private const int Begun = 0,
        SharedAccuracy = 1,
        SharedLoss = 2,
        OwnAccuracy = 3,
        OwnLoss = 4,
        Numbers = 5;

    // Each measured value has three figures (mae, rmse and r2), first for the shared model, then for the personal model.
    private const int NumberFigures = 3;
    private readonly PersonalSpec _spec;
    private readonly RoleContext _context;
    private readonly Dataset _data;
    private readonly Dataset? _heldOut;
    private readonly ParameterLayout _layout;
    private readonly float[] _scratch;
    private readonly float[] _scores;
    private readonly LocalHeads? _heads;
    private readonly Ditto? _ditto;
    private readonly ITrainer? _apart;
    private readonly Memory<float> _own;

    /// <param name="spec">The job's settings for personal models.</param>
    /// <param name="data">The training rows.</param>
    /// <param name="heldOut">The rows that score the models; null for none.</param>
    /// <param name="open">Opens a second trainer, for the personal model.</param>
    /// <exception cref="TopologyException">The model has no such tensor, or the engine does not support the method.</exception>
    public PersonalTraining(
        PersonalSpec spec,
        RoleContext context,
        ParameterLayout layout,
        Dataset data,
        Dataset? heldOut,
        Func<TrainingSpec, ITrainer> open
    )
    {
        _spec = spec;
        _context = context;
        _layout = layout;
        _data = data;
        _heldOut = heldOut;
        _scratch = new float[layout.Length];
        _scores = new float[Numbers + (2 * NumberFigures * data.ScoredLabels.Count)];
        switch (spec.Kind)
        {
            case PersonalSpec.FedPer:
                _heads = HeadsOf(spec, layout, _scratch);
                _own = _heads.State[0].Values;
                break;
            case PersonalSpec.Ditto:
                _ditto = new Ditto(layout, spec.Lambda, _scratch);
                _own = _ditto.State[0].Values;

                // Without this, the trainer would use the proximal strength of the shared model's optimizer.
                _apart = open(context.Training with { Proximal = spec.Lambda });
                break;
            default:
                _own = new float[layout.Length];
                _apart = open(context.Training with { Steps = spec.Steps });
                break;
        }

        State = [new StateVector("personal", _own), new StateVector("personal-story", _scores)];
        if (_ditto is not null && _apart is not IGradientCorrection)
        {
            throw new TopologyException(
                $"personal: ditto adds to gradients, which runtime '{context.Engine.Name}' cannot; set training.runtime to onnx or torch"
            );
        }
    }

    /// <summary>The vectors that a client keeps between rounds.</summary>
    public IReadOnlyList<StateVector> State { get; }

    /// <summary>
    /// Begins a round. Returns the values that the shared model's trainer must load, or empty if it loads the received model unchanged.
    /// </summary>
    public ReadOnlyMemory<float> Begin(ReadOnlySpan<float> received)
    {
        if (_scores[Begun] == 0)
        {
            received.CopyTo(_own.Span);
            _scores[Begun] = 1;
        }

        if (_heads is null)
        {
            return default;
        }

        received.CopyTo(_scratch);
        _heads.Personalize(_scratch);
        return _scratch;
    }

    /// <summary>Ends a round: updates the personal model, and removes the personal layers from the change.</summary>
    public void Complete(ITrainer trainer, ReadOnlySpan<float> received, Span<float> change, int round, CancellationToken cancellationToken)
    {
        if (_heads is not null)
        {
            trainer.Save(_scratch);
            _heads.Complete(_scratch, change);
            _scratch.CopyTo(_own); // Copies the shared layers too, because local predictions need both.
        }
        else if (_ditto is not null)
        {
            _ditto.Begin(received, _scratch);
            _apart!.Load(_ditto.Personal);
            ((IGradientCorrection)_apart).SetCorrection(_scratch);
            if (_context.Training.LearningRateDecay is { } decay)
            {
                _apart.ScaleLearningRate(decay.ShareIn(round, _context.Job.Rounds.Count));
            }

            _apart.Train(_data, Seeds.Derive(_context.Job.Seed, $"{_context.Worker.Id}#personal", round), cancellationToken);
            _apart.Save(_scratch);
            _ditto.Complete(_scratch);
        }
        else
        {
            received.CopyTo(_own.Span);
            return;
        }

        Score(_apart ?? trainer, received, cancellationToken);
    }

    /// <summary>Returns the personal model after the last stored round; null if the client never took part.</summary>
    public PersonalModel? Finish(ITrainer trainer, CancellationToken cancellationToken)
    {
        if (_scores[Begun] == 0)
        {
            return null;
        }

        var last = _apart ?? trainer;
        if (_spec.Kind == PersonalSpec.FineTune)
        {
            _own.CopyTo(_scratch);
            last.Load(_scratch);
            if (_context.Training.LearningRateDecay is not null)
            {
                // Fine-tuning has the whole rate, whichever round this process trained last.
                last.ScaleLearningRate(1);
            }

            last.Train(_data, Seeds.Derive(_context.Job.Seed, $"{_context.Worker.Id}#personal", 0), cancellationToken);
            last.Save(_own.Span);
            Score(last, _scratch, cancellationToken);
        }

        last.Load(_own.Span);
        var own = new ParameterSet(_layout, _own.ToArray());
        return new(_spec.Kind, own, ScoreAt(SharedAccuracy), ScoreAt(OwnAccuracy), ModuleModel.ExporterOf(_context.Job.Model, last, own));

        EvaluationResult? ScoreAt(int at) =>
            _heldOut is null
                ? null
                : new(_heldOut.Count, _scores[at], _scores[at + 1]) { Numbers = _data.HasNumbers ? NumbersAt(at) : null };
    }

    /// <inheritdoc/>
    public void Dispose() => _apart?.Dispose();

    private void Score(ITrainer judge, ReadOnlySpan<float> shared, CancellationToken cancellationToken)
    {
        if (_heldOut is null)
        {
            return;
        }

        judge.Load(shared);
        Remember(SharedAccuracy, judge.Evaluate(_heldOut, cancellationToken));
        judge.Load(_own.Span);
        Remember(OwnAccuracy, judge.Evaluate(_heldOut, cancellationToken));
    }

    private void Remember(int at, EvaluationResult score)
    {
        (_scores[at], _scores[at + 1]) = ((float)score.Accuracy, (float)score.Loss);
        foreach (var (label, number) in (score.Numbers ?? []).Index())
        {
            float[] figures = [(float)number.Mae, (float)number.Rmse, (float)(number.R2 ?? double.NaN)];
            figures.CopyTo(_scores, PlaceOf(at, label));
        }
    }

    private IReadOnlyList<NumberScore> NumbersAt(int at)
    {
        return [.. _data.ScoredLabels.Select((label, index) => Of(label, PlaceOf(at, index)))];

        NumberScore Of(NumberLabel label, int place) =>
            new(
                label.Column,
                label.Unit,
                _heldOut!.Count,
                _scores[place],
                _scores[place + 1],
                float.IsNaN(_scores[place + 2]) ? null : _scores[place + 2]
            ); // Scores are reported only if there are held-out rows, so these are not null.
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
