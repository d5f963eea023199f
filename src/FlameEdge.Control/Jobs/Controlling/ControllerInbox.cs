using System.Runtime.ExceptionServices;
using System.Threading.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>Hands steps from any thread to the controller's loop, which runs them one at a time.</summary>
internal sealed class ControllerInbox(TimeProvider time)
{
    // Messages wait here while one review is written to disk. A full queue slows down its writers.
    private const int Capacity = 8192;
    private static readonly TimeSpan s_longestWait = TimeSpan.FromHours(1);
    private readonly Channel<Step> _steps = Channel.CreateBounded<Step>(Capacity);
    private readonly long _start = time.GetTimestamp();
    private ExceptionDispatchInfo? _failure;

    public Moment Now => new(time.GetElapsedTime(_start), time.GetUtcNow());

    /// <summary>How many steps have asked for a review so far.</summary>
    public long News { get; private set; }

    /// <summary>Adds a step, and waits while the queue is full.</summary>
    public ValueTask PostAsync(Action<Moment> step, CancellationToken cancellationToken) =>
        _steps.Writer.WriteAsync(new(step, IsNews: true), cancellationToken);

    /// <summary>Adds a step that causes no review, unless it calls <see cref="AskForReview"/>.</summary>
    public ValueTask PostQuietAsync(Action<Moment> step, CancellationToken cancellationToken) =>
        _steps.Writer.WriteAsync(new(step, IsNews: false), cancellationToken);

    /// <summary>Makes the next review come as soon as the pace allows. Only a step may call it.</summary>
    public void AskForReview() => News++;

    /// <summary>Adds a step without waiting. A full queue drops it.</summary>
    public void PostOrDrop(Action<Moment> step)
    {
        if (!_steps.Writer.TryWrite(new(step, IsNews: true)))
        {
            Queues.CountDrop("controller");
        }
    }

    /// <summary>Wakes the loop. If the queue is full, the loop is not waiting anyway.</summary>
    public void Wake() => _steps.Writer.TryWrite(new(static _ => { }, IsNews: true));

    /// <summary>Ends the loop with the exception of an essential background task.</summary>
    public void Fail(Exception error)
    {
        Interlocked.CompareExchange(ref _failure, ExceptionDispatchInfo.Capture(error), null);
        Wake();
    }

    /// <summary>Waits for a step.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _steps.Reader.WaitToReadAsync(cancellationToken).AsTask();

    /// <summary>Runs steps until the next review is due.</summary>
    /// <param name="dueIn">The time after which the last review wants another one; null if it wants none.</param>
    /// <param name="pace">The pauses between reviews.</param>
    public async Task RunUntilReviewAsync(TimeSpan? dueIn, ReviewPace pace, CancellationToken cancellationToken)
    {
        var start = Now.Own;
        var known = News;
        await (
            dueIn is { } due
                ? Deadline.TryAsync(due < s_longestWait ? due : s_longestWait, time, WaitAsync, cancellationToken)
                : WaitAsync(cancellationToken)
        );
        await RunUntilAsync(start + (dueIn < pace.Quiet ? dueIn.Value : pace.Quiet), () => News > known, cancellationToken);
        await RunUntilAsync(start + pace.Least, static () => false, cancellationToken);
        while (RunNext())
        {
            // Run all queued steps, so that one review covers them all.
        }
    }

    /// <summary>Runs the next step. False if there is none.</summary>
    public bool RunNext()
    {
        Interlocked.Exchange(ref _failure, null)?.Throw();
        if (!_steps.Reader.TryRead(out var step))
        {
            return false;
        }

        News += step.IsNews ? 1 : 0;
        step.Run(Now);
        return true;
    }

    private async Task RunUntilAsync(TimeSpan end, Func<bool> isDone, CancellationToken cancellationToken)
    {
        if (end - Now.Own is { Ticks: > 0 } left)
        {
            await Deadline.TryAsync(left, time, RunAsync, cancellationToken);
        }

        async Task RunAsync(CancellationToken token)
        {
            while (!isDone())
            {
                await _steps.Reader.WaitToReadAsync(token);
                RunNext();
            }
        }
    }

    private readonly record struct Step(Action<Moment> Run, bool IsNews);
}
