using FlameEdge.Agent.Running;
using FlameEdge.Cli.Output;
using FlameEdge.Control.Jobs;
using Spectre.Console;

namespace FlameEdge.Cli.Operating;

/// <summary>Shows the versions of a job.</summary>
internal static class VersionTable
{
    public static void Write(TextWriter output, JobStatus status)
    {
        var versions = status.Versions ?? [];
        var hasGroups = versions.Any(static version => version.Group is not null);
        var table = hasGroups
            ? Terminal.Table("version", "state", "time", "score", "group")
            : Terminal.Table("version", "state", "time", "score");
        foreach (var version in versions)
        {
            var time = version.Time is { } end ? $"{end.UtcDateTime:u}" : "-";
            string[] cells = [version.Name, JobViews.Word(version.State), time, ScoreOf(version), version.Group ?? "-"];
            table.AddRow(cells.Take(table.Columns.Count).Select(Terminal.Cell).ToArray());
        }

        if (versions.Count > 0)
        {
            Terminal.Show(output, table);
        }
    }

    private static string ScoreOf(JobVersion version) =>
        version switch
        {
            { Loss: not null } => Figures.OfLoop(version.Accuracy, version.Loss, null, version.EvaluationRows),
            { Accuracy: null, Numbers: null } => "-",
            _ => Figures.Score(version.Accuracy, version.Numbers, version.EvaluationRows),
        };
}
