using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Methods;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.HeldOut;

/// <summary>An aggregator's part in scoring. It adds up the scores that the workers below report for their held-out rows.</summary>
/// <remarks>
/// Scores arrive while a round goes on. They are not durable: after a restart the model goes out again, and is scored again.
/// </remarks>
internal sealed class HeldScores(RoleContext context, IChannel channel)
{
    // A worker that has left or returned is noticed within this time.
    private static readonly TimeSpan s_peerCheck = TimeSpan.FromSeconds(1);
    private readonly Lock _gate = new();

    // For each worker that has answered: true if any of its scores had rows.
    private readonly Dictionary<WorkerId, bool> _hasRows = [];
    private ScoreTally? _tally;
    private int _gathered;

    /// <summary>Creates the part for an aggregator whose trainers score the model; else null.</summary>
    public static HeldScores? For(RoleContext context, IChannel channel) => AreSent(context) ? new(context, channel) : null;

    /// <summary>True if the job's trainers send scores, of held-out rows or from their own loops.</summary>
    public static bool AreSent(RoleContext context) =>
        !IsSecret(context.Job) && (context.Job.Method.Scoring == ScoringMode.ByUserCode || AreHeldElsewhere(context));

    /// <summary>True if trainers must send nothing about their data. Each trainer then only logs its score.</summary>
    public static bool IsSecret(JobSpec job) => job.Privacy is not null || job.SecureAggregation is not null;

    /// <summary>True if each trainer takes part in every round, always at the same aggregator.</summary>
    public static bool CanAskAll(JobSpec job) =>
        job.Graph.Channels.All(static channel => channel.Selector.Kind == SelectorSpec.All)
        && job.Graph.Roles.All(static role =>
            role is { Program: Programs.Trainer or Programs.Aggregator } or { Program: Programs.MiddleAggregator, Replica: 1 }
        );

    /// <summary>Consumes a message if it is a score, and returns true then. Safe to call from any thread.</summary>
    public bool Take(MessageArrived arrived)
    {
        if (!HeldScore.IsIn(arrived.Message))
        {
            return false;
        }

        using (arrived)
        {
            try
            {
                var score = WithSender(HeldScore.Read(arrived.Message), arrived.Worker);
                lock (_gate)
                {
                    _hasRows[arrived.Worker] = score.Rows > 0 || _hasRows.GetValueOrDefault(arrived.Worker);
                    _tally?.Add(arrived.Worker, arrived.Message.Round, score);
                }
            }
            catch (PayloadException)
            {
                // Ignore an invalid score. The other scores still show the model's quality and the number of rows.
            }
        }

        return true;
    }

    /// <summary>Sums the scores of a round's model, until all workers have reported or <paramref name="until"/> is cancelled.</summary>
    public async Task<HeldScore> GatherAsync(string run, int round, CancellationToken until)
    {
        Interlocked.Increment(ref _gathered);
        var tally = Begin(run, round, context.CohortOf(channel).Where(worker => !context.Absences.ContainsKey(worker.Id)));
        await tally.Whole.WaitAsync(until).IgnoreCancellationAsync();
        lock (_gate)
        {
            return tally.Sum;
        }
    }

    /// <summary>
    /// Sends the last model for scoring only, to all online workers, also to those that a selector has passed over. Sums the scores that
    /// arrive within <paramref name="wait"/>. After a restart, it also waits until a quorum has returned.
    /// </summary>
    public async Task<HeldScore> AskLastAsync(
        ModelHead head,
        int round,
        ReadOnlySequence<byte> model,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        var expected = OwnShare(head).Where(worker => MayHoldRows(worker) && !IsSilentRing(worker)).ToList();
        var tally = Begin(head.Run, round, expected);
        lock (_gate)
        {
            foreach (var worker in expected.Where(HasNothingToScore))
            {
                tally.Add(worker.Id, round, HeldScore.None(head.Run) with { WithoutRows = 1 });
            }
        }

        var request = RequestOf(head with { Replicas = OnlineReplicas() }, round, model);
        var dispensable = MayHaveRestarted(round) && CanAskAll(context.Job) ? Dispensable() : int.MaxValue;
        return (await AskAsync(tally, request, dispensable, wait, cancellationToken)).Sum;
    }

    /// <summary>
    /// Sends a model for scoring only, to all workers that may hold out rows. It ends when a quorum and all online workers have answered,
    /// or after <paramref name="wait"/>.
    /// </summary>
    /// <returns>The sum, which may have no rows, and the workers that have not answered.</returns>
    public Task<(HeldScore Sum, IReadOnlyList<WorkerId> Missing)> AskAllAsync(
        ModelHead head,
        int round,
        ReadOnlySequence<byte> model,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        var tally = Begin(head.Run, round, context.CohortOf(channel).Where(MayHoldRows));
        return AskAsync(tally, RequestOf(head, round, model), Dispensable(), wait, cancellationToken);
    }

    private async Task<(HeldScore Sum, IReadOnlyList<WorkerId> Missing)> AskAsync(
        ScoreTally tally,
        Message request,
        int dispensable,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        var clock = new RoundClock(context, wait);
        await using var sends = new BackgroundSends(channel, context.Time, context.Logger, cancellationToken);
        List<(WorkerId Worker, long Incarnation)> asked = [];
        while (true)
        {
            // A worker that is stopped must not end its job with the scores so far.
            cancellationToken.ThrowIfCancellationRequested();
            var online = channel.Peers.Select(static peer => (peer.Worker, peer.Incarnation)).ToList();
            var left = clock.Left;
            lock (_gate)
            {
                online.RemoveAll(peer => !tally.Missing.Contains(peer.Worker));
                if (left <= TimeSpan.Zero || (online.Count == 0 && tally.Missing.Count <= dispensable))
                {
                    return (tally.Sum, [.. tally.Missing]);
                }
            }

            foreach (var (worker, _) in online.Except(asked))
            {
                sends.Send(worker, () => request, () => channel.Peers.Any(peer => peer.Worker == worker));
            }

            asked = online;
            await Signal.AnyAsync(left < s_peerCheck ? left : s_peerCheck, context.Time, cancellationToken, tally.Whole);
        }
    }

    private static Message RequestOf(ModelHead head, int round, ReadOnlySequence<byte> model) =>
        new()
        {
            Kind = MessageKind.Model,
            Round = round,
            Head = FederatedJson.Write(head with { ScoreOnly = true }, FederatedJson.Default.ModelHead),
            Body = model,
        };

    private int Dispensable()
    {
        var cohort = context.CohortOf(channel).Count;
        return Math.Max(0, cohort - context.Job.Rounds.QuorumOf(cohort));
    }

    // Replicas share their trainers. Those that were asked divide them, so that each trainer scores once.
    private IEnumerable<WorkerPlan> OwnShare(ModelHead head)
    {
        var cohort = context.CohortOf(channel);
        if (head.Replicas is not { } asked)
        {
            return cohort;
        }

        var replicas = (context.LatestPlan?.Invoke() ?? context.Plan)
            .Members(channel.Endpoint.Channel, channel.Endpoint.Group, context.Worker.Role)
            .Select(static replica => replica.Id)
            .ToList();
        var online = replicas.FindAll(replica => asked.Contains(replica.Value, StringComparer.Ordinal));
        return replicas.Count == 1 ? cohort : cohort.Where(worker => Rendezvous.Of(worker.Id, online) == context.Worker.Id);
    }

    private List<string>? OnlineReplicas() =>
        context.Job.Graph.Roles.First(role => role.Name == channel.Endpoint.OtherRole) is { IsDataConsumer: false, Replica: > 1 }
            ? [.. channel.Peers.Select(static peer => peer.Worker.Value)]
            : null;

    // A trainer that has stored its update does not score that model again, so only the second round after a restart shows all workers.
    // A solved model has no later round. A loop may take a whole round's deadline, which is too long to wait for one that has ended.
    private bool MayHaveRestarted(int round) =>
        context.Job.Method.Scoring == ScoringMode.AtTheEnd
        || (context.Job.Method.Scoring != ScoringMode.ByUserCode && Volatile.Read(ref _gathered) < Math.Min(2, round - 1));

    private bool MayHoldRows(WorkerPlan worker) => ScoringTrainers.MayHoldRows(context.Job, worker);

    // Good parts have no score before their last round.
    private bool HasNothingToScore(WorkerPlan worker) =>
        worker.Dataset is not null && context.Job.Method.Scoring != ScoringMode.AtTheEnd && !_hasRows.GetValueOrDefault(worker.Id, true);

    // The members of a ring score only with their own loops.
    private bool IsSilentRing(WorkerPlan worker) =>
        context.Job.Method.Scoring != ScoringMode.ByUserCode
        && context.Job.Graph.Channels.Any(spec => spec.Has(worker.Role, FunctionTags.RingAllReduce));

    private static bool AreHeldElsewhere(RoleContext context) =>
        context.Job.Evaluation is null && !context.HasAllData && context.Job.Datasets.Values.Any(dataset => dataset.HoldOut > 0);

    // A trainer's score is that of its own dataset, whatever its message claims.
    private HeldScore WithSender(HeldScore score, WorkerId from) =>
        (context.LatestPlan?.Invoke() ?? context.Plan).Find(from)?.Dataset is { } site
            ? score with
            {
                Sites = new Dictionary<string, SiteScore>(StringComparer.Ordinal) { [site.Value] = score.ToSite() },
                Trainers = score.Rows > 0 ? 1 : 0,
                WithoutRows = score.Rows > 0 ? 0 : 1,
            }
            : score with
            {
                Sites = score.Sites is { } below ? SiteScores.Bounded(below) : null,
            };

    private ScoreTally Begin(string run, int round, IEnumerable<WorkerPlan> expected)
    {
        lock (_gate)
        {
            return _tally = new(run, round, expected.Select(static worker => worker.Id));
        }
    }
}
