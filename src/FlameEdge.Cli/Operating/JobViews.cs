using System.Text;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.Output;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Operating;

/// <summary>Formats jobs as text, tables and JSON.</summary>
internal static class JobViews
{
    private const string Unknown = "unknown";

    /// <summary>Writes one job's status as a line or as JSON.</summary>
    public static void WriteStatus(TextWriter output, JobStatus status, bool isJson)
    {
        if (isJson)
        {
            output.WriteLine(Encoding.UTF8.GetString(FleetJson.Write(status, FleetJson.Default.JobStatus)));
            return;
        }

        output.WriteLine(Line(status));
    }

    /// <summary>Writes the status of several jobs as a table or as JSON.</summary>
    public static void WriteAll(TextWriter output, IReadOnlyList<FleetJob> jobs, bool isJson)
    {
        if (isJson)
        {
            output.WriteLine($"[{string.Join(",\n", jobs.Select(Json))}]");
            return;
        }

        Terminal.Show(output, Table(jobs));
    }

    /// <summary>A table of jobs.</summary>
    public static Table Table(IReadOnlyList<FleetJob> jobs)
    {
        var table = Terminal.Table(
            "job",
            "state",
            "round",
            jobs.Any(static job => job.Status.Numbers is not null || IsOfLoop(job.Status)) ? "score" : "accuracy",
            "workers",
            "why"
        );
        foreach (var (status, doubt) in jobs)
        {
            table.AddRow(
                Terminal.Cell(status.Job),
                doubt is null ? Word(status.State) : Unknown,
                status.IsLive == true ? "live" : $"{status.Round}/{status.Rounds}",
                Terminal.Cell(
                    status.Numbers is null && !IsOfLoop(status)
                        ? Figures.Score(status.Accuracy, status.EvaluationRows) + ScoreCoverage.TextOf(status.Coverage)
                        : ScoreOf(status)
                ),
                Terminal.Cell(Workers(status)),
                Terminal.Cell(doubt ?? RunsText.WithReason(status))
            );
        }

        return table;
    }

    /// <summary>A job in one line.</summary>
    public static string Line(JobStatus status)
    {
        string?[] parts =
        [
            Word(status.State),
            status.IsLive == true ? null : $"round {status.Round}/{status.Rounds}",
            status is { Accuracy: null, Numbers: null } && !IsOfLoop(status) ? null : ScoreOf(status),
            status.Workers.Count == 0 ? null : Workers(status),
        ];
        var why = RunsText.WithReason(status);
        return $"{status.Job}: {string.Join(", ", parts.OfType<string>())}{(why.Length > 0 ? $" ({why})" : string.Empty)}";
    }

    /// <summary>A phase in lower case, as in JSON.</summary>
    public static string Word(Enum phase) => phase.ToString().ToLowerInvariant();

    private static bool IsOfLoop(JobStatus status) => status is not { Loss: null, Metrics: null };

    private static string ScoreOf(JobStatus status) =>
        (
            IsOfLoop(status)
                ? Figures.OfLoop(status.Accuracy, status.Loss, status.Metrics, status.EvaluationRows)
                : Figures.Score(status.Accuracy, status.Numbers, status.EvaluationRows)
        ) + ScoreCoverage.TextOf(status.Coverage);

    private static string Json(FleetJob job)
    {
        var json = FleetJson.Write(job.Status, FleetJson.Default.JobStatus);
        if (job.Doubt is not null && FleetJson.Read(json, FleetJson.Default.JsonObject) is { } changed)
        {
            (changed["state"], changed["reason"]) = (Unknown, job.Doubt);
            json = FleetJson.Write(changed, FleetJson.Default.JsonObject);
        }

        return Encoding.UTF8.GetString(json);
    }

    private static string Workers(JobStatus status) => string.Join(", ", status.Workers.Select(pair => $"{pair.Value} {pair.Key}"));
}
