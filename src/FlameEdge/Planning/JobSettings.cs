using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Planning.Programs;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>
/// What the user has set: the values of <c>--set</c>, or the arguments and changes of a program. They override each rule.
/// </summary>
/// <param name="Overrides">The values, by the paths of their keys.</param>
/// <param name="Kinds">The program's own kinds.</param>
/// <param name="Encoding">The encoding of the tables; null for the default.</param>
internal sealed record JobSettings(IReadOnlyList<SpecOverride> Overrides, KindCatalog Kinds, string? Encoding)
{
    /// <summary>Gives a job the rows of a program's code, in place of files of their names.</summary>
    public Func<JobSpec, JobSpec> Bind { get; init; } = static job => job;

    /// <summary>What a program has changed in the job that it got; null for the tool.</summary>
    public ProgramChanges? Changes { get; init; }

    /// <summary>The key of each setting.</summary>
    public IEnumerable<string> Keys => Overrides.Select(static one => one.Path.Trim()).Concat(Changes?.Keys ?? []);

    /// <inheritdoc cref="ProgramChanges.KeepsTrainers"/>
    public bool KeepsTrainers => Changes is { KeepsTrainers: true };

    /// <summary>True if a setting decides which rows are learned and which are scored.</summary>
    public bool ChoosesScoredRows =>
        IsSet("evaluation", "datasets.*.holdOut", "datasets.*.devices", "datasets.*.partition", "datasets.*.name");

    /// <summary>
    /// True if a setting names one of these keys, a section that holds it, or a key within it. A star stands for any name.
    /// </summary>
    public bool IsSet(params string[] keys) =>
        Keys.Any(set =>
            Array.Exists(keys, key => key.Split('.').Zip(set.Split('.')).All(static step => step.First == "*" || step.First == step.Second))
        );

    /// <summary>The job with the settings; null if it is not valid.</summary>
    public JobSpec? TryRead(JobOutline job)
    {
        var problems = new SpecProblems();
        var tree = Applied(job, problems);
        return problems.IsEmpty ? Read(tree, problems) : null;
    }

    /// <summary>The job of a tree, with a program's rows and changes.</summary>
    /// <exception cref="TopologyException">The job is invalid. The message has one line for each problem.</exception>
    public JobSpec Read(SpecMapping tree)
    {
        var problems = new SpecProblems();
        return Read((SpecMapping)tree.Copy(), problems) ?? throw Refusal(problems);
    }

    /// <summary>The job's tree, with the settings applied.</summary>
    /// <exception cref="TopologyException">A setting names a key that the job does not have.</exception>
    public SpecMapping TreeOf(JobOutline job)
    {
        var problems = new SpecProblems();
        var tree = Applied(job, problems);

        // A job that only scores its file must not give it a scale that the user has not named.
        return job.Model is { Kind: "onnx", IsOnlyScored: false } && HasNoRounds(tree)
                ? TreeOf(job with { Model = job.Model with { IsOnlyScored = true } })
            : problems.IsEmpty ? tree
            : throw Refusal(problems);
    }

    /// <summary>The settings that must be known before the files are read: their form, what is predicted, and the model's kind.</summary>
    /// <inheritdoc cref="TreeOf" path="/exception"/>
    public (CsvSpec Csv, string? Predict, ModelSpec Model) Basics(IReadOnlyList<string> paths, string usualKind = ModelSpec.TreesKind)
    {
        var tree = TreeOf(new JobOutline(paths, string.Empty, new() { Kind = usualKind }));
        var problems = new SpecProblems();
        var csv = DatasetEntry.Of(tree) is { } entry
            ? new CsvFormReader(new Fields(entry, "dataset", JobKeys.Dataset, problems)).Read()
            : new CsvSpec();
        var kind = ((tree["model"] as SpecMapping)?["kind"] as SpecScalar)?.Text ?? usualKind;
        return problems.IsEmpty ? (csv, (tree["predict"] as SpecScalar)?.Text, new ModelSpec { Kind = kind }) : throw Refusal(problems);
    }

    /// <summary>True if the settings ask for <c>rounds.count: 0</c>.</summary>
    public bool OnlyScores(IReadOnlyList<string> paths) =>
        IsSet("rounds.count") && HasNoRounds(TreeOf(new(paths, string.Empty, new() { Kind = ModelSpec.TreesKind })));

    /// <summary>Sets values and the encoding in a tree.</summary>
    public void Apply(SpecMapping tree, IEnumerable<SpecOverride> values, SpecProblems problems)
    {
        SpecOverrides.Apply(tree, values.Select(static one => one with { Value = one.Value.Copy() }), JobKeys.Job, problems);
        CsvFormReader.NameEncoding(tree, Encoding, problems);
    }

    /// <summary>The error with one line for each problem.</summary>
    public static TopologyException Refusal(SpecProblems problems) => new(string.Join('\n', problems.All));

    private JobSpec? Read(SpecMapping tree, SpecProblems problems) =>
        JobReader.Read(tree, Directory.GetCurrentDirectory(), [], programs: null, Kinds, problems) is { } job
            ? Changes?.ApplyTo(Bind(job)) ?? Bind(job)
            : null;

    private SpecMapping Applied(JobOutline job, SpecProblems problems)
    {
        var tree = job.Tree();
        Apply(tree, Overrides, problems);

        // The defaults of training and rounds depend on the last layer, which a setting may choose.
        if (
            problems.IsEmpty
            && (tree["model"] as SpecMapping)?["lastLayer"] is SpecScalar { Text: LastLayers.Solved or LastLayers.Scaled } chosen
            && chosen.Text != job.Model.LastLayer
        )
        {
            return Applied(job.WithLastLayer(chosen.Text), problems);
        }

        if (job.HeldOutFiles.Count > 0)
        {
            DatasetEntry.HoldOut(tree, at => job.HeldOutFiles.Contains(job.Paths[at]));
        }

        if (job.Features.Count > 0)
        {
            DatasetEntry.ListFeatures(tree, job.Features);
        }

        return tree;
    }

    private static bool HasNoRounds(SpecMapping tree) =>
        (tree["rounds"] as SpecMapping)?["count"] is SpecScalar count
        && int.TryParse(count.Text, CultureInfo.InvariantCulture, out var rounds)
        && rounds == 0;
}
