using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run.Sites;

/// <summary>Completes the job of <c>run --canoe</c>: it finds the classes of all sites, and fits the settings to their rows.</summary>
internal static class CanoeJobMaker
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

    /// <summary>Completes the job for CSV files.</summary>
    /// <param name="words">The files, folders and patterns, as they were typed.</param>
    /// <exception cref="FlameEdgeException">The files cannot be read, or their sites cannot learn.</exception>
    public static PlannedJob OfTables(PlanDraft draft, IReadOnlyList<string> words, CancellationToken cancellationToken)
    {
        var sites = new FolderSites(words, draft.Outline.Paths);
        if (sites.AreFolders)
        {
            draft.Decisions.Add(
                new("Each folder is one site, which learns its files in the order of their names. For a site per file, name the files")
            );
        }

        Fit(draft, sites.Divide(draft.Finish().Tree), cancellationToken);
        var planned = draft.Finish();
        return planned with { Tree = sites.Divide(planned.Tree) };
    }

    /// <summary>Completes the job for arrays, pictures or recordings.</summary>
    /// <exception cref="FlameEdgeException">The files cannot be read, or their sites cannot learn.</exception>
    public static PlannedJob OfSamples(PlanDraft draft, CancellationToken cancellationToken)
    {
        Fit(draft, draft.Finish().Tree, cancellationToken);
        return draft.Finish();
    }

    private static void Fit(PlanDraft draft, SpecMapping tree, CancellationToken cancellationToken)
    {
        if (
            JobReader.Read(tree, Directory.GetCurrentDirectory(), [], programs: null, draft.Settings.Kinds, new SpecProblems())
            is not { } job
        )
        {
            // The run reads the job again, and reports its problems.
            return;
        }

        CanoeRefusals.OfModel(job.Model);
        var survey = SiteSurvey.Of(job, draft.Request.Loader, cancellationToken);
        if (survey.HasOnlySingleClasses)
        {
            throw new DatasetException(
                "--canoe: no site has rows of two classes, so none can learn to tell them apart. "
                    + "Give a folder for each machine, with all its classes in it, or leave out --canoe"
            );
        }

        var sites = survey.Settings(
            draft.Outline.Model.RenewsLastLayer ? [] : draft.Request.ModelFile?.Described?.Description.Classes ?? []
        );
        draft.Outline = draft.Outline with { Sites = sites };
        draft.Decisions.AddRange(survey.Lines(sites).Select(static line => new Decision(line)));
        draft.Doubts.AddRange(survey.Doubts.Select(static doubt => (new Decision(doubt), (string?)null)));
    }
}
