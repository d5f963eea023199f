using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.HeldOut;

/// <summary>An aggregator's part in scoring: adds up what the workers below it count on the rows that their devices hold out.</summary>
/// <remarks>Scores arrive while a round goes on. They are not durable: after a restart the model goes out again, and is scored again.</remarks>
internal sealed class HeldScores(RoleContext context, IChannel channel)
{
    private readonly Lock _gate = new();
    private readonly HashSet<WorkerId> _senders = [];
    private ScoreTally? _tally;

    /// <summary>For a worker above trainers on other devices; null where they hold nothing out, or where others score.</summary>
    public static HeldScores? For(RoleContext context, IChannel channel) =>
        context.Job.Evaluation is null
        && !context.HasAllData
        && !IsSecret(context.Job)
        && context.Job.Datasets.Values.Any(dataset => dataset.HoldOut > 0)
            ? new(context, channel)
            : null;

    /// <summary>True where devices send nothing about their data, so that each tells its score to its own people only.</summary>
    public static bool IsSecret(JobSpec job) => job.Privacy is not null || job.SecureAggregation is not null;

    /// <summary>Takes a message if it is a score, on any thread.</summary>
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
                var score = HeldScore.Read(arrived.Message);
                lock (_gate)
                {
                    _senders.Add(arrived.Worker);
                    _tally?.Add(arrived.Worker, arrived.Message.Round, score);
                }
            }
            catch (PayloadException)
            {
                // The others still say how good the model is, and on how many rows.
            }
        }

        return true;
    }

    /// <summary>The sum for the model that is about to go out in a round, as soon as all below have sent theirs, else of those who have when <paramref name="until"/> is cancelled; null of none.</summary>
    public Task<HeldScore?> GatherAsync(string run, int round, CancellationToken until) =>
        EndAsync(
            Begin(run, round, context.CohortOf(channel).Select(worker => worker.Id).Where(worker => !context.Absences.ContainsKey(worker))),
            until
        );

    /// <summary>Sends a model to be scored only, to those present who have sent scores before, and adds up what they count within a time.</summary>
    public async Task<HeldScore?> AskAsync(
        ModelHead head,
        int round,
        ReadOnlySequence<byte> model,
        TimeSpan wait,
        CancellationToken cancellationToken
    )
    {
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
        var message = new Message
        {
            Kind = MessageKind.Model,
            Round = round,
            Head = FederatedJson.Write(head with { ScoreOnly = true }, FederatedJson.Default.ModelHead),
            Body = model,
        };
        var begun = Begin(head.Run, round, asked);
        await using var sends = new BackgroundSends(channel, context.Time, context.Logger, until.Token);
        asked.ForEach(worker => sends.Send(worker, () => message, () => channel.Peers.Any(peer => peer.Worker == worker)));
        return await EndAsync(begun, until.Token);
    }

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
