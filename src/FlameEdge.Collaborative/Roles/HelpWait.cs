using FlameEdge.Channels;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Lets a site without a pace wait for its answers. Its rows are stored, so it would outrun its help.</summary>
/// <param name="context">The job and the worker.</param>
/// <param name="pending">The site's requests.</param>
/// <param name="directories">The planned directories; none if the site ranks helpers itself.</param>
internal sealed class HelpWait(RoleContext context, PendingRequests pending, Func<IEnumerable<WorkerId>> directories)
{
    private static readonly TimeSpan s_reportAfter = TimeSpan.FromSeconds(3);

    // Workers that have left, or have missed a whole wait. The site waits for them again when it hears from them.
    private readonly HashSet<WorkerId> _lost = [];

    /// <summary>True if the sites of this job wait for answers: they have no pace, no lockstep and no live data.</summary>
    public static bool IsUsedBy(JobSpec job) => job.Canoe is { BatchesPerSecond: 0, Lockstep: null, IsLive: false };

    /// <summary>Records an arrival, a departure or a message of a helper or directory.</summary>
    public void Note(ChannelEvent item)
    {
        if (item is PeerLeft)
        {
            _lost.Add(item.Worker);
        }
        else
        {
            _lost.Remove(item.Worker);
        }
    }

    /// <summary>Handles events until all answers have come or their senders have left, for at most the job's patience.</summary>
    /// <param name="takeUntil">Handles events for as long as its argument returns a time above zero.</param>
    public async Task WaitAsync(Func<Func<TimeSpan>, Task> takeUntil)
    {
        var start = context.Time.GetTimestamp();
        var patience = context.Job.Rounds.Patience;
        if (s_reportAfter < patience && !await IsAnsweredWithinAsync(s_reportAfter))
        {
            Say($"waits for {Awaited()}");
        }

        if (!await IsAnsweredWithinAsync(patience))
        {
            Say($"goes on without {Awaited()}, after rounds.patience ({Durations.Text(patience)})");
            _lost.UnionWith([.. Helpers(), .. IsRankingDue() ? directories() : []]);
        }

        async Task<bool> IsAnsweredWithinAsync(TimeSpan limit)
        {
            await takeUntil(() => IsWaiting ? limit - context.Time.GetElapsedTime(start) : TimeSpan.Zero);
            return !IsWaiting;
        }
    }

    /// <summary>True while an answer is expected from a worker that is not lost.</summary>
    public bool IsWaiting => IsUsedBy(context.Job) && (IsRankingDue() || Helpers().Any());

    private bool IsRankingDue() => pending.HasUnranked && (!directories().Any() || !directories().All(_lost.Contains));

    private IEnumerable<WorkerId> Helpers() => pending.Owing.Select(static site => new WorkerId(site)).Except(_lost);

    private string Awaited() =>
        Helpers().Any()
            ? $"the answer of {string.Join(", ", Helpers().Select(helper => SiteNames.AgentOf(context, helper.Value)))}"
            : "a helper that knows its new class";

    private void Say(string line) => context.Observer.Say(context.Worker.Id, line);
}
