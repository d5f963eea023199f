using FlameEdge.Tasklets;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// The directory of a Canoe job. It collects the sites' records, ranks helpers, tracks trust, and ends the job when all streams are over.
/// It never sees a row or a model. Steps: <c>open &gt;&gt; (serve)* &gt;&gt; leave</c>.
/// </summary>
internal sealed class DirectoryRole(RoleContext context) : IRole
{
    private OpenDirectory? _open;

    private OpenDirectory Open => StepOrder.After("open", _open);

    public Step Compose() =>
        new Tasklet("open", OpenAsync)
        >> Loop.Until(() => Open.IsOver, new Tasklet("serve", token => Open.ServeAsync(token)))
        >> new Tasklet("leave", token => Open.LeaveAsync(token));

    public ValueTask DisposeAsync() => _open?.DisposeAsync() ?? ValueTask.CompletedTask;

    private Task OpenAsync(CancellationToken cancellationToken)
    {
        _open = new OpenDirectory(context);
        return _open.JoinAsync(cancellationToken);
    }
}
