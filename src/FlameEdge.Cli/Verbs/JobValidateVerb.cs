using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Running;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Checking;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Run;
using FlameEdge.Files;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Checks;
using FlameEdge.Models.Description;
using FlameEdge.Running;
using FlameEdge.Topology;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>job validate</c>: reports all problems that would keep a job from running on this computer.</summary>
internal static class JobValidateVerb
{
    public static Command Create(HostParts parts, JobSource jobs)
    {
        var verb = new Command(
            "validate",
            "Check a job, its data and its model without running it. For data files, show the job that run makes."
        );
        var arguments = new JobArguments(verb, jobs, "table", "json").WithEncoding();
        var files = new CsvArguments(jobs, parts.Roles.Kinds, parts.Time);
        files.AddTo(verb, arguments);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                // A planned job may need files beside it, such as the tables of an export.
                var folder = Path.Combine(Path.GetTempPath(), $"flameedge-{Guid.NewGuid():N}");
                try
                {
                    return Validate(
                        parsed,
                        arguments,
                        await files.MakeAsync(parsed, arguments, folder, isResume: false, cancellationToken),
                        parts,
                        cancellationToken
                    );
                }
                finally
                {
                    if (Directory.Exists(folder))
                    {
                        BusyFile.DeleteFolder(folder);
                    }
                }
            }
        );
        return verb;
    }

    private static int Validate(
        ParseResult parsed,
        JobArguments arguments,
        IMadeJob? made,
        HostParts parts,
        CancellationToken cancellationToken
    )
    {
        var (output, error) = (parsed.InvocationConfiguration.Output, parsed.InvocationConfiguration.Error);
        var reading = made?.Read(parts.Roles.Names, rolesHere: null, error) ?? arguments.ReadWhole(parsed, parts.Roles.Names);
        if (reading.Plan is not { } plan)
        {
            return ExitCode.BadJob;
        }

        var isJson = arguments.Format(parsed) == "json";
        made?.Show(isJson ? error : output, file: null);
        var check = new JobCheck(reading, arguments.Path(parsed), parts.Engines)
        {
            Roles = parts.Roles,
            Loader = made?.Loader,
            NeedsTwoClasses = made is not null && plan.Job.Rounds.Count > 0,
        };
        using var progress = new WorkProgress(error, parts.Time);
        var code = check.Run(plan, progress, cancellationToken);
        progress.Dispose();
        Reports.Write(error, check.Found);
        if (code != ExitCode.Ok)
        {
            return code;
        }

        string[] doubts = [.. made?.Stored.DoubtsAbout(check.Description) ?? []];
        Array.ForEach(doubts, doubt => error.WriteLine($"warning: {doubt}"));
        ExportWarning.Write(plan.Job, error);
        LineWarnings.Write(plan, isForFleet: false, error);
        if (isJson)
        {
            WriteJson(output, plan, made is null ? null : check.Description, doubts);
        }
        else
        {
            WriteTable(output, plan);
        }

        return code;
    }

    private static void WriteJson(TextWriter output, JobPlan plan, DataDescription? planned, string[] doubts)
    {
        using var text = new JsonText(output);
        text.Json.WriteStartObject();
        text.Json.WriteString("job", plan.Job.Name.Value);
        text.Json.WriteBoolean("valid", true);
        PlanJson.WriteCounts(text.Json, plan);
        text.Json.WriteNumber("longestTopicBytes", LongestTopic(plan));
        if (planned is not null)
        {
            WriteList("classes", planned.Classes);
            WriteList("evaluation", plan.Job.Evaluation is { } id ? plan.Job.Datasets[id].Source?.Paths ?? [] : []);
            WriteList("warnings", doubts);
        }

        text.Json.WriteEndObject();

        void WriteList(string name, IEnumerable<string> items)
        {
            text.Json.WriteStartArray(name);
            foreach (var item in items)
            {
                text.Json.WriteStringValue(item);
            }

            text.Json.WriteEndArray();
        }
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
