using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>The updates of one round as they come in: folded into the sum, or not, and why.</summary>
internal sealed class CollectedRound(RoundTerms terms, IReadOnlyList<WorkerId> cohort, int length)
{
    private readonly Dictionary<WorkerId, StoredUpdate> _last = [];
    private readonly Dictionary<WorkerId, long> _brought = [];
    private readonly List<StoredUpdate> _counted = [];

    // Sends that are repeated ask on threads of their own for what is resolved.
    private readonly Lock _gate = new();
    private readonly Dictionary<WorkerId, string> _refused = [];
    private readonly HashSet<WorkerId> _seen = [];
    private readonly Dictionary<WorkerId, string> _abstained = [];
    private readonly Dictionary<string, WorkerId> _voices = new(StringComparer.Ordinal);
    private int _hostile;

    public RoundTerms Terms { get; } = terms;

    /// <summary>What they come to, where they are summed as they come.</summary>
    public ExactSum? Sum { get; init; }

    /// <summary>True for an asynchronous step, which ends when there is enough.</summary>
    public bool WaitsForNobody { get; init; }

    /// <summary>Who could take part; of replicas that share a group, who of it is this one's as of now.</summary>
    public IReadOnlyList<WorkerId> Cohort { get; set; } = cohort;

    /// <summary>Who of them speaks with one voice: an update of one is that of all.</summary>
    public CohortGroups Groups { get; init; } = CohortGroups.Single;

    /// <summary>Workers that take no part in this run, with the reason.</summary>
    public IReadOnlyDictionary<WorkerId, string> Absences { get; init; } = new Dictionary<WorkerId, string>();

    /// <summary>Who was to; null for everybody.</summary>
    public Choice? Choice { get; init; }

    /// <summary>In an asynchronous step, seconds for which each worker has had a model without an answer; else null.</summary>
    public IReadOnlyDictionary<string, double>? Unanswered { get; set; }

    /// <summary>Updates that end it, whoever is still at work; null where it waits for all.</summary>
    public int? Goal { get; set; }

    /// <summary>Aggregators of its cohort that stand for each other; null where there are none.</summary>
    public ReplicaSets? Replicas { get; init; }

    /// <summary>Members it can do without, because others stand for them.</summary>
    public int Dispensable { get; set; }

    /// <summary>The sampler's deadline, where it ended the round; null elsewhere.</summary>
    public TimeSpan? EndedBy { get; set; }

    /// <summary>Updates it is to have.</summary>
    public int Expected => Choice?.Goal ?? (Groups.Count(Cohort) - Dispensable);

    /// <summary>In the order they were counted; a worker may have several in an asynchronous step.</summary>
    public IReadOnlyList<StoredUpdate> Counted => _counted;

    /// <summary>The weight of all.</summary>
    public long Samples => _counted.Sum(update => update.Samples);

    /// <summary>Time spent on its updates: reading, checking, keeping, adding.</summary>
    public TimeSpan Busy { get; set; }

    /// <summary>Models sent.</summary>
    public PayloadBytes ModelBytes { get; private set; } = new(0, 0);

    /// <summary>Updates counted.</summary>
    public PayloadBytes UpdateBytes { get; private set; } = new(0, 0);

    public void Sent(long bytes) => ModelBytes = ModelBytes.Plus(UpdateCodec.Plain.LargestBytesOf(length), bytes);

    /// <summary>The last update of a worker; null where none was counted.</summary>
    public StoredUpdate? UpdateOf(WorkerId worker) => _last.GetValueOrDefault(worker);

    public bool IsCounted(WorkerId worker) => _voices.ContainsKey(Groups.Of(worker));

    /// <summary>True for one that has had its say; asked on any thread.</summary>
    public bool IsResolved(WorkerId worker)
    {
        lock (_gate)
        {
            return IsCounted(worker)
                || _refused.ContainsKey(worker)
                || _abstained.ContainsKey(worker)
                || (Groups.HasRings && _refused.Keys.Any(other => Groups.Of(other) == Groups.Of(worker)));
        }
    }

    /// <summary>False if so many workers certainly do not all have a verdict.</summary>
    public bool MayBeResolved(int workers) => Groups.HasRings || _voices.Count + _refused.Count + _abstained.Count >= workers;

    /// <summary>Updates it would have if all who have not been refused brought one.</summary>
    public int Unrefused => Groups.Count(Cohort.Where(worker => !_refused.ContainsKey(worker)));

    public string? RefusalOf(WorkerId worker) => _refused.GetValueOrDefault(worker);

    public void Saw(WorkerId worker) => _seen.Add(worker);

    public void Count(WorkerId worker, StoredUpdate update, long bytes)
    {
        _last[worker] = update;
        lock (_gate)
        {
            _voices[Groups.Of(worker)] = worker;
        }

        _brought[worker] = _brought.GetValueOrDefault(worker) + update.Samples;
        _counted.Add(update);
        UpdateBytes = UpdateBytes.Plus(UpdateCodec.Plain.LargestBytesOf(length), bytes);
    }

    /// <summary>A replica adds nothing to this round, and the quorum does not need it.</summary>
    public void Abstain(WorkerId worker, string reason)
    {
        lock (_gate)
        {
            _abstained[worker] = reason;
        }
    }

    /// <summary>The round waits again for a replica that has abstained.</summary>
    public void WithdrawAbstention(WorkerId worker)
    {
        lock (_gate)
        {
            _abstained.Remove(worker);
        }
    }

    public bool HasAbstained(WorkerId worker) => _abstained.ContainsKey(worker);

    /// <summary>Updates that were refused by what is in them.</summary>
    public int Hostile => Replayed ?? _hostile;

    /// <summary>The same in the run that is replayed, whose hostile updates need not come again.</summary>
    public int? Replayed { get; init; }

    public void Refuse(WorkerId worker, string reason, bool isHostile = false)
    {
        _hostile += isHostile && !_refused.ContainsKey(worker) ? 1 : 0;
        lock (_gate)
        {
            _refused[worker] = reason;
        }
    }

    /// <summary>Sample-weighted mean of the reported training losses; null where nobody said one.</summary>
    public double? TrainingLoss => MeanOf(update => update.Loss);

    /// <summary>The same of the means of squared losses.</summary>
    public double? SquaredLoss => MeanOf(update => update.SquaredLoss);

    /// <summary>Share of the clients of this round that were counted, below aggregators in the middle as well; in (0, 1].</summary>
    public double Participation(Tasklets.RoleContext context)
    {
        var clients = (context.LatestPlan?.Invoke() ?? context.Plan)
            .Workers.Where(worker => worker.Dataset is not null)
            .Select(worker => worker.Id.Value)
            .ToHashSet(StringComparer.Ordinal);
        var all = 0;
        var taken = 0;
        foreach (var verdict in Verdicts(new HashSet<WorkerId>(), TimeSpan.Zero).Where(verdict => clients.Contains(verdict.Worker)))
        {
            all++;
            taken += verdict.Verdict == Verdict.Counted ? 1 : 0;
        }

        return taken == 0 ? 1 : (double)taken / all;
    }

    /// <summary>A verdict for every member, and for every worker a member reported on; sorted by worker.</summary>
    public List<WorkerVerdict> Verdicts(IReadOnlySet<WorkerId> present, TimeSpan deadline)
    {
        var verdicts = new List<WorkerVerdict>();
        foreach (var worker in Cohort)
        {
            if (Groups.HasRings && VerdictInGroup(worker) is { } said)
            {
                verdicts.Add(said);
                continue;
            }

            verdicts.Add(VerdictOn(worker, present.Contains(worker), deadline));
            if (_last.TryGetValue(worker, out var update) && update.Report is { } below)
            {
                verdicts.AddRange(below.Select(verdict => verdict.Via is null ? verdict with { Via = worker.Value } : verdict));
            }
        }

        // Of a trainer that changed its replica in the midst of a round both may tell; counted it is by one at most.
        return
        [
            .. verdicts
                .OrderBy(verdict => verdict.Worker, StringComparer.Ordinal)
                .ThenBy(verdict => verdict.Verdict == Verdict.Counted ? 0 : 1)
                .DistinctBy(verdict => verdict.Worker),
        ];
    }

    private double? MeanOf(Func<StoredUpdate, double?> of)
    {
        // Always in the same order, so that the order of arrival changes no digit.
        var reports = Counted.Where(update => of(update) is not null).OrderBy(update => update.Member, StringComparer.Ordinal).ToList();
        return reports.Count == 0
            ? null
            : reports.Sum(update => of(update)!.Value * update.Samples) / reports.Sum(update => update.Samples);
    }

    // What its group says of it; where the group was not counted, whoever was not there for it can say nothing.
    private WorkerVerdict? VerdictInGroup(WorkerId worker)
    {
        var group = Groups.Of(worker);
        if (_voices.TryGetValue(group, out var leader))
        {
            return _last[leader].Report?.Find(verdict => verdict.Worker == worker.Value) ?? Unheard("its group did not report it");
        }

        return _seen.Contains(worker) || !_seen.Any(other => Groups.Of(other) == group)
            ? null
            : Unheard("no update of its group was counted");

        WorkerVerdict Unheard(string why) =>
            new()
            {
                Worker = worker.Value,
                Verdict = Verdict.Unheard,
                Reason = why,
            };
    }

    private WorkerVerdict VerdictOn(WorkerId worker, bool isPresent, TimeSpan deadline)
    {
        if (_last.TryGetValue(worker, out var update))
        {
            return new()
            {
                Worker = worker.Value,
                Verdict = Verdict.Counted,
                Samples = _brought[worker],
                Loss = update.Loss,
                Staleness = update.Order > 0 ? update.Staleness : null,
            };
        }

        var (verdict, reason) =
            _refused.TryGetValue(worker, out var why) ? (Verdict.Refused, why)
            : _abstained.TryGetValue(worker, out why) ? (Verdict.NotSelected, why)
            : Choice?.Has(worker) == false ? (Verdict.NotSelected, "it was not selected for this round")
            : isPresent && _counted.Count >= Goal ? (Verdict.Surplus, $"the round already had its {Goal} updates")
            : isPresent
                ? (
                    Verdict.Late,
                    WaitsForNobody
                        ? "its update was not there when the new model was made"
                        : $"no complete update within {(EndedBy ?? deadline).TotalSeconds:0.###} s"
                )
            : _seen.Contains(worker) ? (Verdict.Left, "it left, or its device was lost, before its update was complete")
            : (Verdict.Absent, Absences.GetValueOrDefault(worker) ?? "it was offline in this round");
        return new()
        {
            Worker = worker.Value,
            Verdict = verdict,
            Reason = reason,
        };
    }
}
