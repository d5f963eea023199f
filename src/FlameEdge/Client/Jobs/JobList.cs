using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>
/// Reads the jobs of a fleet. The state of a job whose controller is lost or does not answer is in doubt, unless the job had ended.
/// </summary>
internal static class JobList
{
    /// <summary>The topics that report jobs and lost controllers.</summary>
    public static IReadOnlyList<BulletinTopic> Topics { get; } =
    [BulletinTopic.AnyJob(BulletinKind.State), BulletinTopic.AnyOfFleet(BulletinKind.Alive)];

    /// <summary>Lists the jobs in these messages, ordered by name.</summary>
    /// <param name="notices">The state messages of jobs, and alive messages.</param>
    public static async Task<IReadOnlyList<FleetJob>> OfAsync(
        OperatorSession session,
        IEnumerable<Bulletin> notices,
        CancellationToken cancellationToken
    )
    {
        var all = notices.ToList();
        var jobs = all.Select(notice => (Status: StatusReading.StatusOf(notice, session.Senders)!, Notice: notice))
            .Where(job => job.Status is not null)
            .OrderBy(job => job.Status.Job, StringComparer.Ordinal)
            .ToList();

        // A controller that has taken over may not have deleted the former one's state yet.
        var epochs = jobs.ToLookup(static job => (job.Status.Job, job.Status.Generation), static job => job.Status.Epoch);
        jobs.RemoveAll(job => job.Status.Epoch < epochs[(job.Status.Job, job.Status.Generation)].Max());
        var faults = FleetReading.Lost(all).ToDictionary(name => name, _ => IsLost, StringComparer.Ordinal);
        var asked = session.Controller.Value;
        if (
            !faults.ContainsKey(asked)
            && jobs.Exists(job => job.Status.Controller == asked && !new FleetJob(job.Status).HasEnded)
            && !await session.IsControllerAnsweringAsync(cancellationToken)
        )
        {
            faults[asked] = "does not answer, and its log says why";
        }

        return [.. jobs.Select(job => Of(job.Status, job.Notice, faults.GetValueOrDefault(job.Status.Controller)))];
    }

    /// <summary>One job of the session's controller; null if it has none of this name.</summary>
    public static async Task<FleetJob?> FindAsync(OperatorSession session, JobId job, CancellationToken cancellationToken)
    {
        var found = await session.ReadJobAsync(job, [BulletinTopic.OfFleet(session.Controller, BulletinKind.Alive)], cancellationToken);
        return await OfAsync(session, found, cancellationToken) is [var first, ..] ? first : null;
    }

    /// <summary>The fault text for a lost controller.</summary>
    public const string IsLost = "is lost";

    /// <summary>
    /// Creates a job from its status. If the controller has a fault and the job has not ended, the job is marked as in doubt.
    /// </summary>
    /// <param name="notice">The message that holds the status.</param>
    /// <param name="fault">The fault of the job's controller; null if it has none.</param>
    public static FleetJob Of(JobStatus status, Bulletin notice, string? fault)
    {
        var job = new FleetJob(status);
        return fault is null || job.HasEnded
            ? job
            : job with
            {
                Doubt =
                    $"controller '{status.Controller}' {fault}; "
                    + $"{(StatusReading.TimeOf(notice) is { } time ? $"at {time.UtcDateTime:u}" : "before that")} "
                    + $"the job was {status.State.ToString().ToLowerInvariant()}",
            };
    }
}
