using System.Buffers;
using System.Buffers.Binary;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.Ring;

/// <summary>
/// The state of a member in a job without a server: the model, the optimizer's state and the records of all rounds. It is stored after each
/// round. Every member computes the same next model from the same mean.
/// </summary>
internal sealed class RingLearner : IRingWork, IDisposable
{
    private const int PrefixBytes = 4;
    private const int LargestHistory = 256 << 20;
    private readonly RoleContext _context;
    private readonly IChannel _channel;
    private readonly Checkpoints _checkpoints;
    private readonly LocalTraining _training;
    private readonly Dataset? _evaluation;
    private readonly ServerStep _step;
    private readonly StartScoring _start;
    private readonly ModuleTensors? _module;
    private readonly RoundCosts _costs;
    private ParameterSet _model;
    private List<RoundResult> _rounds = [];
    private string _run = string.Empty;

    private RingLearner(RoleContext context, IChannel channel, LocalTraining training, Dataset? evaluation)
    {
        _context = context;
        _channel = channel;
        _training = training;
        _costs = new RoundCosts(context, channel.Endpoint.Channel);
        _evaluation = evaluation;
        _start = new StartScoring(context);
        _checkpoints = new Checkpoints(context.State, context.Worker.Id);
        _step = new ServerStep(context.Job, training.Layout);
        _model = new ParameterSet(training.Layout);
        _module = ModuleTensors.ForCheckpoint(context.Job.Model, Trainer);
        Trainer.Initialize(context.Job.Seed);
        Trainer.Save(_model.Values);
        Standing = new(_run, 0, _step.Keep(_model).ContentHash());
    }

    /// <inheritdoc/>
    public RingStanding Standing { get; private set; }

    /// <inheritdoc/>
    public int Length => _training.Layout.Length;

    /// <inheritdoc/>
    public bool CanTrain => _rounds.Count < _context.Job.Rounds.Count;

    /// <summary>The weight of this member's change.</summary>
    public long Samples => _training.Samples;

    private ITrainer Trainer => _training.Trainer;

    /// <summary>Loads the training data, and resumes from the last checkpoint if there is one.</summary>
    /// <exception cref="TopologyException">The job uses a feature that a ring does not support.</exception>
    public static async Task<RingLearner> OpenAsync(RoleContext context, IChannel channel, CancellationToken cancellationToken)
    {
        var learner = new RingLearner(
            context,
            channel,
            await LocalTraining.OpenAsync(context, cancellationToken),
            await EvaluationData.LoadAsync(context, cancellationToken)
        );

        // Each start of a member has the file's values, so their score need not be stored.
        await learner._start.BeginAsync(continues: false, learner.Trainer, learner._model.Memory, learner._evaluation, cancellationToken);
        if (await learner._checkpoints.LoadAsync(learner._step.Kept, learner._step.Travel, cancellationToken) is { } stored)
        {
            learner._run = stored.Checkpoint.Run;
            learner._rounds = stored.Rounds;
            learner.Standing = new(learner._run, stored.Checkpoint.Round, stored.Model.ContentHash());
            learner._model = learner._step.Resume(stored.Model);
            context.Observer.Say(context.Worker.Id, $"resuming after round {learner._rounds.Count} of {context.Job.Rounds.Count}");
        }

        return learner;
    }

    /// <inheritdoc/>
    public Task<RingChange> TrainAsync(CancellationToken cancellationToken) =>
        _training.TrainAsync(_model, _rounds.Count + 1, cancellationToken);

    /// <inheritdoc/>
    public ReadOnlySequence<byte> Snapshot()
    {
        // A copy, because the model may change during the transfer.
        var kept = _step.Keep(_model);
        var history = FederatedJson.Write(_rounds, RingJson.Default.ListRoundResult);
        var content = new ArrayBufferWriter<byte>();
        BinaryPrimitives.WriteInt32LittleEndian(content.GetSpan(PrefixBytes), history.Length);
        content.Advance(PrefixBytes);
        content.Write(history);
        UpdateCodec.Plain.Encode(kept.Layout, kept.Values, content);
        return new(content.WrittenMemory);
    }

    /// <inheritdoc/>
    public async Task AdoptAsync(RingStanding standing, ReadOnlySequence<byte> snapshot, CancellationToken cancellationToken)
    {
        var length = ReadLength(snapshot);
        var history = FederatedJson.Read(snapshot.Slice(PrefixBytes, length).ToArray(), RingJson.Default.ListRoundResult);
        var kept = new ParameterSet(_step.Kept);
        UpdateCodec.Plain.Decode(snapshot.Slice(PrefixBytes + length), kept.Layout, kept.Values);
        if (
            kept.ContentHash() != standing.Base
            || history.Count != standing.Round
            || history.Where((round, index) => round?.Round != index + 1).Any()
        )
        {
            throw new PayloadException($"the received state is not the one after round {standing.Round}");
        }

        var former = Standing.Round;
        _run = standing.Run;
        _rounds = history;
        _costs.Restart();
        _model = _step.Resume(kept);
        await SaveAsync(kept, _checkpoints.Replace(former, history), cancellationToken);
        Standing = standing;
        _context.Observer.Say(_context.Worker.Id, $"took over its ring's state after round {standing.Round}");
        CrashPoint.Reach("ring-adopted");
    }

    /// <inheritdoc/>
    public async Task<(string Hash, byte[] Body)> AgreeAsync(RingOutcome outcome, CancellationToken cancellationToken)
    {
        var (next, kept, hash) = Next(outcome);
        var ownBytes = outcome.Traffic.FirstOrDefault(entry => entry.Worker == _context.Worker.Id.Value);
        var result = new RoundResult
        {
            Round = outcome.Round,
            Outcome = RoundOutcome.Completed,
            TrainingLoss = outcome.Loss,
            Norm = ParameterMath.Norm(next.Values),
            Samples = outcome.Attempt.Total,
            Seconds = outcome.Seconds,
            BytesUp = ownBytes?.Received ?? 0,
            BytesDown = ownBytes?.Sent ?? 0,
            Base = _model.ContentHash(),
            Model = next.ContentHash(),
            Verdicts = outcome.Verdicts,
        };
        var former = _rounds.LastOrDefault();
        result = _costs.AddTo(result, former, outcome.Traffic, former?.ElapsedSeconds ?? _rounds.Sum(static round => round.Seconds));
        if (_evaluation is not null)
        {
            Trainer.Load(next.Values);
            var score = await _context.Compute.RunAsync(
                _context.Training.Threads,
                () => Trainer.Evaluate(_evaluation, _context.Floor, cancellationToken),
                cancellationToken
            );
            result = result.With(score, _context.Description) with { Start = _start.Score, Coverage = CoverageOf(score) };
        }
        else if (_training.Loop is { } loop)
        {
            result = await ScoreAsync(loop, outcome.Run, next, result, cancellationToken);
        }

        await CommitAsync(outcome.Run, next, kept, hash, result, cancellationToken);
        _context.Observer.RoundEnded(_context.Worker.Id, result);
        return (hash, FederatedJson.Write(result, RoundsJson.Default.RoundResult));
    }

    /// <inheritdoc/>
    public async Task FollowAsync(RingOutcome outcome, string hash, ReadOnlySequence<byte> body, CancellationToken cancellationToken)
    {
        var result = FederatedJson.Read(body.ToArray(), RoundsJson.Default.RoundResult);
        var (next, kept, own) = Next(outcome);
        if (own != hash || result.Round != outcome.Round)
        {
            // The optimizer's step cannot be undone, so the member must restart from its checkpoint.
            throw new ModelMismatchException(
                $"{_context.Worker.Id} and {outcome.Attempt.Coordinator} computed different models in round {outcome.Round}: "
                    + "run the same release on the same kind of processor in the whole ring"
            );
        }

        _costs.Restart();
        await CommitAsync(outcome.Run, next, kept, hash, result, cancellationToken);
    }

    /// <summary>Why the last model is no result; null if it is one.</summary>
    public string? Failure => _rounds is [.., var last] ? Divergence.FailureOf(_context, last, _evaluation) : null;

    /// <summary>Reports the end of the job. A null reason means that the job completed.</summary>
    public EndHead ReportEnd(string? reason)
    {
        var state = reason is null ? "completed" : "failed";
        var exporter = TopModel.ExporterOf(_context.Job, Trainer, _model);
        if (_rounds is [.., { EvaluationRows: not null } last])
        {
            _rounds[^1] = SiteScores.AddTo(last, Trainer, _evaluation, CancellationToken.None);
        }

        // Another member may have scored the last round on its own rows.
        var hasSameRows = _training.Loop is null && (_context.HasAllData || _context.Job.Evaluation is not null);
        var start = hasSameRows ? _start.Score : _rounds.LastOrDefault()?.Start;
        IReadOnlyList<string> doubts = reason is null
            ? [.. UncountedWorkers.Doubts(_context, _rounds), .. ModelDoubts.Of(_context, _rounds.LastOrDefault(), start)]
            : [];
        var end = new JobEnd(_run, state, ModelDoubts.After(reason, doubts), _rounds, _model, exporter);
        _context.Observer.JobEnded(
            _context.Worker.Id,
            end with
            {
                Description = _context.Description,
                Data = _context.Data,
                Doubts = doubts,
                HasDiverged = reason is not null && reason == Failure,
                Delays = RoundDelays.Of(_context, _rounds),
                Start = start,
            }
        );
        CrashPoint.Reach("job-ended");
        return new EndHead(_run, state, reason);
    }

    /// <summary>Ends the own loop of a completed job, if this member has one.</summary>
    public Task FinishLoopAsync(CancellationToken cancellationToken) =>
        _training.Loop is not { } loop ? Task.CompletedTask
        : CanTrain ? loop.FinishWithoutAsync("it has missed its ring's last round", cancellationToken)
        : loop.FinishAsync(_model.Memory, cancellationToken);

    public void Dispose() => _training.Dispose();

    private static int ReadLength(ReadOnlySequence<byte> snapshot)
    {
        Span<byte> prefix = stackalloc byte[PrefixBytes];
        if (snapshot.Length >= PrefixBytes)
        {
            snapshot.Slice(0, PrefixBytes).CopyTo(prefix);
            if (
                BinaryPrimitives.ReadInt32LittleEndian(prefix) is > 0 and <= LargestHistory and var length
                && length <= snapshot.Length - PrefixBytes
            )
            {
                return length;
            }
        }

        throw new PayloadException("the received data is not the state of a ring");
    }

    // In a ring over several programs, a member has only its own held-out rows.
    private ScoreCoverage? CoverageOf(EvaluationResult score) =>
        score.Samples > 0 && _context is { HasAllData: false, Job.Evaluation: null } ? ScoringTrainers.CoverageOf(_context, 1) : null;

    private async Task<RoundResult> ScoreAsync(
        LocalLoop loop,
        string run,
        ParameterSet next,
        RoundResult result,
        CancellationToken cancellationToken
    )
    {
        if (_rounds.Count == 0 && await loop.ScoreAsync(run, _model.Memory, cancellationToken) is { } first)
        {
            _start.Take(first with { Trainers = 1 });
        }

        if (await loop.ScoreAsync(run, next.Memory, cancellationToken) is not { } own)
        {
            return result;
        }

        var isPercent = _start.IsPercent || _rounds.Exists(static round => round.WasPercent == true);
        result = result.WithReceived(own with { Trainers = 1 }, _context, isPercent);
        _start.Follow(result);
        return result with { Start = _start.Score };
    }

    private (ParameterSet Next, ParameterSet Kept, string Hash) Next(RingOutcome outcome)
    {
        var next = new ParameterSet(_training.Layout);
        var counted = outcome.Attempt.Weights.Values.Count(weight => weight > 0);
        _step.Step(outcome.Attempt.Mean.ToArray(), (double)counted / _context.CohortOf(_channel).Count, _model, next);
        var kept = _step.Keep(next);
        return (next, kept, kept.ContentHash());
    }

    private async Task CommitAsync(
        string run,
        ParameterSet next,
        ParameterSet kept,
        string hash,
        RoundResult result,
        CancellationToken cancellationToken
    )
    {
        _run = run;
        _model = next;

        // Earlier rounds may have been scored before the loops were known to give per cent.
        var earlier = _rounds.ConvertAll(round => result.WasPercent == true ? PercentAccuracy.Converted(round) : round);
        var converted = earlier.Where((round, index) => !ReferenceEquals(round, _rounds[index])).Select(_checkpoints.Again).ToList();
        _rounds = [.. earlier.Select(static round => round.AsFormer()), result];
        await SaveAsync(kept, converted, cancellationToken);
        Standing = new(run, result.Round, hash);
    }

    private async Task SaveAsync(ParameterSet kept, IEnumerable<StateChange> also, CancellationToken cancellationToken)
    {
        var blob = await _context
            .State.BlobsOf(_context.Worker.Id)
            .PutAsync(ModelWriter.Encode(UpdateCodec.Plain, kept), cancellationToken);
        CrashPoint.Reach("model-stored");
        var checkpoint = new Checkpoint
        {
            Run = _run,
            Round = _rounds.Count,
            Blob = blob,
            Samples = [],
            Module = _module,
        };
        await _checkpoints.SaveAsync(checkpoint, _rounds.Count > 0 ? _rounds[^1] : null, also, cancellationToken);
    }
}
