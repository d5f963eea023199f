using System.CommandLine;
using System.Globalization;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Output;
using FlameEdge.JobFile;
using FlameEdge.Topology;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>topology expand</c>: lists the workers of a job, each with its dataset, agent and groups.</summary>
internal static class TopologyExpandVerb
{
    private const int MaxRows = 200;

    public static Command Create(JobSource jobs)
    {
        var verb = new Command("expand", "List the workers of a job, with their data and their groups.");
        new JobArguments(verb, jobs, "table", "json").Show(programs: null, WriteTable, WriteJson);
        return verb;
    }

    private static void WriteJson(TextWriter output, JobPlan plan)
    {
        using var text = new JsonText(output);
        var json = text.Json;
        json.WriteStartObject();
        json.WriteString("job", plan.Job.Name.Value);
        PlanJson.WriteCounts(json, plan);
        json.WriteStartArray("workers");
        for (var at = 0; at < plan.Workers.Count; at++)
        {
            var worker = plan.Workers[at];
            json.WriteStartObject();
            json.WriteNumber("index", at + 1);
            json.WriteString("id", worker.Id.Value);
            json.WriteString("role", worker.Role.Value);
            json.WriteString("dataset", worker.Dataset?.Value);
            json.WriteString("agent", worker.Agent?.Value);
            json.WriteStartObject("groups");
            foreach (var (channel, group) in worker.Groups)
            {
                json.WriteString(channel.Value, group.Value);
            }

            json.WriteEndObject();
            json.WriteEndObject();
            text.Drain();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void WriteTable(TextWriter output, JobPlan plan)
    {
        var table = Terminal.Table("#", "worker", "role", "dataset", "agent", "groups");
        foreach (var (worker, at) in plan.Workers.Take(MaxRows).Select((worker, at) => (worker, at)))
        {
            table.AddRow(
                (at + 1).ToString(CultureInfo.InvariantCulture),
                Terminal.Cell(worker.Id.Value),
                Terminal.Cell(worker.Role.Value),
                Terminal.Cell(worker.Dataset?.Value ?? "-"),
                Terminal.Cell(worker.Agent?.Value ?? "-"),
                Terminal.Cell(string.Join(", ", worker.Groups.Select(pair => $"{pair.Key}: {pair.Value}")))
            );
        }

        Terminal.Show(output, table);
        if (plan.Workers.Count > MaxRows)
        {
            output.WriteLine($"… and {plan.Workers.Count - MaxRows} more; --format json shows all");
        }

        output.WriteLine($"{plan.Job.Name}: {plan.Workers.Count} workers ({PlanJson.CountsText(plan)})");
    }
}
