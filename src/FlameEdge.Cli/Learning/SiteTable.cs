using FlameEdge.Cli.Output;
using FlameEdge.Telemetry;
using Spectre.Console;

namespace FlameEdge.Cli.Learning;

/// <summary>Shows which site of a live job knows which class, and what each site lacks.</summary>
internal static class SiteTable
{
    /// <summary>Writes the table, and a line for each site that lacks something.</summary>
    public static void Write(TextWriter output, IReadOnlyList<JobWorker> workers)
    {
        var sites = workers
            .Select(worker => (Name: NameOf(worker, workers), Worker: worker))
            .OrderBy(static site => site.Name, StringComparer.Ordinal)
            .ToList();
        var reported = sites.Where(static site => site.Worker.Known is not null).ToList();
        string[] classes = [.. reported.SelectMany(static site => site.Worker.Known!).Select(static known => known.Name).Distinct()];
        if (classes.Length > 0)
        {
            var table = Terminal.Table(["gateway", .. classes.Select(Terminal.Cell)]);
            foreach (var (name, worker) in reported)
            {
                var cells = classes.Select(one => Cell(worker.Known!.FirstOrDefault(known => known.Name == one)));
                table.AddRow([.. cells.Prepend(name).Select(Terminal.Cell)]);
            }

            Terminal.Show(output, table);
        }

        foreach (var line in sites.Select(static site => Lack(site.Name, site.Worker)).OfType<string>())
        {
            output.WriteLine($"{line.TrimEnd('.')}.");
        }

        if (classes.Length == 1)
        {
            output.WriteLine("No fault has a label yet. Label one at any machine, and the others recognise it.");
        }
    }

    /// <summary>A table cell with a site's knowledge of a class, such as <c>4 rows; can help from 5</c>.</summary>
    public static string Cell(SiteClass? known)
    {
        if (known is null or { Rows: 0, From: null })
        {
            return "-";
        }

        var help =
            known.CanHelp == true ? ", can help"
            : known.HelpsFrom is { } needed ? $"; can help from {needed}"
            : string.Empty;
        var own = known.Rows == 0 ? null : $"{known.Rows} {(known.Rows == 1 ? "row" : "rows")}{help}";
        var borrowed = known.From is null ? null : $"from {known.From}{(known.Bytes is { } bytes ? $", {bytes} bytes" : string.Empty)}";
        return string.Join("; ", new[] { own, borrowed }.OfType<string>());
    }

    private static string NameOf(JobWorker worker, IReadOnlyList<JobWorker> all) =>
        worker.Agent is not { } agent ? worker.Name
        : all.Count(other => other.Agent == agent) > 1 ? $"{agent} ({worker.Name})"
        : agent;

    // The reason of a running site already begins with its agent's name.
    private static string? Lack(string name, JobWorker worker) =>
        worker switch
        {
            { Condition: "running", Reason: { } needs } => needs,
            { Condition: "running", Known: null } => $"{name} has not reported its rows: it waits for the others",
            { Condition: "running" } => null,
            { Reason: { } reason } => $"{name}: {worker.Condition}, {reason}",
            _ => $"{name}: {worker.Condition}",
        };
}
