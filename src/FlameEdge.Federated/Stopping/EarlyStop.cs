using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Stopping;

/// <summary>The top aggregator's part in <c>rounds.earlyStop</c>. It ends the rounds, and brings back the best model.</summary>
/// <remarks>
/// The last checkpoint and the last record get the best model and its scores. While a
/// checkpoint is being stored, only the properties may be used. With <c>rounds.withHeldOut</c>, <see cref="LastRounds"/> follow the
/// search. They have no scores, so the last record gets the best ones from before.
/// </remarks>
/// <param name="layout">The layout of a checkpoint's values.</param>
internal sealed class EarlyStop(RoleContext context, Checkpoints checkpoints, RoundHistory rounds, ParameterLayout layout)
{
    private StopState? _state;
    private string? _newestBlob;
    private bool _hasReportedClass;

    /// <summary>True if no more rounds are needed.</summary>
    public bool IsOver => LearnsHeldOut ? rounds.Count >= Last?.Last : HasWaited && !AreLastRoundsDue;

    /// <summary>The state of <c>rounds.withHeldOut</c>; null if the run has no such rounds.</summary>
    public LastRounds? Last { get; private set; }

    /// <summary>True once the held-out rows are learned from. They score no model from then on.</summary>
    public bool LearnsHeldOut => Last?.First is not null;

    /// <summary>True if the next round is the first to learn from the held-out rows.</summary>
    public bool AreLastRoundsDue => PlansLastRounds && (HasWaited || rounds.Count >= LatestSearch);

    /// <summary>Explains the model that the run ended with; null if the early stop has changed nothing.</summary>
    public string? Reason =>
        rounds is not [.., { BestRound: { } best }] ? null
        : Last is { First: { } first }
            ? $"the score is that of round {best}. From round {first} on, the trees also learned from the held-out rows. "
                + "To keep these rows out, set rounds.withHeldOut to 0"
        : IsOver || best < rounds.Count
            ? $"{(IsOver ? $"no gain in {_state?.Waited} rounds. " : "")}The held-out rows chose the model of round {best}, "
                + "so new rows may score a little worse"
        : null;

    /// <summary>The round whose stored record is out of date, because the run had ended there with its best model.</summary>
    public int? Reopened { get; private set; }

    private int Patience => context.Job.Rounds.EarlyStop;

    private bool HasWaited => _state?.IsOver(Patience) == true;

    // Without a score from before, the run would have none at all.
    private bool PlansLastRounds => Last is { First: null } && _state?.Best is not null && LatestSearch < context.Job.Rounds.Count;

    private int LatestSearch => context.Job.Rounds.Count - LastRounds.CountOf(context.Job.Rounds);

    /// <summary>Starts the search in a new run, or reports why it cannot work.</summary>
    /// <param name="hasRows">True if the aggregator scores each model itself.</param>
    /// <param name="getsScores">True if the trainers send scores.</param>
    public void Begin(bool hasRows, bool getsScores)
    {
        var obstacle = Patience == 0 ? null : Obstacle(hasRows, getsScores);
        _state = Patience > 0 && obstacle is null ? new() : null;
        if (obstacle is not null)
        {
            Say($"rounds.earlyStop has no effect: {obstacle}");
        }

        if (context.Job.Rounds.WithHeldOut == 0)
        {
            return;
        }

        obstacle = _state is null ? "it needs rounds.earlyStop" : LastRounds.Obstacle(context.Job);
        Last = obstacle is null ? new() : null;
        if (obstacle is not null)
        {
            Say($"rounds.withHeldOut has no effect: {obstacle}");
        }
    }

    /// <summary>Continues the search. A run that has ended gets back its last model, because more rounds may follow.</summary>
    public async Task<StoredRun> ResumeAsync(StoredRun stored, CancellationToken cancellationToken)
    {
        var state = stored.Checkpoint.Stop;
        _newestBlob = stored.Checkpoint.Blob;
        Last = stored.Checkpoint.LastRounds;
        _state = (Patience > 0 || LearnsHeldOut) && state is not null ? state with { Last = null } : null;
        if (Patience > 0 && state is null)
        {
            Say("rounds.earlyStop has no effect: this run began without it");
        }

        if (state?.Last is not { } last)
        {
            return stored;
        }

        if (await ReadAsync(last, cancellationToken) is not { } model)
        {
            // The best model is not one round's change away from the model that the workers hold.
            return stored with { Held = null };
        }

        _newestBlob = last.Blob;
        Reopened = last.Record.Round;
        return stored with { Model = model, Rounds = [.. stored.Rounds[..^1], last.Into(stored.Rounds[^1])] };
    }

    /// <summary>Compares the newest round with the best one.</summary>
    /// <param name="isStored">True if the round's checkpoint is stored already.</param>
    public void Judge(bool isStored)
    {
        if (
            _state is null
            || HasWaited
            || rounds.Completed <= context.Job.Method.WarmUpRounds
            || rounds[^1] is not { Outcome: RoundOutcome.Completed } round
        )
        {
            return;
        }

        // The trainers' score of the search's last round would come too late. No run uses it, so that all choose the same model.
        if (LearnsHeldOut || AreLastRoundsDue)
        {
            return;
        }

        // Without rows of a class, the lowest loss would be that of a model that has not learned the class yet.
        // Rows that count only in the totals are of small classes.
        if (round.Matrix?.Classes.FirstOrDefault(static one => one.Rows == 0) is not { } unseen || round.Matrix.Rows < round.EvaluationRows)
        {
            _state = _state.After(round, isStored ? _newestBlob : null, Patience);
        }
        else if (!_hasReportedClass)
        {
            _hasReportedClass = true;
            var keys = Last is null ? "rounds.earlyStop has" : "rounds.earlyStop and rounds.withHeldOut have";
            Say($"{keys} no effect while no row of the class '{unseen.Name}' is scored");
        }
    }

    /// <summary>Notes the blob of the newest model, and returns the state for its checkpoint.</summary>
    public StopState? Stored(string blob)
    {
        _newestBlob = blob;
        return _state = _state is { Best: { Blob: null } best } ? _state with { Best = best with { Blob = blob } } : _state;
    }

    /// <summary>Begins the rounds that are due, and returns the values that they start from; null for the newest ones.</summary>
    /// <remarks>It follows from the newest checkpoint alone, so a run that is killed begins them in the same way again.</remarks>
    public async Task<ParameterSet?> BeginLastRoundsAsync(CancellationToken cancellationToken)
    {
        Last = new(rounds.Count + 1, rounds.Count + LastRounds.CountOf(context.Job.Rounds));
        return HasWaited ? await BestAsync(cancellationToken) : null;
    }

    /// <summary>The values of the best round; null if there is none, or if they are not stored here.</summary>
    public async Task<ParameterSet?> BestAsync(CancellationToken cancellationToken) =>
        _state?.Best is { } best ? await ReadAsync(best, cancellationToken) : null;

    /// <summary>Gives the last record the best scores from before the held-out rows were learned. It keeps its own model.</summary>
    public void KeepBestScores()
    {
        if (_state?.Best is { } best && rounds[^1] is var last)
        {
            rounds[^1] = best.Into(last) with { Model = last.Model, Norm = last.Norm, BestRound = best.Record.Round };
        }
    }

    /// <summary>Gives the last record the best round's scores, and returns that round's values; null if the last model stays.</summary>
    public async Task<ParameterSet?> ChooseAsync(CancellationToken cancellationToken)
    {
        Judge(isStored: true);

        // A last model that could not be compared may be far better than the best known one.
        if (_state?.Best is not { } best || !(IsOver || _state.Judged == rounds.Count))
        {
            return null;
        }

        if (await ReadAsync(best, cancellationToken) is not { } model)
        {
            Say($"the model of the best round, {best.Record.Round}, is not stored here, so the run ends with its last model");
            return null;
        }

        _state = _state with { Last = KeptRound.Of(rounds[^1], _newestBlob) };
        rounds[^1] = best.Into(rounds[^1]) with { BestRound = best.Record.Round };
        return model;
    }

    private string? Obstacle(bool hasRows, bool getsScores)
    {
        if (!ModelDoubts.IsJudged(context.Job) || context.Job.Privacy is not null)
        {
            return "scores cannot choose the model of a job with privacy or fedper";
        }

        var areAllAsked =
            context.Job.Graph.Channels.All(static channel => channel.Selector.Kind == SelectorSpec.All)
            && !context.Job.Rounds.Eager
            && context.Job.Graph.Roles.All(static role => role.Program != Programs.AsynchronousAggregator);
        return hasRows || (getsScores && areAllAsked) ? null : "it needs a score on the same rows in each round; name an 'evaluation'";
    }

    private async Task<ParameterSet?> ReadAsync(KeptRound round, CancellationToken cancellationToken) =>
        round.Blob is { } blob ? await checkpoints.ReadAsync(blob, layout, cancellationToken) : null;

    private void Say(string line) => context.Observer.Say(context.Worker.Id, line);
}
