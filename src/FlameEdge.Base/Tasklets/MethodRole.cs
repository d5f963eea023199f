namespace FlameEdge.Tasklets;

/// <summary>A role whose whole program is one method.</summary>
internal sealed class MethodRole(string name, RoleContext context, Func<RoleContext, CancellationToken, Task> run) : IRole
{
    /// <inheritdoc/>
    public Step Compose() => new Tasklet(name, RunAsync);

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    // Joins at once, so that peers see a worker that computes for long before its first message, or that has nothing to send.
    private Task RunAsync(CancellationToken cancellationToken)
    {
        context.Messages?.OpenAll();
        return run(context, cancellationToken);
    }
}
