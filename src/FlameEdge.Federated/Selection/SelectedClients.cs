using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>
/// Chooses an aggregator's workers for each round, from the measurements of earlier rounds. The draw depends on the job's seed, the
/// aggregator and the number of the choice.
/// </summary>
internal sealed class SelectedClients : Participation
{
    public const string Collection = "selection";
    private readonly RoleContext _context;
    private readonly SelectorSpec _spec;
    private readonly ISelector _selector;
    private SelectionState? _state;

    private SelectedClients(RoleContext context, SelectorSpec spec)
    {
        _context = context;
        _spec = spec;

        // All workers know the job's seed, but privacy by sampling needs a secret draw.
        var seed = IsPoisson
            ? BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)))
            : Seeds.Derive(context.Job.Seed, context.Worker.Id.Value, 0);
        _selector = Selectors.Of(spec, seed, context.Job.Rounds.Deadline);
    }

    // True if the selector itself decides how many workers it chooses.
    private bool IsOpen => _spec.Kind == SelectorSpec.Budget || _spec.Own is not null;

    private bool IsPoisson => _spec.Kind == SelectorSpec.Poisson;

    private OortSelector? Oort => _selector as OortSelector;

    /// <summary>Creates the selection that a channel asks for; null if all workers take part.</summary>
    public static SelectedClients? For(RoleContext context, IChannel channel) =>
        context.Job.Graph.Channels.First(spec => spec.Name == channel.Endpoint.Channel).Selector is { Kind: not SelectorSpec.All } spec
            ? new(context, spec)
            : null;

    /// <inheritdoc/>
    public override int? NeededOf(int expected) => QuorumOf(expected);

    /// <inheritdoc/>
    /// <exception cref="JobFailedException">The selector chooses none of the online workers.</exception>
    public override async Task<Participants> ChooseAsync(
        RoundTerms terms,
        CohortMembers members,
        OutgoingModel model,
        TimeSpan deadline,
        CancellationToken cancellationToken
    )
    {
        var cohort = members.All;
        return new(cohort, await ChooseAsync(terms, cohort, members, model, deadline / 2, cancellationToken));
    }

    /// <inheritdoc/>
    public override IEnumerable<StateChange> Learn(CollectedRound round)
    {
        if (round.Choice is not { } choice || _state is null || _state.Round != round.Terms.Round || _state.Ticket != round.Terms.Ticket)
        {
            return [];
        }

        if (!_state.IsLearned)
        {
            var known = _state.Known.ToDictionary(StringComparer.Ordinal);
            foreach (var worker in choice.Chosen)
            {
                known[worker.Value] = After(
                    known.GetValueOrDefault(worker.Value) ?? new(),
                    round.UpdateOf(worker),
                    choice.SinceSent(worker)
                );
            }

            Oort?.Complete(round.Counted.Sum(update => OortSelector.StatisticalUtility(update.Samples, SquaredLossOf(update) ?? 0)));
            _state = _state with
            {
                Known = known,
                IsLearned = true,
                PreferredSeconds = Oort?.PreferredDuration.TotalSeconds,
                Achieved = Oort is null ? null : [.. Oort.Achieved.TakeLast(2 * _spec.PacerWindow)],
            };
        }

        return [Change(_state)];
    }

    private async Task<Choice> ChooseAsync(
        RoundTerms terms,
        IReadOnlyList<WorkerId> cohort,
        CohortMembers members,
        OutgoingModel model,
        TimeSpan patience,
        CancellationToken cancellationToken
    )
    {
        if (_context.Replay?.Round(terms.Round) is { } script)
        {
            var idle = script
                .Verdicts.Where(verdict => verdict.Verdict == Verdict.NotSelected)
                .Select(verdict => verdict.Worker)
                .ToHashSet(StringComparer.Ordinal);
            List<WorkerId> former = [.. cohort.Where(worker => !idle.Contains(worker.Value))];
            return new(former, former.Count, _context.Time) { IsFinal = IsPoisson };
        }

        var known = await LoadAsync(terms.Run, cancellationToken);
        if (known.Number > 0 && known.Round == terms.Round && known.Ticket == terms.Ticket)
        {
            return new([.. known.Chosen.Select(name => new WorkerId(name))], known.Goal, _context.Time) { IsFinal = IsPoisson };
        }

        var number = known.Number + 1;
        var there = (await members.PresentAsync(cohort, QuorumOf(cohort.Count), patience, cancellationToken)).ToHashSet();
        List<Candidate> candidates =
        [
            .. cohort.Where(there.Contains).Select(worker => CandidateOf(worker, known, members.Samples, model.Whole.Value.Length)),
        ];
        if (IsPoisson && candidates.Count < QuorumOf(cohort.Count))
        {
            // Decided before the draw, so that it reveals nothing about the draw.
            return new([], 1, _context.Time);
        }

        // A user's selector may never return, but the worker must still be able to stop.
        var chosen = await Task.Run(() => _selector.Select(number, candidates), cancellationToken).WaitAsync(cancellationToken);
        if (chosen.Count == 0 && candidates.Count > 0 && !IsPoisson)
        {
            var cause = _spec.Own is null
                ? $"the selector's {_spec.Bytes} bytes are not enough for any of its workers, "
                    + $"the cheapest of which needs {candidates.Min(candidate => candidate.Cost):0}. Raise bytes of the selector"
                : $"the selector '{_spec.Kind}' accepts none of the workers that are online. Correct its settings";
            throw new JobFailedException($"{_context.Worker.Id} chose no worker for round {terms.Round}: {cause} and go on with --resume.");
        }

        _state = known with
        {
            Round = terms.Round,
            Ticket = terms.Ticket,
            Number = number,
            Chosen = [.. chosen.Select(candidate => candidate.Worker.Value)],
            Goal =
                IsPoisson ? chosen.Count
                : IsOpen ? Math.Max(1, chosen.Count)
                : Math.Min(_spec.Count, cohort.Count),
            IsLearned = false,
            Known = cohort
                .Where(worker => known.Known.ContainsKey(worker.Value))
                .ToDictionary(worker => worker.Value, worker => known.Known[worker.Value], StringComparer.Ordinal),
        };
        await _context.State.CommitAsync([Change(_state)], cancellationToken);
        CrashPoint.Reach("selection-kept");
        return new([.. chosen.Select(candidate => candidate.Worker)], _state.Goal, _context.Time) { IsFinal = IsPoisson };
    }

    private int QuorumOf(int expected) =>
        _context.Job.Rounds.QuorumOf(
            IsOpen ? 1
            : IsPoisson ? expected
            : Math.Min(_spec.Count, expected)
        );

    private async Task<SelectionState> LoadAsync(string run, CancellationToken cancellationToken)
    {
        if (_state is null && await _context.State.ReadAsync(Collection, _context.Worker.Id.Value, cancellationToken) is { } json)
        {
            _state = FederatedJson.Read(json, SelectionJson.Default.SelectionState);
            if (_state is { PreferredSeconds: { } seconds, Achieved: { } achieved } && _state.Run == run)
            {
                Oort?.Restore(TimeSpan.FromSeconds(seconds), achieved);
            }
        }

        return _state?.Run == run ? _state : new() { Run = run };
    }

    private KnownWorker After(KnownWorker before, StoredUpdate? update, TimeSpan sinceSent) =>
        update is null
            // A worker that was not counted would have taken at least this long.
            ? before with
            {
                TimesSelected = before.TimesSelected + 1,
                LastRound = _state!.Number,
                Seconds = Math.Max(before.Seconds ?? 0, sinceSent.TotalSeconds),
            }
            : before with
            {
                TimesSelected = before.TimesSelected + 1,
                LastRound = _state!.Number,
                Loss = update.Loss ?? before.Loss,
                SquaredLoss = SquaredLossOf(update) ?? before.SquaredLoss,
                Seconds = update.Effort is { } effort ? Math.Max(0, effort.Seconds - update.Waited) : before.Seconds,
                Bytes = update.Effort?.Bytes ?? before.Bytes,
            };

    // The square of the mean is a lower bound for the mean of the squares.
    private static double? SquaredLossOf(StoredUpdate update) => update.SquaredLoss ?? update.Loss * update.Loss;

    private static Candidate CandidateOf(WorkerId worker, SelectionState known, IReadOnlyDictionary<string, long> samples, long modelBytes)
    {
        var own = known.Known.GetValueOrDefault(worker.Value) ?? new();
        return new()
        {
            Worker = worker,
            Samples = Math.Max(1, samples.GetValueOrDefault(worker.Value, 1)),
            Loss = own.Loss,
            MeanSquareLoss = own.SquaredLoss,
            Duration = own.Seconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null,
            LastRound = own.LastRound,
            TimesSelected = own.TimesSelected,
            Cost = own.Bytes ?? (2.0 * modelBytes),
        };
    }

    private StateChange Change(SelectionState next) =>
        new(Collection, _context.Worker.Id.Value, FederatedJson.Write(next, SelectionJson.Default.SelectionState), IsManifest: true);
}
