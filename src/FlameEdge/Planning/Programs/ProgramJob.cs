using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Loading;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Programs;

/// <summary>
/// A job of <c>FromCsv</c> or <c>FromRows</c>. The planner completes it when it runs, because only then are its rows read.
/// </summary>
internal sealed class ProgramJob
{
    private ProgramJob(JobOutline outline, JobSettings settings, bool hasFiles)
    {
        Outline = outline;
        Settings = settings;
        HasFiles = hasFiles;
        Made = settings.Read(settings.TreeOf(outline)) with { Origin = this };
    }

    /// <summary>The job before any row is read.</summary>
    public JobOutline Outline { get; }

    /// <summary>The arguments of the call.</summary>
    public JobSettings Settings { get; }

    /// <summary>True for <c>FromCsv</c>.</summary>
    public bool HasFiles { get; }

    /// <summary>The job that the program gets. Programs that each run a part of it see different rows, so they run it as it is.</summary>
    public JobSpec Made { get; }

    /// <summary>Makes the job that a program gets.</summary>
    /// <param name="values">The arguments of the call that are keys of a job.</param>
    /// <param name="bind">Gives the job the rows of the program's code; null for files.</param>
    /// <exception cref="Diagnostics.TopologyException">The job is invalid.</exception>
    public static JobSpec Of(JobOutline outline, IEnumerable<SpecOverride> values, string? encoding, Func<JobSpec, JobSpec>? bind = null)
    {
        // Both calls promise a trainer for each table, and results under the label as the program spells it.
        SpecOverride[] promised =
        [
            Value(outline, Setting.OfDataset("merge", "false")),
            Value(outline, Setting.OfDataset("label", outline.Label)),
        ];
        var settings = new JobSettings([.. promised, .. values], new(), encoding) { Bind = bind ?? (static job => job) };
        outline = outline with { EarlyStop = outline.Model.IsTrees ? JobOutline.EarlyStopOf(outline.Model) : null, LearnsHeldOut = true };
        return new ProgramJob(outline, settings, hasFiles: bind is null).Made;
    }

    /// <summary>The override for a setting with one value.</summary>
    public static SpecOverride Value(JobOutline outline, Setting setting) =>
        new(setting.Key, new SpecScalar(new(outline.Origin), SpecJson.Escaped(setting.Values[0])));

    /// <summary>The arguments of the call, and what the program has changed since.</summary>
    /// <param name="namesWorkers">True if it names the workers to run.</param>
    public JobSettings SettingsOf(JobSpec job, bool namesWorkers)
    {
        // The program has counted its rounds for the trees that it saw.
        SpecOverride[] trees =
            job.Rounds.Count != Made.Rounds.Count && Made.Model?.Trees is { } count ? [Value(Outline, new("model.trees", $"{count}"))] : [];
        return Settings with { Overrides = [.. Settings.Overrides, .. trees], Changes = new(Made, job, namesWorkers) };
    }

    /// <summary>The request for the job as the program has changed it; null if it learns from no tables with its label any more.</summary>
    public PlanRequest? RequestOf(JobSpec job, DatasetLoader loader)
    {
        if (SourceTable.SourcesOf(job) is not [{ Label: { } label }, ..] sources)
        {
            return null;
        }

        var model = Outline.Model with { Path = Made.Model?.Path };
        return new(Outline.Paths, label, model)
        {
            Title = Outline.Title,
            Origin = Outline.Origin,
            Remedies = new CodeRemedies(HasFiles),
            Loader = loader,
            Tables =
            [
                .. sources
                    .SelectMany(static source => source.Paths.Select(path => new SourceTable(source, path)))
                    .DistinctBy(static table => table.FullPath, StringComparer.Ordinal),
            ],
            ToleratesFaults = job.Rounds.QuorumOf(job.Datasets.Count) < job.Datasets.Count,
            Predict = Outline.PredictsNumbers ? "number" : "class",
            AssumesClasses = sources[0].ClassNames is [],
            Ignore = Outline.Ignore,
            ModelFile =
                model.Kind == "onnx" && ReferenceEquals(job.Model, Made.Model) && File.Exists(model.Path) ? GivenModel.Of(model) : null,
        };
    }

    /// <summary>The overrides that name the model of the call. A run resumes only if it began with that model.</summary>
    public IEnumerable<SpecOverride> ModelValues() =>
        (Outline with { LearnsHeldOut = false, Model = Outline.Model with { Path = Made.Model?.Path } }).Tree()["model"]
            is SpecMapping model
            ? model
                .Entries.Where(static one => one.Key.Text != "kind")
                .Select(static one => new SpecOverride($"model.{one.Key.Text}", one.Value))
            : [];
}
