namespace FlameEdge.Testing;

/// <summary>Wakes a waiting test as soon as something has changed, so that its next step can hit a short moment.</summary>
public sealed class Changes
{
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>How long a test waits. A fleet of processes can need longer than <see cref="Eventually.Limit"/>.</summary>
    public TimeSpan Limit { get; set; } = Eventually.Limit;

    /// <summary>Reports a change. Any thread may call it.</summary>
    public void Report() => Interlocked.Exchange(ref _next, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();

    /// <inheritdoc cref="Eventually.HoldsAsync(Func{bool}, Func{string}?, string)"/>
    public Task UntilAsync(Func<bool> condition, Func<string> log, string what) =>
        Eventually.WaitAsync(() => Task.FromResult(condition()), log, what, Limit, () => Volatile.Read(ref _next).Task);
}
