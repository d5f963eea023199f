using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Waiting;

/// <summary>Runs one background operation at a time, and keeps its result until the owner takes it. Not thread-safe.</summary>
/// <param name="onFailure">Gets the failure of work that is stopped before its result was taken.</param>
[SuppressMessage("Design", "CA1001", Justification = "A source without a timer or a link holds nothing to dispose.")]
internal sealed class PendingWork<T>(Action<Exception> onFailure)
{
    private CancellationTokenSource _stopping = new();
    private Task<T>? _task;

    /// <summary>Completes when the work ends; null if there is no work.</summary>
    public Task? Completion => _task;

    /// <summary>True if <see cref="TakeAsync"/> would not wait.</summary>
    public bool IsCompleted => _task is { IsCompleted: true };

    /// <summary>Starts work. The former work must have been taken or stopped.</summary>
    public void Start(Func<CancellationToken, Task<T>> work) =>
        _task = _task is null ? work(_stopping.Token) : throw new InvalidOperationException("The former work is still pending.");

    /// <summary>Returns the result of the work, or throws its failure.</summary>
    public Task<T> TakeAsync()
    {
        var task = _task ?? throw new InvalidOperationException("No work is pending.");
        _task = null;
        return task;
    }

    /// <summary>Cancels the work, if there is any, and waits for it. Its result is dropped.</summary>
    public async Task StopAsync()
    {
        if (_task is null)
        {
            return;
        }

        await _stopping.CancelAsync();
        _stopping = new();
        try
        {
            await TakeAsync().IgnoreCancellationAsync();
        }
        catch (Exception error)
        {
            onFailure(error);
        }
    }
}
