using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>job show</c>: shows the state of a job, its workers and its versions. With <c>--out</c>, it writes its models.</summary>
internal static class JobShowVerb
{
    public static Command Create()
    {
        var verb = new Command("show", "Show the state and the versions of a job. With --out, also write its model.");
        var name = JobControlVerbs.Name();
        name.Description += "; JOB@VERSION names one of its versions";
        var folder = new Option<string?>("--out")
        {
            Description =
                "folder for model.parameters, model.onnx and predictor.onnx; trees add importance.png, an own loop model.safetensors",
            HelpName = "DIR",
        };
        verb.Add(name);
        var asking = new OperatorArguments(verb);
        verb.Add(folder);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var wanted = ReadName(parsed.GetRequiredValue(name));
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var job = new JobId(wanted.Job);
                if (await JobList.FindAsync(session, job, cancellationToken) is not var (status, doubt))
                {
                    throw await JobStates.UnknownAsync(session, job.Value, cancellationToken);
                }

                if (doubt is not null)
                {
                    await parsed.InvocationConfiguration.Error.WriteLineAsync($"warning: {doubt}", CancellationToken.None);
                }

                var into = parsed.GetValue(folder);
                await new JobShowing(
                    session,
                    parsed.InvocationConfiguration,
                    asking.IsJson(parsed),
                    asking.Timeout(parsed),
                    cancellationToken
                ).RunAsync(status, wanted.Version, into);
                return ExitCode.Ok;
            }
        );
        return verb;
    }

    /// <summary>Reads <c>JOB</c> or <c>JOB@VERSION</c>.</summary>
    public static LearnedModelName ReadName(string text) =>
        !text.Contains('@', StringComparison.Ordinal)
            ? new(text)
            : LearnedModelName.Read(text)
                ?? throw new TopologyException(
                    $"'{text}' is no version: write it as `flame-edge job show JOB` lists it, such as machines@3fa1c0de"
                );
}
