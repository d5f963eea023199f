using System.Buffers;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Agent;

/// <summary>
/// Offers a top aggregator's newest checkpoint to the controller, so that the aggregator can continue on another agent. The controller gets
/// the hash and fetches the snapshot. A newer snapshot replaces one that is still waiting.
/// </summary>
/// <param name="state">The aggregator's state.</param>
/// <param name="worker">The aggregator.</param>
/// <param name="notify">Notifies the controller. It throws <see cref="ChannelException"/> while the controller is offline.</param>
internal sealed class CheckpointHandover(
    IStateStore state,
    WorkerId worker,
    Func<CheckpointNote, CancellationToken, Task> notify,
    TimeProvider time
) : IJobObserver
{
    // The shortest time between two offers, because a model may be large and its link slow. The next offer also waits for the current one.
    // An aggregator that moves repeats the rounds since the last offer.
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_retry = TimeSpan.FromSeconds(5);

    // Several sent snapshots are remembered. If a reply is lost, the controller still has an earlier snapshot.
    private const int Remembered = 4;

    // A controller that has this round already, as from another member of a ring, receives offers and does not answer.
    private const int MaxDeclinedOffers = 20;
    private readonly SnapshotSource _source = new(state, worker);
    private readonly Signal _pulse = new();
    private readonly Lock _gate = new();
    private readonly List<(string Hash, SnapshotText Text)> _fetched = [];
    private TakenSnapshot? _newest;
    private TakenSnapshot? _former;
    private long _committed;

    public void Say(WorkerId speaker, string line)
    {
        // Other observers handle log lines.
    }

    public void RoundEnded(WorkerId speaker, RoundResult round) => Commit();

    public void RoundProgress(WorkerId speaker, int round, int present, int counted, int expected)
    {
        // A round in progress has no checkpoint yet.
    }

    public void JobEnded(WorkerId speaker, JobEnd end) => Commit();

    /// <summary>Repeats the offer, because the controller has rejoined and may have missed it.</summary>
    public void Again() => _pulse.Send();

    /// <summary>A snapshot by its hash: the newest, or the one before; null for all others.</summary>
    public ReadOnlySequence<byte>? Find(string hash)
    {
        var found = Waiting(hash);
        Note(found);
        return found?.ToSequence();
    }

    /// <summary>
    /// Encodes a snapshot as its difference from one that the controller has fetched. Returns null if the fetched snapshot is unknown, or
    /// if the two have little in common.
    /// </summary>
    public byte[]? Difference(string hash, string known)
    {
        SnapshotText? text;
        lock (_gate)
        {
            text = _fetched.Find(one => one.Hash == known).Text;
        }

        var found = Waiting(hash);
        var difference = found is null || text is null ? null : SnapshotDifference.Make(text, found);
        Note(difference is null ? null : found);
        return difference;
    }

    /// <summary>Offers new checkpoints to the controller until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var taken = -1L;
        try
        {
            while (true)
            {
                var next = _pulse.Next;
                if (Interlocked.Read(ref _committed) is var now && now != taken && await TakeAsync(cancellationToken))
                {
                    taken = now;
                }

                var isThrough = await OfferAsync(cancellationToken);
                await Task.Delay(s_pause, time, cancellationToken);
                await Signal.AnyAsync(isThrough ? Timeout.InfiniteTimeSpan : s_retry, time, cancellationToken, next);
                cancellationToken.ThrowIfCancellationRequested();
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The worker stops.
        }
    }

    /// <summary>Offers the last checkpoint until the controller has fetched it, or has shown that it does not want it.</summary>
    /// <param name="waiting">Called while the controller is away.</param>
    /// <returns>The checkpoint; null if the worker has stored none.</returns>
    public async Task<CheckpointNote?> FinishAsync(Action waiting, CancellationToken cancellationToken)
    {
        await TakeAsync(cancellationToken);
        for (var declined = 0; declined < MaxDeclinedOffers && !IsFetched(); )
        {
            var next = _pulse.Next;
            declined = await OfferAsync(cancellationToken) ? declined + 1 : 0;
            if (declined == 0)
            {
                waiting();
            }

            await Signal.AnyAsync(s_checkInterval, time, cancellationToken, next);
            cancellationToken.ThrowIfCancellationRequested();
        }

        return _newest is { } last ? NoteOf(last) : null;
    }

    /// <summary>Keeps the last checkpoint ready for the controller to fetch.</summary>
    /// <returns>The checkpoint; null if the worker has stored none.</returns>
    public async Task<CheckpointNote?> LastAsync(CancellationToken cancellationToken)
    {
        await TakeAsync(cancellationToken);
        return _newest is { } last ? NoteOf(last) : null;
    }

    private CheckpointNote NoteOf(TakenSnapshot snapshot) => new(worker.Value, snapshot.Hash, snapshot.Round, snapshot.Run);

    private void Commit()
    {
        Interlocked.Increment(ref _committed);
        _pulse.Send();
    }

    private bool IsFetched()
    {
        lock (_gate)
        {
            return _newest is null || _fetched is [.., var last] && last.Hash == _newest.Hash;
        }
    }

    private TakenSnapshot? Waiting(string hash)
    {
        lock (_gate)
        {
            return _newest?.Hash == hash ? _newest
                : _former?.Hash == hash ? _former
                : null;
        }
    }

    private void Note(TakenSnapshot? answer)
    {
        if (answer is null)
        {
            return;
        }

        lock (_gate)
        {
            _fetched.RemoveAll(one => one.Hash == answer.Hash);
            _fetched.Add((answer.Hash, answer.Text));
            _fetched.RemoveRange(0, Math.Max(0, _fetched.Count - Remembered));
        }

        _pulse.Send();
    }

    private async Task<bool> TakeAsync(CancellationToken cancellationToken)
    {
        TakenSnapshot? taken;
        try
        {
            taken = await _source.TakeAsync(cancellationToken);
        }
        catch (StateException)
        {
            return false; // The worker itself reports disk errors.
        }

        if (taken is null)
        {
            return false;
        }

        lock (_gate)
        {
            if (_newest?.Hash != taken.Hash)
            {
                _former = _newest;
                _newest = taken;
            }
        }

        return true;
    }

    // True if no offer is left to send.
    private async Task<bool> OfferAsync(CancellationToken cancellationToken)
    {
        if (_newest is not { } offered || IsFetched())
        {
            return true;
        }

        try
        {
            await notify(NoteOf(offered), cancellationToken);
            return true;
        }
        catch (ChannelException)
        {
            return false;
        }
    }
}
