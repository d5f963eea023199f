using System.Runtime.ExceptionServices;
using System.Threading.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs;

/// <summary>Hands steps from any thread to the controller's loop, which runs them one at a time.</summary>
internal sealed class ControllerInbox(TimeProvider time)
{
    // Notices wait here while one review is written to disk. A full queue slows down its writers.
    private const int Capacity = 8192;
    private static readonly TimeSpan s_longestWait = TimeSpan.FromHours(1);
    private readonly Channel<Action<Moment>> _steps = Channel.CreateBounded<Action<Moment>>(Capacity);
    private readonly long _start = time.GetTimestamp();
    private ExceptionDispatchInfo? _failure;

    public Moment Now => new(time.GetElapsedTime(_start), time.GetUtcNow());

    /// <summary>Adds a step, and waits while the queue is full.</summary>
    public ValueTask PostAsync(Action<Moment> step, CancellationToken cancellationToken) =>
        _steps.Writer.WriteAsync(step, cancellationToken);

    /// <summary>Adds a step without waiting. A full queue drops it.</summary>
    public void PostOrDrop(Action<Moment> step)
    {
        if (!_steps.Writer.TryWrite(step))
        {
            Queues.CountDrop("controller");
        }
    }

    /// <summary>Ends the loop's wait. With a full queue it does not wait anyway.</summary>
    public void Wake() => _steps.Writer.TryWrite(static _ => { });

    /// <summary>Ends the loop with the failure of work that it cannot do without.</summary>
    public void Fail(Exception error)
    {
        Interlocked.CompareExchange(ref _failure, ExceptionDispatchInfo.Capture(error), null);
        Wake();
    }

    /// <summary>Waits for a step.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _steps.Reader.WaitToReadAsync(cancellationToken).AsTask();

    /// <summary>Waits for a step, or until something is due.</summary>
    public Task WaitAsync(TimeSpan? dueIn, CancellationToken cancellationToken) => dueIn is { } due
        ? Deadline.TryAsync(due < s_longestWait ? due : s_longestWait, time, WaitAsync, cancellationToken)
        : WaitAsync(cancellationToken);

    /// <summary>Runs the next step. False if there is none.</summary>
    public bool RunNext()
    {
        Interlocked.Exchange(ref _failure, null)?.Throw();
        if (!_steps.Reader.TryRead(out var step))
        {
            return false;
        }

        step(Now);
        return true;
    }
}
