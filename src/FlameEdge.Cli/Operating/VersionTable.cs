using System.Globalization;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.Output;
using FlameEdge.Control.Jobs;
using FlameEdge.Rounds;
using Spectre.Console;

namespace FlameEdge.Cli.Operating;

/// <summary>Shows the versions of a job.</summary>
internal static class VersionTable
{
    public static void Write(TextWriter output, JobStatus status)
    {
        var versions = status.Versions ?? [];
        var hasGroups = versions.Any(static version => version.Group is not null);
        var hasGateways = versions.Any(static version => version.Gateways is not null);
        var table = Terminal.Table(Shown(["version", "state", "time", "score", "group", "gateways"]));
        foreach (var version in versions)
        {
            var time = version.Time is { } end ? $"{end.UtcDateTime:u}" : "-";
            var gateways = version.Gateways?.ToString(CultureInfo.InvariantCulture) ?? "-";
            string[] cells = [version.Name, JobViews.Word(version.State), time, ScoreOf(version), version.Group ?? "-", gateways];
            table.AddRow(Shown(cells).Select(Terminal.Cell).ToArray());
        }

        if (versions.Count > 0)
        {
            Terminal.Show(output, table);
        }

        string[] Shown(string[] cells) => [.. cells[..4], .. hasGroups ? cells[4..5] : [], .. hasGateways ? cells[5..] : []];
    }

    private static string ScoreOf(JobVersion version) =>
        version switch
        {
            { Loss: not null } => Figures.OfLoop(version.Accuracy, version.Loss, null, version.EvaluationRows),
            { Accuracy: null, Numbers: null } => "-",
            _ => Figures.Score(version.Accuracy, version.Numbers, version.EvaluationRows),
        } + ScoreCoverage.TextOf(version.Coverage);
}
