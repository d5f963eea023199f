using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Watching;

/// <summary>
/// Decides whether a gateway may start a controller. A new controller would replace the present one without knowing its jobs.
/// </summary>
/// <param name="notices">The retained births, the states of jobs and agents, and the heartbeat of <paramref name="usual"/>.</param>
/// <param name="usual">The name under which gateways run the controller.</param>
internal sealed class ControllerChoice(IReadOnlyList<Bulletin> notices, AgentId usual)
{
    public const string Elsewhere = "The controller runs in another process.";

    /// <summary>The jobs that this gateway's agent has stored. Their controller may run on another gateway.</summary>
    public IReadOnlyList<JobKey> Stored { get; init; } = [];

    /// <summary>True if the broker shows the controller as connected. That can be out of date after a restart of the broker.</summary>
    public bool MayBeAlive =>
        OfKind(BulletinKind.Alive).Any(static notice => PresenceJson.ReadAlive(notice.Json.Span) is { State: AliveNote.Online });

    /// <summary>Returns the reason why this gateway must not start a controller; null if it may start one.</summary>
    /// <param name="isAnswering">True if a controller has just answered.</param>
    /// <param name="hasJobs">True if this gateway has run the controller before, and keeps jobs.</param>
    public string? Obstacle(bool isAnswering, bool hasJobs)
    {
        var controllers = OfKind(BulletinKind.Birth)
            .Select(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.ControllerBirth)?.Controller)
            .OfType<string>()
            .ToList();
        var other = controllers.Find(name => name != usual.Value);
        if (other is not null)
        {
            return $"The fleet has the controller '{other}', so none starts here. Other commands reach it with --controller {other}.";
        }

        if (isAnswering)
        {
            return hasJobs ? $"{Elsewhere} It does not know the jobs of this gateway. Stop it, or submit them again." : Elsewhere;
        }

        // A broker that has restarted without storage knows neither the controller nor its jobs. Then only the agents know them.
        var job = PublishedJob()
            ?? (controllers.Count > 0 ? null : WorkedJob() ?? Stored.Select(static key => key.Job.Value).FirstOrDefault());
        return hasJobs || job is null
            ? null
            : $"The controller that has the job '{job}' does not run. Start its gateway; if that is gone, run 'flame-edge controller'.";
    }

    private string? PublishedJob() =>
        OfKind(BulletinKind.State).FirstOrDefault(notice => notice.Topic.Job is not null && notice.Topic.Agent == usual)?.Topic.Job?.Value;

    private string? WorkedJob() =>
        OfKind(BulletinKind.State)
            .Where(static notice => notice.Topic.Job is null)
            .SelectMany(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentState)?.Work ?? [])
            .FirstOrDefault(static work =>
                work is { Phase: not (WorkPhase.Done or WorkPhase.Failed or WorkPhase.Refused) } && SafeName.IsSafe(work.Job)
            )
            ?.Job;

    private IEnumerable<Bulletin> OfKind(BulletinKind kind) => notices.Where(notice => notice.Topic.Kind == kind && !notice.Json.IsEmpty);
}
