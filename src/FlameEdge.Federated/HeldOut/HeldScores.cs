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
    private readonly HashSet<WorkerId> _senders = [];
    private ScoreTally? _tally;
    private int _gathered;

    /// <summary>
    /// Creates the part for an aggregator whose trainers score the model, with held-out rows or with their own loops; else null.
    /// </summary>
    public static HeldScores? For(RoleContext context, IChannel channel) =>
        !IsSecret(context.Job) && (context.Job.Method.Scoring == ScoringMode.ByUserCode || AreHeldElsewhere(context))
            ? new(context, channel)
            : null;

    /// <summary>True if a worker below has shown that it scores models.</summary>
    public bool HasSenders
    {
        get
        {
            lock (_gate)
            {
                return _senders.Count > 0;
            }
        }
    }

    /// <summary>True if trainers must send nothing about their data. Each trainer then only logs its score.</summary>
    public static bool IsSecret(JobSpec job) => job.Privacy is not null || job.SecureAggregation is not null;

    /// <summary>False if asking all trainers would pass over a selector, or count a trainer at two aggregators.</summary>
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
                var score = WithSites(HeldScore.Read(arrived.Message), arrived.Worker);
                lock (_gate)
                {
                    // After round 0, a score without rows comes from a worker that has rows, but no complete model yet.
                    _senders.UnionWith(score.Rows > 0 || arrived.Message.Round > 0 ? [arrived.Worker] : []);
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

    /// <summary>
    /// Sums the scores of a round's model. Completes when all workers have reported or <paramref name="until"/> is cancelled; null if none
    /// has reported.
    /// </summary>
    public Task<HeldScore?> GatherAsync(string run, int round, CancellationToken until)
    {
        Interlocked.Increment(ref _gathered);
        var present = context.CohortOf(channel).Select(static worker => worker.Id).Where(worker => !context.Absences.ContainsKey(worker));
        return EndAsync(Begin(run, round, present), until);
    }

    /// <summary>
    /// Sends a model for scoring only, to the online workers that have sent scores before. Sums the scores that arrive within
    /// <paramref name="wait"/>. If a restart may have hidden such workers, it asks all.
    /// </summary>
    public async Task<HeldScore?> AskAsync(
        ModelHead head,
        int round,
        ReadOnlySequence<byte> model,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        if (MayLackSenders(round) && CanAskAll(context.Job))
        {
            var (sum, missing) = await AskAllAsync(head, round, model, wait, cancellationToken);
            if (missing is [var first, ..])
            {
                context.Observer.Say(
                    context.Worker.Id,
                    $"the score of the last model lacks {missing.Count} of the workers, such as {first}"
                );
            }

            return sum;
        }

        List<WorkerId> asked;
        lock (_gate)
        {
            asked = [.. channel.Peers.Select(peer => peer.Worker).Where(_senders.Contains)];
        }

        if (asked.Count == 0)
        {
            return null;
        }

        using var until = new Deadline(wait, context.Time, cancellationToken);
        var message = RequestOf(head, round, model);
        var begun = Begin(head.Run, round, asked);
        await using var sends = new BackgroundSends(channel, context.Time, context.Logger, until.Token);
        asked.ForEach(worker => sends.Send(worker, () => message, () => channel.Peers.Any(peer => peer.Worker == worker)));
        var answered = await EndAsync(begun, until.Token);

        // A worker that is stopped must not end its job with the scores so far.
        cancellationToken.ThrowIfCancellationRequested();
        return answered;
    }

    /// <summary>
    /// Sends a model for scoring only, to all workers that may hold out rows. It ends when a quorum and all online workers have answered,
    /// or after <paramref name="wait"/>.
    /// </summary>
    /// <returns>The sum, which is null without a scored row, and the workers that have not answered.</returns>
    public async Task<(HeldScore? Sum, IReadOnlyList<WorkerId> Missing)> AskAllAsync(
        ModelHead head,
        int round,
        ReadOnlySequence<byte> model,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
        var cohort = context.CohortOf(channel);
        var dispensable = cohort.Count - context.Job.Rounds.QuorumOf(cohort.Count);
        var tally = Begin(head.Run, round, cohort.Where(MayHoldRows).Select(static worker => worker.Id));
        var message = RequestOf(head, round, model);
        using var until = new Deadline(wait, context.Time, cancellationToken);
        await using var sends = new BackgroundSends(channel, context.Time, context.Logger, until.Token);
        List<(WorkerId Worker, long Incarnation)> asked = [];
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var online = channel.Peers.Select(static peer => (peer.Worker, peer.Incarnation)).ToList();
            lock (_gate)
            {
                online.RemoveAll(peer => !tally.Missing.Contains(peer.Worker));
                if (until.Token.IsCancellationRequested || (online.Count == 0 && tally.Missing.Count <= Math.Max(0, dispensable)))
                {
                    return (tally.Sum, [.. tally.Missing]);
                }
            }

            foreach (var (worker, _) in online.Except(asked))
            {
                sends.Send(worker, () => message, () => channel.Peers.Any(peer => peer.Worker == worker));
            }

            asked = online;
            await Signal.AnyAsync(s_peerCheck, context.Time, until.Token, tally.Whole);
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

    // A trainer that has stored its update does not score that model again, so only the second round after a restart shows all senders.
    // A solved model has no later round. A loop may take a whole round's deadline, which is too long to wait for one that has ended.
    private bool MayLackSenders(int round) =>
        context.Job.Method.Scoring == ScoringMode.AtTheEnd
        || (context.Job.Method.Scoring != ScoringMode.ByUserCode && Volatile.Read(ref _gathered) < Math.Min(2, round - 1));

    private bool MayHoldRows(WorkerPlan worker) =>
        worker.Dataset is not { } id
        || context.Job.Method.Scoring == ScoringMode.ByUserCode
        || context.Job.Datasets.GetValueOrDefault(id) is not { HoldOut: 0 };

    private static bool AreHeldElsewhere(RoleContext context) =>
        context.Job.Evaluation is null && !context.HasAllData && context.Job.Datasets.Values.Any(dataset => dataset.HoldOut > 0);

    // A trainer's score is that of its own dataset, whatever its message claims.
    private HeldScore WithSites(HeldScore score, WorkerId from) =>
        score with
        {
            Sites =
                context.Plan.Find(from)?.Dataset is { } site
                    ? new Dictionary<string, SiteScore>(StringComparer.Ordinal) { [site.Value] = score.ToSite() }
                : score.Sites is { } below ? SiteScores.Bounded(below)
                : null,
        };

    private ScoreTally Begin(string run, int round, IEnumerable<WorkerId> expected)
    {
        lock (_gate)
        {
            return _tally = new(run, round, expected);
        }
    }

    private async Task<HeldScore?> EndAsync(ScoreTally begun, CancellationToken until)
    {
        await begun.Whole.WaitAsync(until).IgnoreCancellationAsync();
        lock (_gate)
        {
            return begun.Sum;
        }
    }
}
