using FlameEdge.Waiting;

namespace FlameEdge.Testing;

/// <summary>Counts the work of this process: what the pool has queued or runs, and the threads of <see cref="OwnThread"/>.</summary>
/// <remarks>A thread counts until its work ends, also while it sleeps or waits for a lock. Only <see cref="Park"/> takes it out.</remarks>
internal sealed class CountedWork : TaskScheduler
{
    private static readonly CountedWork s_scheduler = new();
    private static readonly Lock s_gate = new();

    // The own threads minus all parked threads, and how often that number has changed.
    private static (int Threads, long Changes) s_count;

    [ThreadStatic]
    private static bool s_isOwnThread;

    private static (int Threads, long Changes) Count
    {
        get
        {
            lock (s_gate)
            {
                return s_count;
            }
        }
    }

    private static bool IsCallerCounted => s_isOwnThread || Thread.CurrentThread.IsThreadPoolThread;

    /// <summary>Counts the own threads that start from now on.</summary>
    public static void Begin() => OwnThread.Scheduler = s_scheduler;

    /// <summary>True if nothing but the caller has worked from before <paramref name="alsoHolds"/> until after it.</summary>
    public static bool IsDone(Func<bool> alsoHolds)
    {
        // Work can move between the counts while they are read. But then some work has ended, or a thread has been parked or woken.
        var before = (Count, ThreadPool.CompletedWorkItemCount);
        return IsIdle() && alsoHolds() && IsIdle() && before == (Count, ThreadPool.CompletedWorkItemCount);
    }

    /// <summary>Blocks the caller until one of the tokens is cancelled. Meanwhile it does not count.</summary>
    public static void Park(CancellationToken one, CancellationToken other)
    {
        var weight = IsCallerCounted ? 1 : 0;
        var woken = new TaskCompletionSource();
        using var either = CancellationTokenSource.CreateLinkedTokenSource(one, other);

        // The thread that cancels counts the parked one again before it wakes it, so the clock sees no gap.
        using var waking = either.Token.Register(() =>
        {
            Add(weight);
            woken.SetResult();
        });
        Add(-weight);
        woken.Task.Wait(CancellationToken.None);
    }

    protected override void QueueTask(Task task)
    {
        Add(1);
        new Thread(() => Run(task)) { IsBackground = true }.UnsafeStart();
    }

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    protected override IEnumerable<Task> GetScheduledTasks() => [];

    private static bool IsIdle()
    {
        // The queue comes first: work leaves it only for a thread that is already busy.
        var queued = ThreadPool.PendingWorkItemCount;
        ThreadPool.GetMaxThreads(out var all, out _);
        ThreadPool.GetAvailableThreads(out var free, out _);
        return queued == 0 && all - free + Count.Threads <= (IsCallerCounted ? 1 : 0);
    }

    private static void Add(int threads)
    {
        lock (s_gate)
        {
            s_count = (s_count.Threads + threads, s_count.Changes + 1);
        }
    }

    // The code that awaits the task goes on inside this call, so it counts too.
    private void Run(Task task)
    {
        s_isOwnThread = true;
        TryExecuteTask(task);
        Add(-1);
    }
}
