namespace FlameEdge.Tests;

/// <summary>What the presses have learned, once for all tests of a class.</summary>
public sealed class LearnedPresses : IAsyncLifetime
{
    public FlameEdgeResult Result { get; private set; } = null!; // Set before the first test.

    public async ValueTask InitializeAsync() => Result = await FlameEdgeJob.RunAsync(Presses.Folder);

    public ValueTask DisposeAsync()
    {
        Result.Dispose();
        return ValueTask.CompletedTask;
    }
}
