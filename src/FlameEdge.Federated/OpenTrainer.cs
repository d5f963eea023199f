using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated;

/// <summary>What a <see cref="SynchronousTrainer"/> has opened, and its steps after <c>initialize</c>.</summary>
internal sealed partial class OpenTrainer : IAsyncDisposable
{
    private readonly RoleContext _context;
    private readonly AggregatorChoice _aggregator;
    private readonly LocalModel _local;
    private readonly List<TrainerPart> _parts;
    private readonly CarriedVectors _carried;
    private readonly ModelReader _reader;
    private readonly LastUpdateStore _outbox;
    private readonly UpdateWriter _writer;
    private readonly UpdateSender _sender;
    private readonly ModelFeed _feed;

    // Not null in a simulation whose rounds choose some trainers.
    private readonly SpareValues? _spare;

    // If false, a repeated request trains the same update again.
    private readonly bool _keepsUpdate;
    private ParameterSet? _change;

    private OpenTrainer(RoleContext context, IChannel channel, AggregatorChoice aggregator, LocalModel local, List<TrainerPart> parts)
    {
        _context = context;
        _aggregator = aggregator;
        _local = local;
        _parts = parts;
        _carried = new CarriedVectors([.. local.Step.State, .. parts.SelectMany(part => part.Carried)]);

        var state = StateOfUpdates(context.UpCodecOf(channel).KeepsError || !_carried.IsEmpty);
        var choosesSome = context.SpecOf(channel).Selector.Kind != SelectorSpec.All;
        _spare = choosesSome && state != context.State ? context.Simulation?.Spare : null;
        _keepsUpdate = _spare is null && state is not NoState;
        _reader = new ModelReader(context.DownCodecOf(channel), _spare) { SharesProcess = context.HasAllData };
        _outbox = new LastUpdateStore(state, context.Worker.Id);
        _writer = new UpdateWriter(context.UpCodecOf(channel), state, context.Worker.Id);
        _sender = new UpdateSender(context, channel);

        // The feed starts to read at once, so it comes after all that can fail.
        _feed = new ModelFeed(
            channel,
            context.Time,
            LogVerdict,
            message => parts.ForEach(part => part.OnMessage(message)),
            aggregator.Review
        );
    }

    /// <summary>The buffer for the change that a round's training makes to the model.</summary>
    public ParameterSet Change => _change ??= _spare?.Take(_local.Update) ?? new(_local.Update);

    /// <summary>True if the aggregator has ended the job.</summary>
    public bool IsOver => _feed.End is not null;

    /// <summary>Loads the data, and opens the model and the job's features. If that fails, it disposes what it has opened.</summary>
    public static async Task<OpenTrainer> OpenAsync(RoleContext context, CancellationToken cancellationToken)
    {
        var channel = context.ChannelOf(FunctionTags.Fetch);
        var aggregator = Features.AggregatorOf(context, channel);
        LocalModel? local = null;
        List<TrainerPart> parts = [];
        try
        {
            local = await LocalModel.OpenAsync(context, cancellationToken);
            await foreach (var part in Features.OfTrainer(local, channel, cancellationToken))
            {
                if (part is not null)
                {
                    parts.Add(part);
                }
            }

            return new(context, channel, aggregator, local, parts);
        }
        catch
        {
            await CloseAsync(aggregator, parts, local);
            throw;
        }
    }

    public Task JoinAsync(CancellationToken cancellationToken) => _aggregator.JoinAsync(new PeerCard(_local.Weight), cancellationToken);

    /// <summary>Waits for the next model; null if the job has ended.</summary>
    public async Task<LocalRound?> FetchAsync(CancellationToken cancellationToken)
    {
        if (_spare is not null)
        {
            FreeRound(_spare);
        }

        var rounds = _context.Job.Rounds;
        _aggregator.Rest();
        var request = await _feed.NextAsync(rounds.Patience, _context.LongestSilence, cancellationToken);
        _aggregator.Work();
        _local.Cores.Restart();
        if (request is null)
        {
            return null;
        }

        return new LocalRound(request, _feed.Superseded)
        {
            Seed = _local.SeedOf(request.Round, request.Head.Ticket, request.Head.Plan),
            Change = Change,
        };
    }

    public async Task<Flow> TrainAsync(LocalRound round, CancellationToken cancellationToken)
    {
        if (_aggregator.HolderOf(round.Terms.Run, round.Number) is { } holder && holder != round.Request.From)
        {
            // Another replica may have this round's update. Only the aggregator above can allow a second copy, because it detects both.
            if (round.Terms.Takeover?.Replaces(holder.Value) != true)
            {
                return Flow.Again;
            }

            await _aggregator.RebindAsync(round.Terms.Run, round.Number, round.Request.From, cancellationToken);
        }

        if (await _outbox.FindAsync(round.Terms, round.Number, cancellationToken) is { } kept)
        {
            round.Head = kept.Entry.Head;
            round.Body = kept.Body;
            round.IsRepeated = true;
            return Flow.Next;
        }

        if (!await TryReadAsync(round, cancellationToken))
        {
            return Flow.Again;
        }

        foreach (var part in _parts)
        {
            await part.ReceiveAsync(round, cancellationToken);
        }

        return !round.Terms.ScoreOnly && await TryLearnAsync(round, cancellationToken) ? Flow.Next : Flow.Again;
    }

    public async Task<Flow> KeepAsync(LocalRound round, CancellationToken cancellationToken)
    {
        if (round.IsRepeated)
        {
            return Flow.Next;
        }

        foreach (var part in _parts)
        {
            if (!await part.ReleaseAsync(round, cancellationToken))
            {
                return Flow.Leave;
            }
        }

        (round.Receiver, var bound) = _aggregator.Bind(round.Terms.Run, round.Number, round.Request.From);
        if (!_keepsUpdate)
        {
            round.Body = _writer.Encode(round.Change);
            return Flow.Next;
        }

        (round.Body, var kept) = await _writer.WriteAsync(
            round.Number,
            round.Head,
            round.Change,
            null,
            _carried.Save(),
            bound,
            cancellationToken
        );
        round.Kept = ReachAsync(kept);
        return Flow.Next;

        static async Task ReachAsync(Task kept)
        {
            await kept;
            CrashPoint.Reach("update-kept");
        }
    }

    // The update is sent while it is being stored. The channel holds back its last piece until it is stored.
    public async Task UploadAsync(LocalRound round, CancellationToken cancellationToken)
    {
        _feed.BeginUpload();
        bool isSent;
        try
        {
            isSent = await SendAsync(round, 0, cancellationToken);
        }
        finally
        {
            await round.Kept;
        }

        if (isSent)
        {
            CrashPoint.Reach("update-sent");
            return;
        }

        // A piece of the update may still be in transit, so the next change needs a new buffer.
        _change = null;
        _writer.Abandon();
    }

    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        if (_feed.End is { } end)
        {
            await EndAsync(end, cancellationToken);
        }

        await Farewell.SendAsync(
            Farewell.Long,
            _context.Time,
            _aggregator.LeaveAsync,
            cause => LogNoFarewell(_context.Logger, _context.Worker.Id.Value, cause),
            cancellationToken
        );
        await (_local.Loop?.FinishAsync(_feed.End, _feed.Result, _reader, cancellationToken) ?? Task.CompletedTask);
    }

    public async ValueTask DisposeAsync()
    {
        await _feed.DisposeAsync();
        await CloseAsync(_aggregator, _parts, _local);
    }

    private static async Task CloseAsync(AggregatorChoice aggregator, List<TrainerPart> parts, LocalModel? local)
    {
        await aggregator.DisposeAsync();
        foreach (var part in parts)
        {
            await part.DisposeAsync();
        }

        local?.Dispose();
    }

    // Each run stores an update if the next one builds on it, or if the privacy ledger has counted its noise.
    private IStateStore StateOfUpdates(bool isCarriedOn) =>
        _context.StoresUpdates || isCarriedOn || _context.Job.Privacy?.Kind == PrivacySpec.Client ? _context.State
        : _context.RepeatsRounds ? NoState.Instance
        : new MemoryStateStore();

    private void FreeRound(SpareValues spare)
    {
        spare.Give(_change);
        _change = null;
        _reader.Free();
        _writer.Abandon();
        (_local.Trainer as BorrowingTrainer)?.Forget();
    }

    private async Task<bool> TryReadAsync(LocalRound round, CancellationToken cancellationToken)
    {
        try
        {
            if (_reader.TryRead(round.Terms, round.Request.Arrived.Message.Body, _local.Step.Travel) is { } received)
            {
                round.Received = received.Memory;
                _parts.ForEach(part => part.Check(round));
                return true;
            }

            _feed.Finish(round.Request);
            await _sender.AskAsync(round.Request.From, round.Number, round.Superseded, cancellationToken);
        }
        catch (PayloadException error)
        {
            LogUnreadable(_context.Logger, _context.Worker.Id.Value, round.Number, error.Message);
        }

        return false;
    }

    private async Task<bool> TryLearnAsync(LocalRound round, CancellationToken cancellationToken)
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(round.Superseded, cancellationToken);
        try
        {
            if (!_carried.IsEmpty)
            {
                _carried.Load(await _writer.CarriedAsync(round.Terms.Run, round.Number, round.Terms.Ticket, cancellationToken));
            }

            using var trace = FlameEdgeTraces.Step(
                "train",
                round.Terms.Traceparent,
                _context.Job.Name.Value,
                _context.Worker.Id.Value,
                round.Number
            );
            _local.BeginRound(round.Number);
            round.BeganAt = _context.Time.GetTimestamp();
            var result = await _local.Cores.RunAsync(() => Train(round, 0, both.Token), both.Token);
            TrainingMetrics.Record(_context, _context.Time.GetElapsedTime(round.BeganAt));
            round.Head = round.Head with
            {
                Trained = _aggregator.IsCoordinated ? _context.Time.GetElapsedTime(round.BeganAt).TotalSeconds : round.Head.Trained,
                Cores = _local.Cores.Report(),
                Samples = _local.WeightOf(result.Samples),
                Loss = double.IsFinite(result.Loss) ? result.Loss : null,
                Traceparent = trace?.Id,
            };
            await _context.LearnedAsync(cancellationToken);
            CrashPoint.Reach("trained");
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }

    // Calls the parts from the outermost to the innermost, and then the engine.
    private TrainingResult Train(LocalRound round, int depth, CancellationToken cancellationToken) =>
        depth < _parts.Count
            ? _parts[depth].Train(round, () => Train(round, depth + 1, cancellationToken), cancellationToken)
            : _local.Trainer.Train(_local.Rows, round.Seed, cancellationToken);

    private Task<bool> SendAsync(LocalRound round, int depth, CancellationToken cancellationToken) =>
        depth < _parts.Count
            ? _parts[depth].SendAsync(round, () => SendAsync(round, depth + 1, cancellationToken), cancellationToken)
            : _sender.SendAsync(
                round.Receiver,
                round.Number,
                round.Head,
                round.Body,
                null,
                round.Kept,
                round.Superseded,
                cancellationToken
            );

    private async Task EndAsync(EndHead end, CancellationToken cancellationToken)
    {
        if (!_carried.IsEmpty)
        {
            // Restores the stored state, which discards the training of an update that was never stored.
            _carried.Load(await _writer.CarriedAsync(end.Run, cancellationToken));
        }

        foreach (var part in _parts)
        {
            await part.EndAsync(cancellationToken);
        }
    }

    private void LogVerdict(WorkerId from, int number, VerdictHead verdict) =>
        LogVerdict(_context.Logger, _context.Worker.Id.Value, number, verdict.Answer, verdict.Reason ?? string.Empty);

    [LoggerMessage(Level = LogLevel.Debug, Message = "{Worker}: round {Round} answered '{Answer}' {Reason}")]
    private static partial void LogVerdict(ILogger logger, string worker, int round, string answer, string reason);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Worker} could not notify the aggregator that it leaves: {Cause}")]
    private static partial void LogNoFarewell(ILogger logger, string worker, string cause);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} cannot read the model of round {Round}: {Cause}")]
    private static partial void LogUnreadable(ILogger logger, string worker, int round, string cause);
}
