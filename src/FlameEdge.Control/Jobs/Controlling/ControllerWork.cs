using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>Runs the controller's background work. Only the controller's loop may start work.</summary>
internal sealed class ControllerWork(ControllerParts parts, CancellationToken cancellationToken) : IAsyncDisposable
{
    private readonly TaskGroup _tasks = new(parts.Inbox.Fail, cancellationToken);
    private readonly Dictionary<string, Task> _named = new(StringComparer.Ordinal);

    /// <summary>Starts work whose failure ends the controller.</summary>
    public void StartVital(Func<CancellationToken, Task> work) => _tasks.Add(work);

    /// <summary>Starts work whose failure is logged with its name.</summary>
    public void Start(string name, Func<CancellationToken, Task> work) =>
        _named[name] = _tasks.Start(async token =>
        {
            try
            {
                await work(token);
            }
            catch (Exception error) when (error is not OperationCanceledException)
            {
                parts.Log.LogFailed(name, error);
            }
            catch (OperationCanceledException)
            {
                // The controller stops, or the job's channel was closed.
            }
        });

    /// <summary>True while the latest work of this name runs.</summary>
    public bool IsRunning(string name) => _named.GetValueOrDefault(name) is { IsCompleted: false };

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _tasks.DisposeAsync();
}
