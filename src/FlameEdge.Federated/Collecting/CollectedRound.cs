using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>The updates of one round: those that were added to the sum, and the reasons why others were not.</summary>
internal sealed class CollectedRound(RoundTerms terms, IReadOnlyList<WorkerId> cohort, int length)
{
    /// <summary>The reason in the verdict on a worker that was not asked.</summary>
    public const string NotSelected = "it was not selected for this round";

    private readonly Dictionary<WorkerId, StoredUpdate> _last = [];
    private readonly Dictionary<WorkerId, long> _samplesByWorker = [];
    private readonly List<StoredUpdate> _counted = [];

    // Repeated sends call IsResolved from their own threads.
    private readonly Lock _gate = new();
    private readonly Dictionary<WorkerId, string> _refused = [];
    private readonly HashSet<WorkerId> _seen = [];
    private readonly Dictionary<WorkerId, string> _abstained = [];
    private readonly Dictionary<string, WorkerId> _senderByGroup = new(StringComparer.Ordinal);
    private int _hostile;

    public RoundTerms Terms { get; } = terms;

    /// <summary>The running sum of the updates, if they are summed as they arrive.</summary>
    public ExactSum? Sum { get; init; }

    /// <summary>Measures the time of a synchronous round; null for an asynchronous step.</summary>
    public RoundClock? Clock { get; init; }

    /// <summary>The seconds since a synchronous round began.</summary>
    public double? Seconds => Clock is null ? null : RoundCosts.SecondsOf(Clock.Elapsed);

    /// <summary>True for an asynchronous step, which ends as soon as it has enough updates.</summary>
    public bool IsAsynchronous { get; init; }

    /// <summary>
    /// The workers that could take part. If replicas share a group, only the workers that currently belong to this replica.
    /// </summary>
    public IReadOnlyList<WorkerId> Cohort { get; set; } = cohort;

    /// <summary>The groups of the cohort. One update counts for all members of its group.</summary>
    public CohortGroups Groups { get; init; } = CohortGroups.Single;

    /// <summary>Workers that take no part in this run, with the reason.</summary>
    public IReadOnlyDictionary<WorkerId, string> Absences { get; init; } = new Dictionary<WorkerId, string>();

    /// <summary>The workers chosen for the round; null if all take part.</summary>
    public Choice? Choice { get; init; }

    /// <summary>In an asynchronous step, the seconds for which each worker has had a model without answering; otherwise null.</summary>
    public IReadOnlyDictionary<string, double>? Unanswered { get; set; }

    /// <summary>The number of updates that ends the round, even if workers are still training; null to wait for all.</summary>
    public int? Goal { get; set; }

    /// <summary>The aggregators of the cohort that can replace each other; null if there are none.</summary>
    public ReplicaSets? Replicas { get; init; }

    /// <summary>The number of members that the round does not need, because other replicas replace them.</summary>
    public int Dispensable { get; set; }

    /// <summary>The sampler's deadline, if it ended the round; otherwise null.</summary>
    public TimeSpan? EndedBy { get; set; }

    /// <summary>The number of updates that the round expects.</summary>
    public int Expected => Choice?.Goal ?? (Groups.Count(Cohort) - Dispensable);

    /// <summary>The counted updates, in the order of counting. In an asynchronous step, a worker may have several.</summary>
    public IReadOnlyList<StoredUpdate> Counted => _counted;

    /// <summary>The total samples of the counted updates.</summary>
    public long Samples => _counted.Sum(update => update.Samples);

    /// <summary>The time spent on reading, checking, storing and adding updates.</summary>
    public TimeSpan Busy { get; set; }

    /// <summary>The size of the models that were sent.</summary>
    public PayloadBytes ModelBytes { get; private set; } = new(0, 0);

    /// <summary>The size of the updates that were counted.</summary>
    public PayloadBytes UpdateBytes { get; private set; } = new(0, 0);

    public void Sent(long bytes) => ModelBytes = ModelBytes.Plus(UpdateCodec.Plain.LargestBytesOf(length), bytes);

    /// <summary>The last update of a worker; null if none was counted.</summary>
    public StoredUpdate? UpdateOf(WorkerId worker) => _last.GetValueOrDefault(worker);

    public bool IsCounted(WorkerId worker) => _senderByGroup.ContainsKey(Groups.Of(worker));

    /// <summary>
    /// True if the worker or its group was counted or refused, or if the worker has abstained. Safe to call from any thread.
    /// </summary>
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

    /// <summary>A quick check that returns false if fewer than this many workers can have a verdict.</summary>
    public bool MayBeResolved(int workers) => Groups.HasRings || _senderByGroup.Count + _refused.Count + _abstained.Count >= workers;

    /// <summary>The number of updates that the round would have if every worker that was not refused sent one.</summary>
    public int Unrefused => Groups.Count(Cohort.Where(worker => !_refused.ContainsKey(worker)));

    public string? RefusalOf(WorkerId worker) => _refused.GetValueOrDefault(worker);

    public void Saw(WorkerId worker) => _seen.Add(worker);

    public void Count(WorkerId worker, StoredUpdate update, long bytes)
    {
        _last[worker] = update;
        lock (_gate)
        {
            _senderByGroup[Groups.Of(worker)] = worker;
        }

        _samplesByWorker[worker] = _samplesByWorker.GetValueOrDefault(worker) + update.Samples;
        _counted.Add(update);
        UpdateBytes = UpdateBytes.Plus(UpdateCodec.Plain.LargestBytesOf(length), bytes);
    }

    /// <summary>Records that a replica adds nothing to this round, so the quorum does not need it.</summary>
    public void Abstain(WorkerId worker, string reason)
    {
        lock (_gate)
        {
            _abstained[worker] = reason;
        }
    }

    /// <summary>Makes the round wait again for a replica that has abstained.</summary>
    public void WithdrawAbstention(WorkerId worker)
    {
        lock (_gate)
        {
            _abstained.Remove(worker);
        }
    }

    public bool HasAbstained(WorkerId worker) => _abstained.ContainsKey(worker);

    /// <summary>The number of updates that were refused because of their content.</summary>
    public int Hostile => Replayed ?? _hostile;

    /// <summary>The number of hostile updates in the run that is replayed. They need not arrive again.</summary>
    public int? Replayed { get; init; }

    public void Refuse(WorkerId worker, string reason, bool isHostile = false)
    {
        _hostile += isHostile && !_refused.ContainsKey(worker) ? 1 : 0;
        lock (_gate)
        {
            _refused[worker] = reason;
        }
    }

    /// <summary>The sample-weighted mean of the reported training losses; null if no worker reported one.</summary>
    public double? TrainingLoss => MeanOf(update => update.Loss);

    /// <summary>The sample-weighted mean of the reported mean squared losses.</summary>
    public double? SquaredLoss => MeanOf(update => update.SquaredLoss);

    /// <summary>The share of this round's clients that were counted, including those below middle aggregators; in (0, 1].</summary>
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
            if (Groups.HasRings && VerdictInGroup(worker) is { } groupVerdict)
            {
                verdicts.Add(groupVerdict);
                continue;
            }

            verdicts.Add(VerdictOn(worker, present.Contains(worker), deadline));
            if (_last.TryGetValue(worker, out var update) && update.Report is { } below)
            {
                verdicts.AddRange(below.Select(verdict => verdict.Via is null ? verdict with { Via = worker.Value } : verdict));
            }
        }

        // If a trainer changed its replica during the round, both replicas may report it. At most one has counted it.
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

    // The verdict from the report of the worker's group. If the group was not counted, a member that was not seen gets Unheard.
    private WorkerVerdict? VerdictInGroup(WorkerId worker)
    {
        var group = Groups.Of(worker);
        if (_senderByGroup.TryGetValue(group, out var leader))
        {
            var reported = _last[leader].Report?.Find(verdict => verdict.Worker == worker.Value);
            return reported is { Verdict: Verdict.Counted }
                ? reported with
                {
                    Seconds = _last[leader].Seconds,
                    RingSeconds = reported.Seconds,
                }
                : reported ?? Unheard("its group did not report it");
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
                Samples = _samplesByWorker[worker],
                Loss = update.Loss,
                Seconds = update.Seconds,
                Staleness = update.Order > 0 ? update.Staleness : null,
            };
        }

        var (verdict, reason) =
            _refused.TryGetValue(worker, out var why) ? (Verdict.Refused, why)
            : _abstained.TryGetValue(worker, out why) ? (Verdict.NotSelected, why)
            : Choice?.Has(worker) == false ? (Verdict.NotSelected, NotSelected)
            : isPresent && _counted.Count >= Goal ? (Verdict.Surplus, $"the round already had its {Goal} updates")
            : isPresent
                ? (
                    Verdict.Late,
                    IsAsynchronous
                        ? "its update was not there when the new model was made"
                        : $"no complete update within {(EndedBy ?? deadline).TotalSeconds:0.###} s"
                )
            : _seen.Contains(worker) ? (Verdict.Left, "it left, or its gateway was lost, before its update was complete")
            : (Verdict.Absent, Absences.GetValueOrDefault(worker) ?? "it was offline in this round");
        return new()
        {
            Worker = worker.Value,
            Verdict = verdict,
            Reason = reason,
        };
    }
}
