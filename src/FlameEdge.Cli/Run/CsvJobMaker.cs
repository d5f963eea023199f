using FlameEdge.Cli.Run.Sites;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Planning;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>Finds the tables of a command line, and hands them to the planner.</summary>
/// <param name="settings">The values of <c>--set</c>.</param>
/// <param name="error">Gets a line for each file that is left out.</param>
internal sealed class CsvJobMaker(CsvRequest request, JobSettings settings, TextWriter error) : IDataJobMaker
{
    /// <inheritdoc/>
    public string Title { get; } = SafeName.From($"{request.JobWord} {request.Label?.Trim()}")!; // The first word always remains.

    /// <inheritdoc/>
    public PlanRequest Find(string folder, CancellationToken cancellationToken)
    {
        var paths = FileSearch.Find(request.Paths, error);
        var (csv, predict, model) = settings.Basics(paths, request.IsCanoe ? CanoeJobMaker.UsualKind : ModelSpec.TreesKind);
        using var exports = new ExportTables(request, csv, error);
        paths = EncodingRefusal.Guard(paths, csv, () =>
            UsableFiles.Among(exports.Save(paths, folder, cancellationToken), request.Label?.Trim(), csv, error)
        );
        return request.For(paths, model, Title, "the job for the CSV files") with
        {
            Tables = SourceTable.OfFiles(paths, csv),
            Predict = predict ?? request.Predict,
            Note = error.WriteLine,
        };
    }

    /// <inheritdoc/>
    public PlannedJob Plan(PlanRequest found, JobSettings given, CancellationToken cancellationToken)
    {
        var draft = JobPlanner.Plan(found, given, request.IsCanoe ? new SitesRule() : null, cancellationToken);
        return request.IsCanoe ? CanoeJobMaker.OfTables(draft, request.Paths, cancellationToken) : draft.Finish();
    }

    /// <inheritdoc/>
    public MadeJob Present(PlanRequest found, PlannedJob planned, string folder) =>
        new(planned, request, settings.Kinds) { Folder = folder };

    /// <summary>Lists the columns for a request without a label, and returns the error that ends the command.</summary>
    public TopologyException ListColumns(CancellationToken cancellationToken)
    {
        try
        {
            var paths = FileSearch.Find(request.Paths, error);
            var csv = settings.Basics(paths).Csv;
            using var exports = new ExportTables(request, csv, error);
            var usable = EncodingRefusal.Guard(paths, csv, () =>
                UsableFiles.Among(exports.List(paths, cancellationToken), null, csv, error)
            );
            var tables = SourceTable.OfFiles(usable, csv);
            var options = new ProfileOptions(new(null, HasTimes: false), CommandRemedies.Instance)
            {
                Note = error.WriteLine,
                Progress = share => request.Progress?.Report("reading", share),
            };
            return new(ColumnList.Write(error, DataProfile.Of(new(request.Loader, tables, cancellationToken), options)));
        }
        catch (DatasetException fault)
        {
            return new(fault.Message, fault);
        }
    }
}
