using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>job revert</c> and <c>job accept</c>: an operator's decisions on the versions of a job.</summary>
internal static class JobVersionVerbs
{
    private const string Previous = "previous";

    public static Command Revert() =>
        Create(
            "revert",
            "Go back one version of a job: for monitors, for job show --out, and for the next run.",
            "; JOB@VERSION withdraws that version, also the only one",
            static name => name.Version is null ? Previous : VersionDecision.Withdrawn
        );

    public static Command Accept() =>
        Create(
            "accept",
            "Accept a version that is on trial, has no vote, or has not learned a class.",
            "; JOB@VERSION makes sure that it is this version",
            static _ => VersionDecision.Accepted
        );

    private static Command Create(string word, string description, string ofVersion, Func<LearnedModelName, string> stateOf)
    {
        var verb = new Command(word, description);
        var argument = JobControlVerbs.Name();
        argument.Description += ofVersion;
        verb.Add(argument);
        var asking = new OperatorArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var name = JobShowVerb.ReadName(parsed.GetRequiredValue(argument));
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var state = stateOf(name);
                var status = await VersionDecision.AskAsync(session, name, state, cancellationToken);
                Write(parsed.InvocationConfiguration.Output, state, status, asking.IsJson(parsed));
                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static void Write(TextWriter output, string state, JobStatus status, bool isJson)
    {
        if (!isJson && status.Withdrawn is { } withdrawn)
        {
            var hasCurrent = status.Versions?.Any(static version => version.State == VersionState.Current) != false;
            var result =
                hasCurrent ? ""
                : status.Trial?.Model is { } tried ? $"; no earlier version is left, so monitors take {tried} without a comparison"
                : "; the job has no current version now";
            output.WriteLine($"{string.Join(", ", withdrawn)}: withdrawn{result}");
        }
        else if (!isJson && state == Previous)
        {
            output.WriteLine($"{status.Job}: only the unfinished run is taken back; monitors keep their model");
        }

        JobViews.WriteStatus(output, status, isJson);
        if (!isJson)
        {
            VersionTable.Write(output, status);
        }
    }
}
