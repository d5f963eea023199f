using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Checking;
using FlameEdge.Cli.Output;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Checks;
using FlameEdge.Writing;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>job validate</c>: reports all problems that would keep a job from running on this computer.</summary>
internal static class JobValidateVerb
{
    public static Command Create(HostParts parts, JobSource jobs)
    {
        var verb = new Command("validate", "Check a job, its data and its model without running it.");
        var arguments = new JobArguments(verb, jobs, "table", "json").WithEncoding();
        verb.SetAction(
            (parsed, cancellationToken) =>
            {
                var reading = arguments.ReadWhole(parsed, parts.Roles.Names);
                if (reading.Plan is not { } plan)
                {
                    return Task.FromResult(ExitCode.BadJob);
                }

                var check = new JobCheck(reading, arguments.Path(parsed), parts.Engines) { Roles = parts.Roles };
                using var progress = new WorkProgress(parsed.InvocationConfiguration.Error, parts.Time);
                var code = check.Run(plan, progress, cancellationToken);
                progress.Dispose();
                Reports.Write(parsed.InvocationConfiguration.Error, check.Found);
                if (code == ExitCode.Ok)
                {
                    ExportWarning.Write(plan.Job, parsed.InvocationConfiguration.Error);
                    LineWarnings.Write(plan, isForFleet: false, parsed.InvocationConfiguration.Error);
                    (arguments.Format(parsed) == "json" ? (Action<TextWriter, JobPlan>)WriteJson : WriteTable)(
                        parsed.InvocationConfiguration.Output,
                        plan
                    );
                }

                return Task.FromResult(code);
            }
        );
        return verb;
    }

    private static void WriteJson(TextWriter output, JobPlan plan)
    {
        using var text = new JsonText(output);
        text.Json.WriteStartObject();
        text.Json.WriteString("job", plan.Job.Name.Value);
        text.Json.WriteBoolean("valid", true);
        PlanJson.WriteCounts(text.Json, plan);
        text.Json.WriteNumber("longestTopicBytes", LongestTopic(plan));
        text.Json.WriteEndObject();
    }

    private static void WriteTable(TextWriter output, JobPlan plan)
    {
        var table = Terminal.Table("role", "program", "workers", "channels");
        foreach (var role in plan.Job.Graph.Roles)
        {
            var channels = plan.Job.Graph.Channels.Where(channel => channel.Pair.First == role.Name || channel.Pair.Second == role.Name);
            table.AddRow(
                Terminal.Cell(role.Name.Value),
                Terminal.Cell(role.Program),
                $"{Expansion.CountOf(role)}",
                Terminal.Cell(string.Join(", ", channels.Select(channel => channel.Name)))
            );
        }

        Terminal.Show(output, table);
        output.WriteLine($"{plan.Job.Name} can run: {plan.Workers.Count} workers, longest topic {LongestTopic(plan)} bytes");
    }

    private static int LongestTopic(JobPlan plan) => plan.Job.Graph.Channels.Max(channel => TopicLength.OnChannel(plan.Job, channel));
}
