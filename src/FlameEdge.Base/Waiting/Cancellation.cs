namespace FlameEdge.Waiting;

/// <summary>Waits for work that was asked to stop.</summary>
internal static class Cancellation
{
    /// <summary>Waits for a task. Cancellation counts as a normal end; a failure is thrown.</summary>
    public static async Task IgnoreCancellationAsync(this Task task)
    {
        try
        {
            await task;
        }
        catch (OperationCanceledException)
        {
            // The caller requested the cancellation.
        }
    }
}
