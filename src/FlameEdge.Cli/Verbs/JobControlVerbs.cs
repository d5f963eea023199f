using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// The verbs that show and control a controller's jobs: <c>job list</c>, <c>watch</c>, <c>logs</c>, <c>pause</c>, <c>resume</c>,
/// <c>stop</c>, <c>delete</c>, <c>revert</c>, <c>accept</c>.
/// </summary>
internal static class JobControlVerbs
{
    /// <summary>Creates all these verbs.</summary>
    public static IEnumerable<Command> Create() =>
        [
            List(),
            Watch("watch", "Show the progress of a job until it is over.", isLog: false),
            Watch("logs", "Write the events of a job, one a line, until it is over.", isLog: true),
            Ask("pause", "Stop the workers of a job for now. They keep their state.", "paused"),
            Ask("resume", "Continue a paused or failed job.", "running"),
            Ask("stop", "Stop a job for good. The controller fetches and keeps its last checkpoint.", "stopped"),
            Ask("delete", "Stop a job, and delete it with all its versions.", "deleted"),
            JobVersionVerbs.Revert(),
            JobVersionVerbs.Accept(),
        ];

    /// <summary>The argument that names a job.</summary>
    public static Argument<string> Name() => new("NAME") { Description = "name of the job, as 'flame-edge job list' shows it" };

    private static Command List()
    {
        var verb = new Command("list", "List the jobs of all controllers.");
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var found = await session.ReadAsync(JobList.Topics, cancellationToken);
                JobViews.WriteAll(
                    parsed.InvocationConfiguration.Output,
                    await JobList.OfAsync(session, found.Values, cancellationToken),
                    asking.IsJson(parsed)
                );
                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Command Watch(string word, string description, bool isLog)
    {
        var verb = new Command(word, description);
        var name = Name();
        verb.Add(name);
        var asking = new OperatorArguments(verb, hasFormat: false);
        var noEvents = JobWatch.NoEventsOption();
        if (!isLog)
        {
            verb.Add(noEvents);
        }

        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var job = new JobId(parsed.GetValue(name)!); // The argument is required.
                var form =
                    isLog ? WatchOutput.Log
                    : parsed.GetValue(noEvents) ? WatchOutput.State
                    : WatchOutput.Usual;
                return await session.StatusAsync(job, cancellationToken) is null
                    ? throw await JobStates.UnknownAsync(session, job.Value, cancellationToken)
                    : await JobWatch.RunAsync(session, job, parsed.InvocationConfiguration, form, cancellationToken);
            }
        );
        return verb;
    }

    private static Command Ask(string word, string description, string state)
    {
        var verb = new Command(word, description);
        var name = Name();
        verb.Add(name);
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var job = parsed.GetValue(name)!; // The argument is required.
                var output = parsed.InvocationConfiguration.Output;
                if (await session.AskAsync(new JobId(job), new DesiredJob { State = state }, cancellationToken) is { } status)
                {
                    JobViews.WriteStatus(output, status, asking.IsJson(parsed));
                }
                else
                {
                    output.WriteLine($"{job}: deleted");
                }

                return ExitCode.Ok;
            }
        );
        return verb;
    }
}
