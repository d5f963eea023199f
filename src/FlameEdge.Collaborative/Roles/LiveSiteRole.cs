using FlameEdge.Tasklets;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// A Canoe site on telemetry. It classifies every window, learns the labelled ones, and exchanges knowledge until the job is stopped.
/// Steps: <c>open &gt;&gt; (hear &gt;&gt; learn)* &gt;&gt; leave</c>.
/// </summary>
internal sealed class LiveSiteRole(RoleContext context) : IRole
{
    private OpenLiveSite? _open;

    private OpenLiveSite Open => StepOrder.After("open", _open);

    public Step Compose() =>
        new Tasklet("open", OpenAsync)
        >> Loop.Until(
            () => Open.IsOver,
            new Tasklet("hear", token => Open.ReceiveAsync(token)) >> new Tasklet("learn", token => Open.LearnAsync(token))
        )
        >> new Tasklet("leave", token => Open.LeaveAsync(token));

    public ValueTask DisposeAsync() => _open?.DisposeAsync() ?? ValueTask.CompletedTask;

    private Task OpenAsync(CancellationToken cancellationToken)
    {
        _open = new OpenLiveSite(context);
        return _open.JoinAsync(cancellationToken);
    }
}
