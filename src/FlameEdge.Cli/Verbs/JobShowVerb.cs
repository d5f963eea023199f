using System.CommandLine;
using System.Globalization;
using FlameEdge.Agent;
using FlameEdge.Cli.Learning;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Plots;
using FlameEdge.Control.Jobs;
using FlameEdge.Operating;
using FlameEdge.Running;
using FlameEdge.Topology;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>job show</c>: shows the state of a job and of each worker. With <c>--out</c>, it writes the model of the last checkpoint.
/// </summary>
internal static class JobShowVerb
{
    public static Command Create()
    {
        var verb = new Command("show", "Show the state of a job. With --out, also write the model of its last checkpoint.");
        var name = JobControlVerbs.Name();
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
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                var job = new JobId(parsed.GetValue(name)!); // The argument is required.
                if (await JobList.FindAsync(session, job, cancellationToken) is not var (status, doubt))
                {
                    throw await JobStates.UnknownAsync(session, job.Value, cancellationToken);
                }

                if (doubt is not null)
                {
                    await parsed.InvocationConfiguration.Error.WriteLineAsync($"warning: {doubt}");
                }

                var output = parsed.InvocationConfiguration.Output;
                JobViews.WriteStatus(output, status, asking.IsJson(parsed));
                if (!asking.IsJson(parsed))
                {
                    if (status.Matrix is { } matrix)
                    {
                        ClassTable.Write(output, matrix);
                    }

                    NumberTable.Write(output, status.Numbers);
                    var workers = await JobWorkers.ReadAsync(session, status, cancellationToken);
                    WriteWorkers(output, status, workers);
                    WriteSites(output, status, workers);
                    WorthText.Write(output, status.Matrix, status.Importance);
                }

                if (parsed.GetValue(folder) is { } into)
                {
                    var lines = await JobResults.FetchAsync(session, job, into, asking.Timeout(parsed), cancellationToken);
                    foreach (var line in lines.Concat(WritePicture(status, into)))
                    {
                        (asking.IsJson(parsed) ? parsed.InvocationConfiguration.Error : output).WriteLine(line);
                    }
                }

                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static IEnumerable<string> WritePicture(JobStatus status, string folder)
    {
        var path = Path.GetFullPath(Path.Combine(folder, RunResults.ImportanceFile));
        if (status.Importance is not { Count: > 0 } importance)
        {
            // Delete the picture of an earlier model, which could be mistaken for this one's.
            File.Delete(path);
            return [];
        }

        ImportancePlot.Write(path, status.Job, importance);
        return [path];
    }

    private static void WriteWorkers(TextWriter output, JobStatus status, IReadOnlyList<JobWorker> workers)
    {
        if (JobViews.IsLive(status, workers))
        {
            SiteTable.Write(output, workers);
            return;
        }

        var table = Terminal.Table("worker", "agent", "attempt", "phase", "round", "why");
        foreach (var worker in workers)
        {
            table.AddRow(
                Terminal.Cell(worker.Name),
                Terminal.Cell(worker.Agent ?? "-"),
                $"{worker.Attempt}",
                Terminal.Cell(worker.Condition),
                $"{worker.Round}",
                Terminal.Cell(Why(worker))
            );
        }

        if (workers.Count > 0)
        {
            Terminal.Show(output, table);
        }
    }

    // Agents report no workers of a job that has ended.
    private static void WriteSites(TextWriter output, JobStatus status, IReadOnlyList<JobWorker> reported)
    {
        foreach (var site in (status.Sites ?? []).Where(site => reported.All(worker => worker.Name != site.Worker)))
        {
            output.WriteLine(
                $"{site.Worker} on {site.Agent}: {site.Result ?? "it has left no model; upgrade the agent and run the job again"}"
            );
        }
    }

    private static string Why(JobWorker worker) =>
        worker.MissingSince is { } since
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{(worker.Reason is null ? "" : $"{worker.Reason}, ")}since {since.UtcDateTime:u}"
            )
            : worker.Reason ?? "";
}
