using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>
/// Gives a stored job the present settings and the present folder of its data. What the request leaves open stays as the run began.
/// </summary>
/// <param name="folder">The folder of the run.</param>
/// <param name="remedies">Words the refusal of another job.</param>
internal sealed class ResumedJob(PlanRequest request, JobSettings settings, string folder, FolderRemedies remedies)
{
    // A planned job gives each of its entries its own value for these keys.
    private static readonly string[] s_ofOneEntry = ["name", "devices", "merge", "standardize", "partition"];

    /// <summary>True if the request's kind of model is the user's choice, and not a default.</summary>
    public bool NamesKind { get; init; }

    /// <summary>The job with which the run continues.</summary>
    /// <exception cref="TopologyException">The run began with other files or options, or a setting is wrong.</exception>
    public PlannedJob Of(StoredJob stored)
    {
        var problems = new SpecProblems();
        if (
            YamlSpecReader.Read(stored.Text ?? string.Empty, "the stored job", problems) is not SpecMapping tree
            || Read(tree) is not { } job
        )
        {
            throw Refusal("its stored job cannot be read");
        }

        if (Difference(job) is { } difference)
        {
            throw Refusal($"it began with {difference}");
        }

        if (!settings.IsSet("data", "datasets.*.devices", "datasets.*.path") && new StoredPaths(request, job).Move(tree) is { } files)
        {
            throw Refusal($"it began with other files: {files}");
        }

        SpecOverride[] model = request.ModelFile?.Spec.Path is { } path
            ? [new("model.path", new SpecScalar(tree.Position, SpecJson.Escaped(path)))]
            : [];
        settings.Apply(tree, [.. model, .. settings.Overrides.SelectMany(one => ForEntries(one, tree))], problems);
        return problems.IsEmpty ? new(tree) { Doubts = stored.Doubts } : throw JobSettings.Refusal(problems);
    }

    /// <summary>The job of a stored text; null if it is not valid.</summary>
    public JobSpec? TryRead(string text) => YamlSpecReader.Read(text, "the stored job", new()) is SpecMapping tree ? Read(tree) : null;

    // The planner has divided the entry that a setting names, so the setting is for all its parts.
    private static IEnumerable<SpecOverride> ForEntries(SpecOverride setting, SpecMapping tree) =>
        setting.Path.Split('.') is ["datasets", JobOutline.Dataset, var key, ..] steps
            ? DatasetEntry
                .AllOf(tree)
                .Index()
                .Where(entry => !s_ofOneEntry.Contains(key) || entry.Item["name"] is SpecScalar { Text: JobOutline.Dataset })
                .Where(entry => key != "ignore" || entry.Item["features"] is null)
                .Select(entry => setting with { Path = $"datasets.{entry.Index}.{string.Join('.', steps[2..])}" })
            : [setting];

    private static bool AreSame(string? one, string? other) =>
        string.Equals(ComposedText.Of(one ?? string.Empty), ComposedText.Of(other ?? string.Empty), StringComparison.OrdinalIgnoreCase);

    private static bool LeavesOut(SourceSpec source, string column) =>
        source.Features.Count > 0
            ? !source.Features.Any(one => AreSame(one.Column, column))
            : source.Ignore.Any(one => AreSame(one, column));

    private static bool AreEqual(IReadOnlyList<string> given, IReadOnlyList<double> stored) =>
        given.Count == 0 || given.Select(static text => Profiling.ColumnValues.NumberOf(text) ?? double.NaN).SequenceEqual(stored);

    private JobSpec? Read(SpecMapping tree) =>
        JobReader.Read(tree.Copy(), Path.GetFullPath(folder), [], programs: null, settings.Kinds, new SpecProblems());

    // The fingerprint checks what the settings change.
    private string? Difference(JobSpec job)
    {
        if (job.Datasets.Values.FirstOrDefault() is not { Source: { } source } dataset)
        {
            return "other files";
        }

        var predicts = job.Training.Predicts.ToString();
        return request switch
        {
            { Label.Length: > 0 } when !AreSame(request.Label, source.Label) && !settings.IsSet("datasets.*.labels") => "another label",
            { Predict: not null } when !AreSame(request.Predict, predicts) => job.Training.PredictKey,
            { Window: { } samples } when samples != source.Window?.Samples => "another window",
            { Ahead: { } ahead } when ahead != source.Ahead => "another forecast horizon",
            _ when request.IsCanoe != job.Graph.Roles.Any(static role => role.Program == Topology.Programs.Site) => "another topology",
            _ when NamesKind && request.Model.Kind != job.Model?.Kind => "another kind of model",
            { ModelFile.Spec.Path: { } path } when Path.GetFileName(path) != Path.GetFileName(job.Model?.Path) => "another model",
            _ when !AreEqual(request.Mean, dataset.Standardize.Mean) || !AreEqual(request.Deviation, dataset.Standardize.Deviation) =>
                "another scale",
            _ when !request.Ignore.All(text =>
                    LeavesOut(source, text.Trim())
                    || Array.TrueForAll(text.Split(',', StringSplitOptions.TrimEntries), name => LeavesOut(source, name))
                ) => "other columns",
            _ => null,
        };
    }

    private TopologyException Refusal(string reason) => remedies.OtherJob(Path.GetFullPath(folder), reason);
}
