using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Exchange;

/// <summary>A request to work on a model. Dispose it to release the model's buffer.</summary>
internal sealed record ModelRequest(WorkerId From, int Round, ModelHead Head, MessageArrived Arrived, long ArrivedAt) : IDisposable
{
    /// <summary>True if the other request asks for the same update.</summary>
    public bool Asks(ModelRequest other) =>
        Round == other.Round
        && Head.Run == other.Head.Run
        && Head.Base == other.Head.Base
        && Head.Ticket == other.Head.Ticket
        && Head.Plan == other.Head.Plan;

    /// <summary>True if this asks for the same update as <paramref name="former"/>, in a new takeover by a replica.</summary>
    public bool TakesOver(ModelRequest former) =>
        Asks(former) && Head.Takeover is { } takeover && takeover.Number != former.Head.Takeover?.Number;

    /// <summary>True if <paramref name="other"/> is a late request from an aggregator that this worker belonged to before.</summary>
    public bool IsAfter(ModelRequest other) =>
        Head.Ticket == 0
        && From != other.From
        && Head.Run == other.Head.Run
        && (Round > other.Round || (Head.Plan > other.Head.Plan && !other.Head.ScoreOnly));

    public void Dispose() => Arrived.Dispose();
}

/// <summary>
/// Receives models at the lower end of a channel, and returns only the newest one. A newer model or the end of the job cancels the current
/// work. A repetition of the current request changes nothing.
/// </summary>
internal sealed class ModelFeed : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly Wakeup _changed = new();
    private readonly IChannel _channel;
    private readonly TimeProvider _time;
    private readonly Action<WorkerId, int, VerdictHead> _onVerdict;
    private readonly Action<MessageArrived>? _onMessage;
    private readonly Action? _onPeers;
    private readonly TaskGroup _pump;
    private readonly List<ModelRequest> _pending = [];
    private ModelRequest? _current;
    private MessageArrived? _result;
    private CancellationTokenSource _work = new();
    private bool _isUploading;
    private Exception? _fault;
    private long _lastReceivedAt;

    /// <param name="channel">The lower end of a channel.</param>
    /// <param name="onVerdict">Called with each verdict. It must return quickly.</param>
    /// <param name="onMessage">Optional. Called with each message before it is read here. It must return quickly.</param>
    /// <param name="onPeers">Optional. Called when an aggregator joins or leaves. It must return quickly.</param>
    public ModelFeed(
        IChannel channel,
        TimeProvider time,
        Action<WorkerId, int, VerdictHead> onVerdict,
        Action<MessageArrived>? onMessage = null,
        Action? onPeers = null
    )
    {
        _onMessage = onMessage;
        _onPeers = onPeers;
        _channel = channel;
        _time = time;
        _onVerdict = onVerdict;
        _pump = new TaskGroup(Close);
        _pump.AddOnPool(PumpAsync);
    }

    /// <summary>How the aggregator ended the job; null while the job runs.</summary>
    public EndHead? End { get; private set; }

    /// <summary>The model that came with <see cref="End"/>; empty if none did. It is valid until this feed is disposed.</summary>
    public ReadOnlySequence<byte> Result
    {
        get
        {
            lock (_gate)
            {
                return _result?.Message.Body ?? default;
            }
        }
    }

    /// <summary>Cancelled when the work on the current model is no longer needed.</summary>
    public CancellationToken Superseded
    {
        get
        {
            lock (_gate)
            {
                return _work.Token;
            }
        }
    }

    /// <summary>Finishes the current request and returns the newest one, or null when the job is over.</summary>
    /// <exception cref="JobFailedException">
    /// No aggregator is online for <paramref name="patience"/>, or it sends nothing for <paramref name="silence"/>.
    /// </exception>
    public async Task<ModelRequest?> NextAsync(TimeSpan patience, TimeSpan silence, CancellationToken cancellationToken)
    {
        FinishCurrent();
        var start = _time.GetTimestamp();
        long? alone = _channel.Peers.Count == 0 ? start : null;
        while (true)
        {
            lock (_gate)
            {
                if (_fault is not null)
                {
                    throw new ChannelException(
                        $"channel '{_channel.Endpoint.Channel}' of {_channel.Endpoint.Self} ended: {_fault.Message}",
                        _fault
                    );
                }

                if (End is not null)
                {
                    return null;
                }

                if (_pending is [var first, ..])
                {
                    _current = first;
                    _isUploading = false;
                    _pending.RemoveAt(0);
                    _work.Dispose();
                    _work = new CancellationTokenSource();
                    return _current;
                }
            }

            alone = _channel.Peers.Count > 0 ? null : alone ?? _time.GetTimestamp();
            var left = alone is { } since
                ? patience - _time.GetElapsedTime(since)
                : silence - _time.GetElapsedTime(Math.Max(start, Volatile.Read(ref _lastReceivedAt)));
            if (left <= TimeSpan.Zero)
            {
                throw new JobFailedException(
                    alone is null
                        ? $"{_channel.Endpoint.Self} received nothing from its {_channel.Endpoint.OtherRole} "
                            + $"for {silence.TotalSeconds:0} s, although that worker is online"
                        : $"{_channel.Endpoint.Self} found no {_channel.Endpoint.OtherRole} for {patience.TotalSeconds:0} s. "
                            + "Start it, or raise rounds.patience."
                )
                {
                    IsTimeout = true,
                };
            }

            await _changed.WaitAsync((left < patience ? left : patience).Bounded(), _time, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _pump.DisposeAsync();
        FinishCurrent();
        Forget(static _ => true);
        _result?.Dispose();
        _work.Dispose();
    }

    /// <summary>Releases a request without working on it, so that the same model can arrive again in another form.</summary>
    public void Finish(ModelRequest request)
    {
        lock (_gate)
        {
            if (ReferenceEquals(_current, request))
            {
                FinishCurrent();
            }
        }
    }

    /// <summary>Marks the current update as made. A takeover then cancels the work, which may be sending to a lost replica.</summary>
    public void BeginUpload()
    {
        lock (_gate)
        {
            _isUploading = true;
            CancelUploadIfTakenOver();
        }
    }

    /// <summary>Drops all received requests. Call it after this worker was off the channel for a while.</summary>
    public void Forget()
    {
        lock (_gate)
        {
            FinishCurrent();
            Forget(static _ => true);
        }
    }

    private void FinishCurrent()
    {
        lock (_gate)
        {
            _current?.Dispose();
            _current = null;
        }
    }

    private async Task PumpAsync(CancellationToken stopping)
    {
        await foreach (var item in _channel.ReceiveAsync(stopping))
        {
            Take(item);
            _changed.Send();
        }

        Close(new InvalidOperationException("it was closed"));
    }

    // The next wait for a model throws with this cause.
    private void Close(Exception cause)
    {
        lock (_gate)
        {
            _fault = cause;
        }

        _changed.Send();
    }

    private void Take(ChannelEvent item)
    {
        if (item is PeerLeft left)
        {
            Lose(left.Worker);
        }

        if (item is not MessageArrived arrived)
        {
            _onPeers?.Invoke();
            return;
        }

        var isKept = false;
        Volatile.Write(ref _lastReceivedAt, _time.GetTimestamp());
        try
        {
            isKept = Read(arrived);
        }
        catch (PayloadException)
        {
            // Ignore an unreadable message. The channel counts dropped messages, and the aggregator asks again.
        }
        finally
        {
            if (!isKept)
            {
                arrived.Dispose();
            }
        }
    }

    private bool Read(MessageArrived arrived)
    {
        _onMessage?.Invoke(arrived);
        var head = arrived.Message.Head.Span;
        switch (arrived.Message.Kind)
        {
            case MessageKind.Model:
                return Offer(
                    new ModelRequest(
                        arrived.Worker,
                        arrived.Message.Round,
                        FederatedJson.Read(head, FederatedJson.Default.ModelHead),
                        arrived,
                        _time.GetTimestamp()
                    )
                );
            case MessageKind.Verdict:
                var verdict = FederatedJson.Read(head, FederatedJson.Default.VerdictHead);
                if (IdleNotices.Is(verdict))
                {
                    Drop(arrived.Message.Round);
                }

                _onVerdict(arrived.Worker, arrived.Message.Round, verdict);
                return false;
            case MessageKind.End:
                var end = FederatedJson.Read(head, FederatedJson.Default.EndHead);
                lock (_gate)
                {
                    _result ??= arrived.Message.Body.IsEmpty ? null : arrived;
                    End = end;
                    _work.Cancel();
                    return ReferenceEquals(_result, arrived);
                }

            default:
                return false;
        }
    }

    private bool Offer(ModelRequest request)
    {
        lock (_gate)
        {
            if (_current is not null && request.TakesOver(_current))
            {
                // Training continues, because the same update answers the new request.
                Forget(request.Asks);
                _pending.Add(request);
                CancelUploadIfTakenOver();
                return true;
            }

            if (_current?.Asks(request) == true || _current?.IsAfter(request) == true || _pending.Exists(known => known.IsAfter(request)))
            {
                return false;
            }

            // In synchronous rounds, the newest model replaces all others. In an asynchronous job, several aggregators may each have an
            // open request.
            var isAlone = request.Head.Ticket == 0;
            Forget(known => isAlone || known.From == request.From);
            _pending.Add(request);
            if (isAlone || _current is null || _current.From == request.From || _channel.Peers.All(peer => peer.Worker != _current.From))
            {
                _work.Cancel();
            }

            return true;
        }
    }

    private void CancelUploadIfTakenOver()
    {
        if (_isUploading && _current is { } uploaded && _pending.Exists(request => request.TakesOver(uploaded)))
        {
            _work.Cancel();
        }
    }

    // An update cannot be delivered to an aggregator that has left, so the work on it is cancelled if another request waits.
    private void Lose(WorkerId worker)
    {
        lock (_gate)
        {
            if (_pending.Count > 0 && _current?.From == worker)
            {
                _work.Cancel();
            }
        }
    }

    private void Forget(Predicate<ModelRequest> isForgotten)
    {
        _pending.FindAll(isForgotten).ForEach(request => request.Dispose());
        _pending.RemoveAll(isForgotten);
    }

    // The round continues or has ended without this worker, so work on it or on an earlier round is not needed.
    private void Drop(int round)
    {
        lock (_gate)
        {
            if (_current?.Round <= round)
            {
                _work.Cancel();
            }

            Forget(request => request.Round <= round);
        }
    }
}
