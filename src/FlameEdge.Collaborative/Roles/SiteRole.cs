using FlameEdge.Collaborative.Streams;
using FlameEdge.State;
using FlameEdge.Tasklets;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// A Canoe site as a worker of a job. It learns its stream batch by batch, asks for help when its data change, and helps other sites.
/// Steps: <c>open &gt;&gt; (meet &gt;&gt; learn &gt;&gt; keep &gt;&gt; tell)* &gt;&gt; serve &gt;&gt; leave</c>.
/// </summary>
/// <param name="context">The worker's place, channels and data.</param>
/// <param name="rows">Opens the rows to learn from. If null, the site uses the job's dataset or stored stream.</param>
internal sealed class SiteRole(RoleContext context, Func<RoleContext, CancellationToken, Task<IBatchSource>>? rows = null) : IRole
{
    private OpenSite? _open;
    private SiteStep? _step;

    private OpenSite Open => StepOrder.After("open", _open);

    private SiteStep Learned => StepOrder.After("learn", _step);

    /// <summary>True if a site has stored what it learned.</summary>
    public static async Task<bool> HasProgressAsync(IStateStore state, CancellationToken cancellationToken) =>
        (await state.ListAsync(SiteMemory.Collection, cancellationToken)).Count > 0;

    public Step Compose() =>
        new Tasklet("open", OpenAsync)
        >> Loop.Until(
            () => Open.HasLearned,
            new Tasklet("meet", token => Open.MeetAsync(token))
                >> new Tasklet("learn", LearnAsync)
                >> new Tasklet("keep", token => Open.RememberAsync(Learned, token))
                >> new Tasklet("tell", token => Open.ReportAsync(Learned, token))
        )
        >> new Tasklet("serve", token => Open.ServeAsync(token))
        >> new Tasklet("leave", token => Open.LeaveAsync(token));

    public ValueTask DisposeAsync() => _open?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        var source = await (rows ?? SiteFactory.OpenAsync)(context, cancellationToken);
        _open = await OpenSite.OpenAsync(context, source, isOfDataset: rows is null && context.Job.Canoe.Stream is null, cancellationToken);
        await _open.JoinAsync(cancellationToken);
    }

    private async Task LearnAsync(CancellationToken cancellationToken) => _step = await Open.LearnAsync(cancellationToken);
}
