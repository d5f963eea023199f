using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>job json</c>: prints the job as the JSON that agents read, with overrides and parameters applied. Paths are unchanged, so they are
/// relative to the folder in which the JSON is stored.
/// </summary>
internal static class JobJsonVerb
{
    public static Command Create(JobSource jobs)
    {
        var verb = new Command(
            "json",
            "Write a job as JSON, the form that agents read. Relative paths start at the folder where you put the file."
        );
        var arguments = new JobArguments(verb, jobs).WithEncoding();
        verb.SetAction(parsed =>
        {
            var reading = arguments.ReadWhole(parsed, programs: null);
            if (reading.Plan is null)
            {
                return ExitCode.BadJob;
            }

            var root = reading.Text
                ?? throw new TopologyException(
                    "this is a folder in Flame's format, which a gateway can read directly: copy the folder to it"
                );
            using var text = new JsonText(parsed.InvocationConfiguration.Output);
            SpecJson.Write(text, root);
            return ExitCode.Ok;
        });
        return verb;
    }
}
