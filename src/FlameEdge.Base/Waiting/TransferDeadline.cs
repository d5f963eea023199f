namespace FlameEdge.Waiting;

/// <summary>A timeout that begins again while bytes keep moving, so that a large file does not fail on a slow line.</summary>
internal sealed class TransferDeadline : IDisposable
{
    /// <summary>The bytes within one timeout that count as progress. One peer's requests and receipts stay below this.</summary>
    public const long LeastProgress = 16 << 10;

    // No message is this large, so other traffic cannot prolong the wait for ever.
    private const long MostBytes = 4L << 30;

    private readonly Deadline _end;
    private readonly ITimer _timer;
    private readonly TimeSpan _limit;
    private readonly Func<long> _moved;
    private readonly long _first;
    private long _last;
    private bool _wasBusy;

    /// <summary>Starts the timeout.</summary>
    /// <param name="moved">Returns the number of bytes that have moved so far.</param>
    public TransferDeadline(TimeSpan limit, TimeProvider time, Func<long> moved, CancellationToken cancellationToken)
    {
        _limit = limit;
        _moved = moved;
        _first = moved();
        _last = _first;
        _end = new(Timeout.InfiniteTimeSpan, time, cancellationToken);
        _timer = time.CreateTimer(_ => Check(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _timer.Change(limit, Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// True while a transfer runs that has a timeout of its own. One of its chunks may take longer than a period. A whole period follows
    /// its end.
    /// </summary>
    public Func<bool> IsBusy { get; init; } = static () => false;

    /// <inheritdoc cref="Deadline.Token"/>
    public CancellationToken Token => _end.Token;

    /// <inheritdoc cref="Deadline.IsOver"/>
    public bool IsOver => _end.IsOver;

    public void Dispose()
    {
        _timer.Dispose();
        _end.Dispose();
    }

    private void Check()
    {
        var now = _moved();
        var isBusy = IsBusy();
        var isMoving = (now - _last >= LeastProgress || isBusy || _wasBusy) && now - _first < MostBytes;
        _last = now;
        _wasBusy = isBusy;
        try
        {
            if (isMoving)
            {
                _timer.Change(_limit, Timeout.InfiniteTimeSpan);
            }
            else
            {
                _end.Expire();
            }
        }
        catch (ObjectDisposedException)
        {
            // The wait has ended meanwhile.
        }
    }
}
