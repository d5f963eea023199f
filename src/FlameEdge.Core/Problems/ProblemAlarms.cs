using FlameEdge.Control.Fleet;
using FlameEdge.Live;
using FlameEdge.Live.Devices;

namespace FlameEdge.Problems;

/// <summary>Converts the fleet's problems to the alarms of a webhook, and back.</summary>
/// <param name="controller">Is named as the sender of a problem that concerns no agent.</param>
internal sealed class ProblemAlarms(string controller)
{
    /// <summary>How long an agent must be lost. That is long enough for a gateway to boot.</summary>
    public static readonly TimeSpan LostAfter = TimeSpan.FromMinutes(5);

    private const string Mark = "problem";

    /// <summary>The problem of an alarm, with the alarm's text and time; null for the controller's alarms about itself.</summary>
    public static FleetProblem? ProblemOf(AlarmSource source, LiveAlarm alarm)
    {
        var problem = new FleetProblem
        {
            Kind = alarm.Kind,
            Text = alarm.Text,
            Since = alarm.Time,
        };
        return source.Subject?.Split('|') switch
        {
            null when alarm.Kind == ProblemKinds.Lost => problem with { Agent = source.Agent },
            [Mark, _, var job, var agent, var dataset] => problem with { Job = Named(job), Agent = Named(agent), Dataset = Named(dataset) },
            _ => null,
        };

        static string? Named(string name) => name.Length > 0 ? name : null;
    }

    /// <summary>The alarm that begins.</summary>
    public AlarmChange Begin(FleetProblem problem, DateTimeOffset now) =>
        Restore(
            problem.Kind == ProblemKinds.Lost
                ? problem with
                {
                    Text = $"{problem.Agent}: the agent has been lost for {TimeWords.Of(LostAfter)}",
                    Since = now,
                }
                : problem with
                {
                    Text = $"{problem.Agent ?? controller}: {About(problem)}{problem.Text}",
                }
        );

    /// <summary>The alarm of a result of <see cref="ProblemOf"/>.</summary>
    public AlarmChange Restore(FleetProblem problem) =>
        new(SourceOf(problem), new(problem.Text, AlarmWords.Major, problem.Since.GetValueOrDefault(), problem.Kind, []));

    /// <summary>The alarm that ends.</summary>
    public AlarmChange End(FleetProblem problem, string ending) => new(SourceOf(problem), null) { Ending = About(problem) + ending };

    private static string About(FleetProblem problem) =>
        problem switch
        {
            { Dataset: { } dataset } => $"monitor {dataset}: ",
            { Job: { } job } => $"job {job}: ",
            _ => string.Empty,
        };

    // The key of a source does not depend on the controller, which may change while the problem lasts.
    private AlarmSource SourceOf(FleetProblem problem) =>
        new(problem.Agent ?? controller)
        {
            Job = problem.Job,
            Subject =
                problem.Kind == ProblemKinds.Lost
                    ? null
                    : string.Join('|', Mark, problem.Kind, problem.Job, problem.Agent, problem.Dataset),
        };
}
