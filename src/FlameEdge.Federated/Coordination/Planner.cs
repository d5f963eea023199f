using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Coordination;

/// <summary>The middle aggregators and trainers of one group of their channel, which can work together.</summary>
/// <param name="Aggregators">All aggregators of the group.</param>
/// <param name="Trainers">All trainers of the group.</param>
internal sealed record PlannedGroup(IReadOnlyList<WorkerId> Aggregators, IReadOnlyList<WorkerId> Trainers);

/// <summary>
/// Assigns trainers to aggregators from the times of earlier rounds. The same state, measurements and online workers always give the same
/// plan.
/// </summary>
internal sealed class Planner(CoordinationSettings settings)
{
    // The newest measurement has half of the weight. A change shows within a few rounds, but one slow round does not decide.
    private const double Newest = 0.5;

    // A smaller gap, in seconds, does not count as slow, because schedulers and timers are not exact.
    private const double MinGap = 0.1;
    private const double MinPace = 1e-3;

    // A moved trainer costs its new aggregator an extra model transfer, so the move must save enough time.
    private const double WorthMoving = 0.9;
    private const int TrialShareDivisor = 4;

    /// <summary>
    /// Records a round's times. Aggregators that were far slower than the others, or not counted, are left out for some rounds.
    /// </summary>
    /// <param name="state">The state after the round's plan was made.</param>
    /// <param name="seconds">Each aggregator's time as the top aggregator measured it; null if it was not counted.</param>
    /// <param name="measured">Each aggregator's own report.</param>
    /// <param name="waiting">In an asynchronous job, the seconds for which each aggregator has had a model without answering.</param>
    public CoordinatorState Learn(
        CoordinatorState state,
        IReadOnlyDictionary<string, double?> seconds,
        IReadOnlyDictionary<string, CoordinationMessage> measured,
        IReadOnlyDictionary<string, double>? waiting = null
    )
    {
        var trainers = state.Trainers.ToDictionary(StringComparer.Ordinal);
        var aggregators = state.Aggregators.ToDictionary(StringComparer.Ordinal);
        var took = new Dictionary<string, (double Seconds, double Pace)>(StringComparer.Ordinal);
        foreach (var (name, members) in state.Assignment)
        {
            if (seconds.GetValueOrDefault(name) is { } whole and >= 0 && double.IsFinite(whole))
            {
                var report =
                    measured.GetValueOrDefault(name) is { } reported && reported.Run == state.Run && reported.Number == state.Plan
                        ? reported
                        : null;
                took[name] = (whole, PaceOf(name, members, whole, report, trainers));
            }
        }

        // An aggregator that was not measured in this round is compared by its last measurement.
        var latest = state
            .Assignment.Keys.Select(name =>
                (
                    Name: name,
                    Last: took.TryGetValue(name, out var now) ? now
                    : state.Aggregators.GetValueOrDefault(name) is { Seconds: { } last, Pace: { } pace } ? (last, pace)
                    : ((double Seconds, double Pace)?)null
                )
            )
            .Where(entry => entry.Last is not null)
            .ToList();
        foreach (var name in state.Assignment.Keys.Where(name => !(aggregators.GetValueOrDefault(name)?.From > state.Round)))
        {
            var known = aggregators.GetValueOrDefault(name) ?? new();
            // Entries without a measurement are filtered out above, so Last is not null.
            List<(double Seconds, double Pace)> others = [.. latest.Where(other => other.Name != name).Select(other => other.Last!.Value)];
            if (took.TryGetValue(name, out var own))
            {
                aggregators[name] = After(known, own, others, state.Round);
            }
            else if (seconds.ContainsKey(name))
            {
                aggregators[name] = LeftOut(known, state.Round, "its update was not counted");
            }
            else if (waiting?.TryGetValue(name, out var silent) == true && IsSilent(silent, others))
            {
                aggregators[name] = LeftOut(
                    known,
                    state.Round,
                    string.Create(CultureInfo.InvariantCulture, $"it has not answered for {silent:0.0##} s")
                );
            }
        }

        return state with
        {
            Trainers = trainers,
            Aggregators = aggregators,
        };
    }

    /// <summary>The plan for a round. The previous plan is kept if it is about as good.</summary>
    public CoordinatorState Decide(CoordinatorState state, int round, IReadOnlyList<PlannedGroup> groups, IReadOnlySet<WorkerId> present)
    {
        if (
            state.Assignment.Count > 0
            && round >= state.Decided
            && round - state.Decided < settings.Every
            && state.Assignment.Keys.All(Stays)
        )
        {
            return state with { Round = round };
        }

        bool Stays(string name) => present.Contains(new WorkerId(name)) && !(state.Aggregators.GetValueOrDefault(name)?.From > round);

        var aggregators = state.Aggregators.ToDictionary(StringComparer.Ordinal);
        var assignment = new SortedDictionary<string, List<string>>(StringComparer.Ordinal);
        foreach (var group in groups)
        {
            foreach (var (name, members) in Assign(state, group, round, present, aggregators).Where(entry => entry.Value.Count > 0))
            {
                assignment[name.Value] = [.. members.Select(member => member.Value).Order(StringComparer.Ordinal)];
            }
        }

        var isSame =
            assignment.Count == state.Assignment.Count
            && assignment.All(entry =>
                state.Assignment.TryGetValue(entry.Key, out var former) && former.SequenceEqual(entry.Value, StringComparer.Ordinal)
            );
        return state with
        {
            Round = round,
            Decided = round,
            Plan = isSame ? state.Plan : state.Plan + 1,
            Assignment = assignment,
            Aggregators = aggregators,
        };
    }

    private static double PaceOf(
        string name,
        List<string> members,
        double whole,
        CoordinationMessage? report,
        Dictionary<string, KnownTrainer> trainers
    )
    {
        var own = members.ToHashSet(StringComparer.Ordinal);
        List<MeasuredUpdate> updates =
        [
            .. (report?.Updates ?? [])
                .OfType<MeasuredUpdate>()
                .Where(update => own.Contains(update.Worker) && double.IsFinite(update.Seconds) && update.Seconds >= 0),
        ];
        var usual = Median([.. updates.Select(TransferSeconds)]);
        foreach (var update in updates)
        {
            var known = trainers.GetValueOrDefault(update.Worker);

            // A transfer time that is long for all trainers is due to the aggregator. If it is long for one trainer only, that trainer is
            // slow everywhere or far from this aggregator.
            var excess = updates.Count > 1 && TransferSeconds(update) > 2 * usual ? TransferSeconds(update) - usual : 0;
            trainers[update.Worker] = new()
            {
                Trained = Mean(known?.Trained, Trained(update)),
                Bytes = Math.Max(0, update.Bytes),
                BytesPerSecond = Math.Max(0, update.Bytes) / Math.Max(TransferSeconds(update), 1e-6),
                Excess = (known?.Excess ?? new Dictionary<string, double>(StringComparer.Ordinal))
                    .Where(entry => entry.Key != name)
                    .Append(new(name, Mean(known?.Excess.TryGetValue(name, out var former) == true ? former : null, excess)))
                    .ToDictionary(StringComparer.Ordinal),
            };
        }

        // The time that remains after subtracting the slowest trainer is the aggregator's own share: its links, disk and processor.
        var longest = members.Select(member => trainers.GetValueOrDefault(member)?.ReadyAt(name) ?? 0).DefaultIfEmpty().Max();
        var busy = report is { Busy: >= 0 } && double.IsFinite(report.Busy) ? Math.Min(report.Busy, whole) : 0;
        return Math.Max(MinPace, Math.Max(whole - longest, busy) / Math.Max(1, report is null ? members.Count : updates.Count));
    }

    private static double Trained(MeasuredUpdate update) =>
        double.IsFinite(update.Trained) ? Math.Clamp(update.Trained, 0, update.Seconds) : 0;

    private static double TransferSeconds(MeasuredUpdate update) => update.Seconds - Trained(update);

    private static double Mean(double? former, double newest) => former is { } before ? before + (Newest * (newest - before)) : newest;

    private static double Median(List<double> values)
    {
        values.Sort();
        return values.Count == 0 ? 0 : (values[(values.Count - 1) / 2] + values[values.Count / 2]) / 2;
    }

    // A group may be slow because of its trainers, which would be slow at any aggregator. So the aggregator's own share must be large too.
    private KnownAggregator After(
        KnownAggregator known,
        (double Seconds, double Pace) own,
        List<(double Seconds, double Pace)> others,
        int round
    )
    {
        var usual = Median([.. others.Select(other => other.Seconds)]);
        var pace = Median([.. others.Select(other => other.Pace)]);
        var measured = known with { Seconds = own.Seconds, Pace = known.Strikes > 0 ? own.Pace : Mean(known.Pace, own.Pace) };
        return
            others.Count > 0
            && own.Seconds > settings.StragglerFactor * usual
            && own.Seconds - usual > MinGap
            && own.Pace > settings.StragglerFactor * pace
            ? LeftOut(
                measured,
                round,
                string.Create(CultureInfo.InvariantCulture, $"its group took {own.Seconds:0.0##} s, the others' median is {usual:0.0##} s")
            )
            : measured with
            {
                Strikes = 0,
                From = 0,
            };
    }

    // The trainers' share of the time is unknown until the aggregator answers, so the factor is doubled.
    private bool IsSilent(double seconds, List<(double Seconds, double Pace)> others) =>
        others.Count > 0
        && Median([.. others.Select(other => other.Seconds)]) is var usual
        && seconds > 2 * settings.StragglerFactor * usual
        && seconds - usual > MinGap;

    private KnownAggregator LeftOut(KnownAggregator known, int round, string why)
    {
        var rounds = (int)Math.Min(settings.LongestBackOff, Math.Pow(2, known.Strikes)) * settings.Every;
        return known with
        {
            Strikes = Math.Min(known.Strikes + 1, 30),
            From = round + rounds + 1,
            Why = $"left out of {rounds} round{(rounds == 1 ? string.Empty : "s")} after round {round}: {why}",
        };
    }

    private static Dictionary<WorkerId, List<WorkerId>> Assign(
        CoordinatorState state,
        PlannedGroup group,
        int round,
        IReadOnlySet<WorkerId> present,
        Dictionary<string, KnownAggregator> known
    )
    {
        List<WorkerId> there = [.. group.Aggregators.Where(present.Contains)];
        foreach (var absent in group.Aggregators.Except(there))
        {
            known[absent.Value] = Of(absent) with { Why = "it is offline" };
        }

        var (regular, trial) = SplitByStatus(there.Count > 0 ? there : group.Aggregators, round, Of);
        List<WorkerId> trainers = [.. group.Trainers.Where(present.Contains)];
        var pace = regular.Concat(trial).Select(name => Of(name).Pace).OfType<double>().DefaultIfEmpty(1).Average();
        var bytes = group
            .Trainers.Select(name => state.Trainers.GetValueOrDefault(name.Value)?.Bytes ?? 0)
            .Where(value => value > 0)
            .DefaultIfEmpty(1)
            .Average();
        var guests = trainers.ToDictionary(name => name, GuestOf);
        var tried = AssignTrials(state, group, trainers, trial);
        List<AssignedTrainerLoad> rest = [.. trainers.Except(tried.Values.SelectMany(few => few)).Select(name => guests[name])];
        List<Host> hosts = [.. regular.Select(HostOf)];
        var kept = tried.Count == 0 ? KeepPrevious(state, hosts, guests, rest) : null;
        var chosen = kept ?? Balance.Assign(rest, hosts);
        var assignment = chosen.Concat(tried).ToDictionary(entry => entry.Key, entry => entry.Value.ToList());

        // An offline trainer is assigned too, because it may return within the round.
        foreach (var away in group.Trainers.Except(trainers))
        {
            assignment.MinBy(entry => (entry.Value.Count, entry.Key.Value)).Value.Add(away);
        }

        foreach (var host in hosts)
        {
            var end = Balance.EndOf(host, chosen[host.Worker].Select(name => guests[name]));
            known[host.Worker.Value] = Of(host.Worker) with
            {
                Why = string.Create(
                    CultureInfo.InvariantCulture,
                    $"{host.Pace:0.###} s for an update; expected to be done after {end:0.0##} s"
                ),
            };
        }

        foreach (var (name, few) in tried)
        {
            known[name.Value] = Of(name) with { Why = $"tried again with {few.Count} of {trainers.Count} trainers" };
        }

        return assignment;

        KnownAggregator Of(WorkerId name) => known.GetValueOrDefault(name.Value) ?? new();

        Host HostOf(WorkerId name) => new(name, Of(name).Pace ?? pace);

        AssignedTrainerLoad GuestOf(WorkerId name) =>
            state.Trainers.GetValueOrDefault(name.Value) is { } trainer
                ? new(name, trainer.Bytes > 0 ? trainer.Bytes / bytes : 1, host => trainer.ReadyAt(host.Value))
                : new(name, 1, static _ => 0);
    }

    // At least one aggregator must take part. If all are left out, the one whose back-off ends first returns.
    private static (List<WorkerId> Regular, List<WorkerId> Trial) SplitByStatus(
        IReadOnlyList<WorkerId> candidates,
        int round,
        Func<WorkerId, KnownAggregator> statusOf
    )
    {
        List<WorkerId> usual = [.. candidates.Where(name => statusOf(name).Strikes == 0)];
        List<WorkerId> back = [.. candidates.Where(name => statusOf(name) is { Strikes: > 0 } one && one.From <= round)];
        return usual.Count > 0 ? (usual, back)
            : back.Count > 0 ? (back, [])
            : ([candidates.MinBy(name => (statusOf(name).From, name.Value))], []);
    }

    // A trial gets only a few of the fastest trainers, so that another slow round of the aggregator costs little.
    private static Dictionary<WorkerId, List<WorkerId>> AssignTrials(
        CoordinatorState state,
        PlannedGroup group,
        List<WorkerId> trainers,
        List<WorkerId> trial
    )
    {
        var few = Math.Max(1, trainers.Count / (TrialShareDivisor * Math.Max(1, group.Aggregators.Count)));
        var quick = new Queue<WorkerId>(
            trainers
                .OrderBy(name => state.Trainers.GetValueOrDefault(name.Value)?.ReadyAt(string.Empty) ?? 0)
                .ThenBy(name => name.Value, StringComparer.Ordinal)
        );
        return trial
            .Where(_ => quick.Count > few)
            .ToDictionary(name => name, _ => Enumerable.Range(0, few).Select(_ => quick.Dequeue()).ToList());
    }

    // The previous assignment of the same workers; null if they have changed, or if a new one would finish clearly sooner.
    private static Dictionary<WorkerId, List<WorkerId>>? KeepPrevious(
        CoordinatorState state,
        List<Host> hosts,
        Dictionary<WorkerId, AssignedTrainerLoad> guests,
        List<AssignedTrainerLoad> rest
    )
    {
        var former = hosts.ToDictionary(
            host => host.Worker,
            host =>
                (state.Assignment.GetValueOrDefault(host.Worker.Value) ?? [])
                    .Select(name => new WorkerId(name))
                    .Where(guests.ContainsKey)
                    .ToList()
        );
        if (
            former.Values.Sum(members => members.Count) != rest.Count
            || former.Values.SelectMany(members => members).Distinct().Count() != rest.Count
        )
        {
            return null;
        }

        return EndOf(Balance.Assign(rest, hosts)) < WorthMoving * EndOf(former) ? null : former;

        double EndOf(IReadOnlyDictionary<WorkerId, List<WorkerId>> members) =>
            hosts.Max(host => Balance.EndOf(host, members[host.Worker].Select(name => guests[name])));
    }
}
