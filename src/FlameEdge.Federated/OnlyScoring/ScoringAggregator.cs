using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.OnlyScoring;

/// <summary>The top aggregator of a job with <c>rounds.count: 0</c>. It stores the score of the job's file as round 0, and ends.</summary>
internal sealed class ScoringAggregator : IRole
{
    private readonly RoleContext _context;
    private readonly IChannel _channel;
    private readonly HeldScores? _scores;
    private readonly ChannelInbox _inbox;
    private readonly CohortMembers _members;
    private readonly Checkpoints _checkpoints;
    private string _run = Guid.NewGuid().ToString("n");

    public ScoringAggregator(RoleContext context)
    {
        _context = context;
        _channel = context.ChannelOf(FunctionTags.Distribute);
        _scores = HeldScores.For(context, _channel);
        _inbox = new ChannelInbox(_channel, context.Time, _scores);
        _members = new CohortMembers(context, _inbox);
        _checkpoints = new Checkpoints(context.State, context.Worker.Id);
    }

    private RoundSpec Rounds => _context.Job.Rounds;

    /// <inheritdoc/>
    public Step Compose() => new Tasklet("evaluate", EvaluateAsync) >> new Tasklet("finish", FinishAsync);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _inbox.DisposeAsync();

    private async Task EvaluateAsync(CancellationToken cancellationToken)
    {
        var (opened, rows) = await TopModel.OpenAsync(_context, cancellationToken);
        using var file = opened;
        var model = new ParameterSet(file.Layout);
        file.Save(model.Values);
        foreach (var line in ScoringWords.Meaning(_context.Description))
        {
            _context.Observer.Say(_context.Worker.Id, line);
        }

        await _channel.JoinAsync(new PeerCard(0), cancellationToken);
        var stored = await _checkpoints.LoadAsync(file.Layout, file.Layout, cancellationToken);
        _run = stored?.Checkpoint.Run ?? _run;
        if (stored?.Rounds is not [var round])
        {
            round = await ScoreAsync(file, model, rows, cancellationToken);
            await StoreAsync(model, round, cancellationToken);
        }

        _context.Observer.RoundEnded(_context.Worker.Id, round);
        await _context.LearnedAsync(cancellationToken);
        var doubts = ScoringWords.Doubts(_context, round);
        var end = new JobEnd(_run, "completed", ModelDoubts.After(null, doubts), [round], model, file as IModelExporter)
        {
            Description = _context.Description,
            Data = _context.Data,
            Doubts = doubts,
        };
        await _context.FlushStateAsync();
        _context.Observer.JobEnded(_context.Worker.Id, end);
        CrashPoint.Reach("job-ended");
    }

    private async Task<RoundResult> ScoreAsync(ITrainer file, ParameterSet model, Dataset? rows, CancellationToken cancellationToken)
    {
        await using var all = new FullParticipation();
        await _members.GatherAsync(all, Rounds.Gathering, Rounds.Patience, cancellationToken);
        var start = _context.Time.GetTimestamp();
        var round = RoundResult.Zero(model.ContentHash()) with { Verdicts = VerdictsWithout([.. _context.Absences.Keys]) };
        if (rows is { Count: > 0 })
        {
            round = await _context.Compute.RunAsync(
                _context.Training.Threads,
                () =>
                    SiteScores.AddTo(
                        round.With(file.Evaluate(rows, _context.Floor, cancellationToken), _context.Description),
                        file,
                        rows,
                        cancellationToken
                    ),
                cancellationToken
            );
        }
        else if (_scores is not null)
        {
            round = await AskAsync(_scores, model, round, cancellationToken);
        }

        return Divergence.HasNoFiniteLoss(round)
            ? throw new JobFailedException("the model file gives values that are not finite for these rows; check their columns and scale")
            : round with
            {
                Seconds = _context.Time.GetElapsedTime(start).TotalSeconds,
            };
    }

    private async Task<RoundResult> AskAsync(HeldScores scores, ParameterSet model, RoundResult round, CancellationToken cancellationToken)
    {
        var outgoing = new ModelWriter(_context.DownCodecOf(_channel)).Next(model, round.Model);
        var head = new RoundTerms(_run, 0, outgoing.Base, _members.StepFor(1, (float)Rounds.LargestValue)).Head(Rounds.Deadline, null);
        var (sum, missing) = await scores.AskAllAsync(head, 0, outgoing.Whole.Value, Rounds.Deadline, cancellationToken);
        var cohort = _members.All.Count;
        if (cohort - missing.Count < Rounds.QuorumOf(cohort))
        {
            var lack = $"{cohort - missing.Count} of {cohort} workers sent their score in time, and {Rounds.QuorumOf(cohort)} are needed";
            throw Rounds.WaitsForQuorum
                ? new QuorumMissingException($"{lack}. They are asked again when enough workers are online")
                : (Exception)new JobFailedException($"{lack}. Start the others, raise rounds.deadline or lower rounds.quorum.");
        }

        return round.WithReceived(sum, _context) with
        {
            Verdicts = VerdictsWithout([.. missing]),
        };
    }

    private List<WorkerVerdict> VerdictsWithout(HashSet<WorkerId> missing) =>
        [
            .. _members.All.Select(worker => new WorkerVerdict
            {
                Worker = worker.Value,
                Verdict = missing.Contains(worker) ? Verdict.Absent : Verdict.Counted,
                Reason = missing.Contains(worker) ? _context.Absences.GetValueOrDefault(worker, "its score has not arrived") : null,
            }),
        ];

    private async Task StoreAsync(ParameterSet model, RoundResult round, CancellationToken cancellationToken)
    {
        var blob = await _context
            .State.BlobsOf(_context.Worker.Id)
            .PutAsync(ModelWriter.Encode(UpdateCodec.Plain, model), cancellationToken);
        CrashPoint.Reach("model-stored");
        await _checkpoints.SaveAsync(
            new()
            {
                Run = _run,
                Round = 0,
                Blob = blob,
                Samples = [],
            },
            round,
            [],
            cancellationToken
        );
    }

    private Task FinishAsync(CancellationToken cancellationToken)
    {
        var head = FederatedJson.Write(new EndHead(_run, "completed", null), FederatedJson.Default.EndHead);
        return Farewell.SendAsync(
            Farewell.Long,
            _context.Time,
            async token =>
            {
                await _channel.BroadcastAsync(new Message { Kind = MessageKind.End, Head = head }, _members.All.Count, token);
                await _channel.LeaveAsync(token);
            },
            cause => _context.Observer.Say(_context.Worker.Id, $"some workers may not have received the end of the job: {cause}"),
            cancellationToken
        );
    }
}
