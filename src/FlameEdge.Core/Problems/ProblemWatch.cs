using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Live;
using FlameEdge.Live.Notifying;

namespace FlameEdge.Problems;

/// <summary>Reports the beginning and the end of the fleet's problems to the controller's webhook, and events of jobs.</summary>
/// <remarks>
/// The notifier stores what it has reported, which covers a restart. The controller keeps a copy for a standby that takes over.
/// </remarks>
/// <param name="controller">Knows the fleet.</param>
/// <param name="notifier">Sends the messages.</param>
/// <param name="isConnected">False while the controller has no broker. Its view of the agents is then out of date.</param>
internal sealed class ProblemWatch(Controller controller, Notifier notifier, Func<bool> isConnected, TimeProvider time)
{
    /// <summary>The time between two checks of the fleet.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(5);

    // A monitor whose settings and model change one after the other has a problem in between.
    private static readonly TimeSpan s_monitorPatience = TimeSpan.FromSeconds(30);

    private readonly ProblemAlarms _alarms = new(controller.Name);

    private ProblemBook Book => controller.Problems;

    /// <summary>Checks the fleet until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await CheckAsync(cancellationToken);
            await Task.Delay(Pause, time, cancellationToken);
        }
    }

    /// <summary>Checks the fleet once, and gives the controller the webhook's status for its birth message.</summary>
    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        var reports = WebhookReports.Of(notifier);
        if (await controller.AskAsync(Check, cancellationToken) is not { } due)
        {
            return;
        }

        notifier.Take(due.Changes);
        foreach (var notice in due.IsFirst ? [] : due.Notices)
        {
            var source = new AlarmSource(controller.Name) { Subject = notice.Kind, Job = notice.Job };
            await notifier.AnnounceAsync(source, $"job {notice.Job}: {notice.Text}");
        }

        var reported = ProblemsOf(notifier.Alarms(isReported: true));
        if (due.IsOtherReporter || due.Notices.Count > 0 || !reported.SequenceEqual(due.Reported))
        {
            await controller.AskAsync((_, _) => Note(), cancellationToken);
        }

        Due? Check(ControllerCore core, Moment now)
        {
            if (!WebhookReports.AreSame(core.Webhooks, reports))
            {
                core.Webhooks = reports;
            }

            return isConnected() && Book.IsReviewed ? DueAt(core, now) : null;
        }

        bool Note()
        {
            Book.NoteReported(controller.Name, reported, due.Notices);
            return true;
        }
    }

    private static List<FleetProblem> ProblemsOf(List<AlarmChange> alarms) =>
        [
            .. alarms
                .OrderBy(static change => change.Source.Key, StringComparer.Ordinal)
                .Select(static change => change.Alarm is { } alarm ? ProblemAlarms.ProblemOf(change.Source, alarm) : null)
                .OfType<FleetProblem>(),
        ];

    // After a restart, the controller measures even an already reported loss from zero.
    private static bool IsRipe(FleetProblem problem, ControllerCore core, Moment now) =>
        problem switch
        {
            { Kind: ProblemKinds.Lost, Agent: { } agent } => now.Own - core.Fleet.Find(agent)?.LostSince >= ProblemAlarms.LostAfter,
            { Agent: not null, Since: { } since } => (now.World - since).Duration() >= s_monitorPatience,
            _ => true,
        };

    private Due DueAt(ControllerCore core, Moment now)
    {
        if (Book.Reporter is { } reporter && reporter != controller.Name)
        {
            notifier.Adopt([.. Book.Reported.Select(_alarms.Restore)], static (source, alarm) =>
                ProblemAlarms.ProblemOf(source, alarm) is not null
            );
        }

        var on = ProblemsOf(notifier.Alarms(isReported: false)).ToDictionary(static problem => problem.Key);
        List<AlarmChange> changes = [];
        foreach (var problem in Book.Open)
        {
            if (!on.Remove(problem.Key) && IsRipe(problem, core, now))
            {
                changes.Add(_alarms.Begin(problem, now.World));
            }
        }

        foreach (var problem in on.Values)
        {
            if (Book.EndingOf(problem) is { } ending)
            {
                changes.Add(_alarms.End(problem, ending) with { IsGone = problem.Agent is { } agent && core.Retired.Contains(agent) });
            }
        }

        return new(changes, [.. Book.Notices.Where(static notice => !notice.IsReported)], Book.Reported)
        {
            IsFirst = Book.Reporter is null,
            IsOtherReporter = Book.Reporter != controller.Name,
        };
    }

    private sealed record Due(List<AlarmChange> Changes, List<JobNotice> Notices, IReadOnlyList<FleetProblem> Reported)
    {
        /// <summary>True if no webhook has followed this fleet's problems yet. Its events are then old, and are not sent.</summary>
        public bool IsFirst { get; init; }

        public bool IsOtherReporter { get; init; }
    }
}
