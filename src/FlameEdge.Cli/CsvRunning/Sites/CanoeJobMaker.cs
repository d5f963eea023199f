using FlameEdge.Cli.CsvRunning.Scoring;
using FlameEdge.Diagnostics;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning.Sites;

/// <summary>Completes the job of <c>run --canoe</c>: it finds the classes of all sites, and fits the settings to their rows.</summary>
internal sealed class CanoeJobMaker(CsvRequest request, GivenSettings settings, KindCatalog kinds)
{
    /// <summary>The kind of a site's model, unless an option names another.</summary>
    public const string UsualKind = "mlp";

    /// <summary>The job with sites in place of trainers.</summary>
    /// <exception cref="TopologyException">Sites cannot learn this job.</exception>
    public static JobOutline WithSites(JobOutline job)
    {
        CanoeRefusals.OfJob(job);
        return job with { Model = job.Model.Kind == UsualKind ? job.Model with { Hidden = [64, 32] } : job.Model, Sites = new() };
    }

    /// <summary>Makes the job for CSV files.</summary>
    /// <param name="lines">The decisions so far. It gets further ones.</param>
    /// <exception cref="FlameEdgeException">The files cannot be read, or their sites cannot learn.</exception>
    public MadeJob OfTables(JobOutline job, LabelSurvey labels, List<string> lines, string? folder, CancellationToken cancellationToken)
    {
        var sites = new FolderSites(request.Paths, job.Paths);
        if (sites.AreFolders)
        {
            lines.Add("Each folder is one site, which learns its files in the order of their names. For a site per file, name the files");
        }

        var (tree, doubts) = Fitted(job, fitted => sites.TreeOf(fitted, settings), lines, cancellationToken);
        return new(tree, kinds, folder, lines)
        {
            Doubts = [.. new HeldFiles(labels, isAllowed: false).Doubts, .. labels.Doubts, .. labels.MachineDoubts, .. doubts],
        };
    }

    /// <summary>Makes the job for arrays, pictures or recordings.</summary>
    /// <inheritdoc cref="OfTables"/>
    public MadeJob OfSamples(JobOutline job, List<string> lines, string newData, string? folder, CancellationToken cancellationToken)
    {
        var (tree, doubts) = Fitted(job, settings.TreeOf, lines, cancellationToken);
        return new(tree, kinds, folder, lines) { NewData = newData, Doubts = doubts };
    }

    private (SpecMapping Tree, FileDoubt[] Doubts) Fitted(
        JobOutline job,
        Func<JobOutline, SpecMapping> treeOf,
        List<string> lines,
        CancellationToken cancellationToken
    )
    {
        if (JobReader.Read(treeOf(job), Directory.GetCurrentDirectory(), [], programs: null, kinds, new SpecProblems()) is not { } draft)
        {
            // The run reads the job again, and reports its problems.
            return (treeOf(job), []);
        }

        CanoeRefusals.OfModel(draft.Model);
        var survey = SiteSurvey.Of(draft, request.Loader, cancellationToken);
        if (survey.HasOnlySingleClasses)
        {
            throw new DatasetException(
                "--canoe: no site has rows of two classes, so none can learn to tell them apart. "
                    + "Give a folder for each machine, with all its classes in it, or leave out --canoe"
            );
        }

        var sites = survey.Settings(job.Model.RenewsLastLayer ? [] : request.Model?.Described?.Description.Classes ?? []);
        lines.AddRange(survey.Lines(sites));
        return (treeOf(job with { Sites = sites }), [.. survey.Doubts]);
    }
}
