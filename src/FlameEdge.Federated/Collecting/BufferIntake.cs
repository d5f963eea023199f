using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Collecting;

/// <summary>Checks the updates of an asynchronous job, stores them and adds them to the buffer. Each one counts once.</summary>
internal sealed partial class BufferIntake(RoleContext context, IChannel channel, BufferSettings settings)
{
    private readonly UpdateCodec _codec = context.UpCodecOf(channel);
    private readonly UpdateStore _store = new(context.UpdateState, context.Worker.Id);
    private readonly Dictionary<int, string> _bases = [];
    private readonly List<(StoredUpdate Update, long Bytes)> _buffered = [];
    private readonly MemberReports _reports = new();
    private bool _isRestored;

    /// <summary>The order of each worker's last counted update, so that a repeated one does not count. Part of a checkpoint.</summary>
    public Dictionary<string, long> Taken { get; } = new(StringComparer.Ordinal);

    /// <summary><see cref="Taken"/> when the buffer was last emptied. After a crash, later updates are read from the state again.</summary>
    public IReadOnlyDictionary<string, long> Consumed { get; private set; } = new Dictionary<string, long>(StringComparer.Ordinal);

    /// <summary>The models that workers may have started from: SHA-256 by round.</summary>
    public IReadOnlyDictionary<int, string> Bases => _bases;

    /// <summary>Records the model that a round's workers start from.</summary>
    public void RecordBase(int round, string baseHash)
    {
        // A top aggregator that went back to an older checkpoint produces different models in the later rounds.
        foreach (var later in _bases.Keys.Where(known => known > round).ToList())
        {
            _bases.Remove(later);
        }

        _bases[round] = baseHash;
    }

    /// <summary>Records that the buffer has been emptied.</summary>
    public void Consume() => Consumed = Taken.ToDictionary(StringComparer.Ordinal);

    /// <summary>The state changes that delete a step's updates. Commit them together with the result that replaces the updates.</summary>
    public IEnumerable<StateChange> Forget(CollectedRound round) => _store.Forget(round.Counted);

    /// <summary>Continues from a stored state, or begins another run.</summary>
    public void Restart(MiddleAggregatorState stored)
    {
        _bases.Clear();
        Taken.Clear();
        _buffered.Clear();
        _reports.Clear();
        _isRestored = false;
        foreach (var (round, hash) in stored.Bases.OrderBy(entry => entry.Key))
        {
            _bases[round] = hash;
        }

        foreach (var (worker, order) in stored.Taken)
        {
            Taken[worker] = order;
        }

        Consume();
    }

    /// <summary>Begins a step with the updates that an unfinished step or a crash has left.</summary>
    public async Task BeginAsync(OpenStep step, CancellationToken cancellationToken)
    {
        RecordBase(step.Terms.Round, step.Terms.Base);
        if (step.Buffer.Count == 0)
        {
            _buffered.Clear();
        }

        _buffered.ForEach(entry => step.Updates.Count(new WorkerId(entry.Update.Member), entry.Update, entry.Bytes));
        if (!_isRestored)
        {
            _isRestored = true;
            await _store.LoadAsync(kept => IsUncounted(step, kept), (update, body) => Restore(step, update, body), cancellationToken);
        }
    }

    /// <summary>Adds an update to the buffer, or rejects it.</summary>
    /// <remarks><paramref name="sinceSent"/> returns the time since a worker was sent its model, or null if it has none.</remarks>
    public async Task<VerdictHead> JudgeAsync(
        OpenStep step,
        MessageArrived arrived,
        Func<WorkerId, TimeSpan?> sinceSent,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var head = FederatedJson.Read(arrived.Message.Head.Span, FederatedJson.Default.UpdateHead);
            return CheckHead(step, arrived, head) ?? await FoldAsync(step, arrived, head, sinceSent, cancellationToken);
        }
        catch (Exception error) when (error is PayloadException or ModelMismatchException)
        {
            return Refuse(step, arrived.Worker, error.Message);
        }
    }

    /// <summary>Keeps a middle aggregator's report on its workers until its update arrives.</summary>
    public void KeepReport(MessageArrived arrived)
    {
        try
        {
            _reports.Keep(arrived);
        }
        catch (PayloadException error)
        {
            LogRefused(context.Logger, context.Worker.Id, arrived.Message.Round, arrived.Worker, error.Message);
        }
    }

    private bool IsUncounted(OpenStep step, StoredUpdate kept) =>
        kept.Run == step.Terms.Run
        && _bases.GetValueOrDefault(kept.Round) == kept.Base
        && kept.Order > Taken.GetValueOrDefault(kept.Member);

    private void Restore(OpenStep step, StoredUpdate update, ReadOnlySequence<byte> body)
    {
        if (step.Buffer.Count == settings.Goal)
        {
            // The buffer was made smaller: the next step reads the rest.
            _isRestored = false;
            return;
        }

        _codec.Decode(body, step.Layout, step.Change);
        if (step.Buffer.Fold(step.Change, update.Round - 1) != UpdateFold.TooStale)
        {
            Count(step, update, body.Length);
        }
    }

    // Null if the head gives no reason to reject the update.
    private VerdictHead? CheckHead(OpenStep step, MessageArrived arrived, UpdateHead head)
    {
        if (head.Run != step.Terms.Run || _bases.GetValueOrDefault(arrived.Message.Round) != head.Base)
        {
            return new VerdictHead("late", "it starts from a model this run does not have");
        }

        if (ModelTickets.OrderOf(arrived.Message.Round, head.Ticket) <= Taken.GetValueOrDefault(arrived.Worker.Value))
        {
            return new VerdictHead("already counted", null);
        }

        return head.Samples <= 0
            ? Refuse(step, arrived.Worker, head.HasReport ? ReplayScript.NoQuorumBelow : "an update needs at least one sample")
            : null;
    }

    private async Task<VerdictHead> FoldAsync(
        OpenStep step,
        MessageArrived arrived,
        UpdateHead head,
        Func<WorkerId, TimeSpan?> sinceSent,
        CancellationToken cancellationToken
    )
    {
        var worker = arrived.Worker;
        var number = arrived.Message.Round;
        var body = arrived.Message.Body;
        var largest = step.Terms.Step.LargestValue;
        _codec.Decode(body, step.Layout, step.Change);
        if (!step.Terms.Step.Statistics.Allows(step.Change, largest))
        {
            return Refuse(step, worker, $"{Divergence.OutOfRange} not finite, or larger than rounds.largestValue ({largest})");
        }

        // The report is null if this worker restarted between report and update. The update still counts.
        var report = _reports.Take(worker, number);
        var staleness = step.Terms.Round - number;
        if (staleness > (settings.MaxStaleness ?? int.MaxValue))
        {
            var reason = $"too old: the model has changed {staleness} times since, at most {settings.MaxStaleness} times are allowed";
            return Refuse(step, worker, reason);
        }

        // The update is stored first, so that every update in the buffer is also in the state.
        var age = sinceSent(worker);
        var since = step.Updates.Choice is null ? null : age;
        var update = new StoredUpdate
        {
            Member = worker.Value,
            Round = number,
            Run = head.Run,
            Base = head.Base,
            Samples = head.Samples,
            Order = ModelTickets.OrderOf(number, head.Ticket),
            Staleness = staleness,
            Plan = head.Plan,
            Effort = since is { } taken ? new(taken.TotalSeconds, body.Length, head.Trained ?? 0) : null,
            Report = head.HasReport ? report : null,
            Loss = head.Loss is { } loss && double.IsFinite(loss) ? loss : null,
            Blob = string.Empty,
        }.After(age?.TotalSeconds, head.Cores);
        update = await _store.AddAsync(update, body, cancellationToken);
        await _store.CommitAsync(cancellationToken);
        step.Buffer.Fold(step.Change, number - 1);
        Count(step, update, body.Length);
        return new VerdictHead("counted", null);
    }

    private void Count(OpenStep step, StoredUpdate update, long bytes)
    {
        Taken[update.Member] = update.Order;
        _buffered.Add((update, bytes));
        step.Updates.Count(new WorkerId(update.Member), update, bytes);
    }

    private VerdictHead Refuse(OpenStep step, WorkerId worker, string reason)
    {
        step.Updates.Refuse(worker, reason);
        LogRefused(context.Logger, context.Worker.Id, step.Terms.Round, worker, reason);
        return new VerdictHead("refused", reason);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Self} refused an update of {Worker} in step {Round}: {Reason}")]
    private static partial void LogRefused(ILogger logger, WorkerId self, int round, WorkerId worker, string reason);
}
