using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Agent.Running;
using FlameEdge.Collaborative.Results;
using FlameEdge.Diagnostics;
using FlameEdge.Running;
using FlameEdge.Topology;
using Spectre.Console;
using static System.FormattableString;

namespace FlameEdge.Cli.Output;

/// <summary>Writes the end of a Canoe job: each site with its loans, its score and its model.</summary>
internal static class SiteResults
{
    // site.json has all classes.
    private const int ShownClasses = 4;

    // Federated runs doubt a score below the same number.
    private const int FewRows = 30;

    public static void Write(TextWriter output, JobPlan plan, RunRequest request, IReadOnlyList<EndedSite> sites)
    {
        if (request.IsJson)
        {
            var all = new JsonArray([.. sites.Select(site => JsonOf(site, plan, request))]);
            output.WriteLine(all.ToJsonString(new JsonSerializerOptions { WriteIndented = true }));
            return;
        }

        var table = Terminal.Table("site", "borrowed", "from", "bytes", "score", "rows", "model");
        foreach (var site in sites)
        {
            var (score, loans) = (site.Summary.Score, LoansOf(site.Summary, plan).ToList());
            string[] end = [FigureOf(score), score is null ? "-" : Invariant($"{score.Rows}"), ModelOf(site, request) ?? "none"];
            foreach (var (at, loan) in loans.Index())
            {
                string[] cells = at == 0 ? [NameOf(site.Worker.Value, plan), .. loan, .. end] : ["", .. loan, "", "", ""];
                table.AddRow([.. cells.Select(Terminal.Cell)]);
            }
        }

        Terminal.Show(output, table);
        foreach (var line in Notes(plan, sites).Concat(request.Doubts?.Invoke(sites[0].Description).Select(Doubt) ?? []))
        {
            output.WriteLine(line);
        }
    }

    private static JsonObject JsonOf(EndedSite site, JobPlan plan, RunRequest request)
    {
        var json = JsonNode.Parse(site.Summary.ToJson())!.AsObject(); // A summary is an object.
        json.Insert(0, "site", site.Worker.Value);
        json.Insert(1, "dataset", plan.Find(site.Worker)?.Dataset?.Value);
        json.Insert(2, "model", ModelOf(site, request) is { } path ? Path.GetFullPath(path) : null);
        return json;
    }

    private static IEnumerable<string[]> LoansOf(SiteSummary site, JobPlan plan) =>
        site
            .Borrowed.Select(loan =>
                new[]
                {
                    Some(loan.WholeModel ? ["a whole model", .. loan.Classes] : loan.Classes) + MarkOf(loan),
                    NameOf(loan.From, plan),
                    loan.Bytes > 0 ? Invariant($"{loan.Bytes}") : "-",
                }
            )
            .DefaultIfEmpty(["nothing", "-", "0"]);

    private static string MarkOf(Loan loan) =>
        loan.NotTested == true ? " *"
        : loan is { InUse: [], WholeModel: false } ? " (for a while)"
        : string.Empty;

    private static IEnumerable<string> Notes(JobPlan plan, IReadOnlyList<EndedSite> sites)
    {
        foreach (
            var kind in sites.Where(static site => site.Summary.Score is not null).GroupBy(static site => MeaningOf(site.Summary.Score!))
        )
        {
            var whose =
                kind.Count() == sites.Count ? "score" : $"score of {Some([.. kind.Select(site => NameOf(site.Worker.Value, plan))])}";
            yield return $"{whose}: {kind.Key}";
        }

        if (
            sites.Where(static site => site.Summary.Score?.Rows < FewRows).Select(site => NameOf(site.Worker.Value, plan)).ToList()
            is [_, ..] few
        )
        {
            yield return $"A score on fewer than {FewRows} rows may be chance: {Some(few)}";
        }

        if (sites.Any(static site => site.Summary.Borrowed.Any(static loan => loan.NotTested == true)))
        {
            yield return "* The site has too few rows of these classes to test the help. Check its first alarms.";
        }

        foreach (var site in sites.Where(static site => site.Summary.Lacks.Count > 0))
        {
            yield return $"{NameOf(site.Worker.Value, plan)} cannot recognise {Some(site.Summary.Lacks)}: it has no such rows and no help.";
        }
    }

    private static string MeaningOf(FinalScore score)
    {
        var figure = score.Accuracy is null ? "the mean absolute error" : "the mean recall of the classes";
        return score switch
        {
            { On: FinalScore.HeldOut, LearnedRows: > 0 } =>
                $"{figure} in the site's own rows that it held out. Some of them are equal to rows that it has learned.",
            { On: FinalScore.HeldOut } =>
                $"{figure} in the site's own rows that it held out and did not learn. Other classes do not count.",
            { On: FinalScore.Training } => $"{figure} in rows that the site has learned, so it is too high. It held no rows out.",
            { LearnedRows: > 0 } => $"{figure} in the evaluation rows, some of which the site has learned.",
            _ => $"{figure} in the evaluation rows.",
        };
    }

    private static string FigureOf(FinalScore? score) =>
        score?.Error is { } error ? Invariant($"{error:G4}") : Figures.Score(score?.Accuracy);

    private static string Doubt(string text) => $"warning: {text}";

    private static string? ModelOf(EndedSite site, RunRequest request) =>
        site.ModelFile is { } name ? Path.Combine(request.Out, site.Worker.Value, name) : null;

    // People know a site by its data. The path of its model has the worker's name.
    private static string NameOf(string worker, JobPlan plan) =>
        plan.Workers.FirstOrDefault(other => other.Id.Value == worker)?.Dataset?.Value ?? worker;

    private static string Some(IReadOnlyList<string> names) => ShortList.Of(names, ShownClasses);
}
