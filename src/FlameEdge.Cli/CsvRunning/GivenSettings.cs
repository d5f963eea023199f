using System.Globalization;
using FlameEdge.Agent.Reading;
using FlameEdge.Diagnostics;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>The values of <c>--set</c>. They become part of the job that is saved, and some decide how it is made.</summary>
/// <param name="encoding">The value of <c>--encoding</c>.</param>
internal sealed class GivenSettings(JobSource source, IReadOnlyList<string> sets, string? encoding = null)
{
    /// <summary>True if a setting decides which rows are learned and which are scored.</summary>
    public bool ChoosesScoredRows =>
        sets.Any(static set =>
            set.Split('=')[0].Trim().Split('.')
                is ["evaluation" or "datasets"]
                    or ["datasets", _, "holdOut" or "devices" or "partition" or "name"]
        );

    /// <summary>True if a setting decides how a network is trained.</summary>
    public bool ChoosesTraining =>
        Keys.Any(static key => key.Split('.') is ["training" or "optimizer" or "topology", ..] or ["rounds"] or ["rounds", "count"]);

    /// <summary>True if a setting decides which rounds trees run, or which workers run them.</summary>
    public bool ChoosesRounds =>
        Keys.Any(static key =>
            key.Split('.') is ["topology", ..] or ["rounds" or "model"] or ["rounds", "count" or EarlyStopKey.Name] or ["model", "trees"]
        );

    /// <summary>The key of each setting.</summary>
    public IEnumerable<string> Keys => sets.Select(static set => set.Split('=')[0].Trim());

    /// <summary>The job with the settings; null if it is not valid.</summary>
    public JobSpec? TryRead(JobOutline job, KindCatalog kinds)
    {
        var problems = new SpecProblems();
        var tree = Applied(job, problems);
        return problems.IsEmpty ? JobReader.Read(tree, Directory.GetCurrentDirectory(), [], programs: null, kinds, problems) : null;
    }

    /// <summary>The job's tree, with the values of <c>--set</c> applied.</summary>
    /// <exception cref="TopologyException">A <c>--set</c> names a key that the job does not have.</exception>
    public SpecMapping TreeOf(JobOutline job)
    {
        var problems = new SpecProblems();
        var tree = Applied(job, problems);

        // A job that only scores its file must not give it a scale that the user has not named.
        return job.Model is { Kind: "onnx", IsOnlyScored: false } && HasNoRounds(tree)
            ? TreeOf(job with { Model = job.Model with { IsOnlyScored = true } })
            : Unless(problems, tree);
    }

    /// <summary>The settings that must be known before the files are read: their form, what is predicted, and the model's kind.</summary>
    /// <inheritdoc cref="TreeOf" path="/exception"/>
    public (CsvSpec Csv, string? Predict, ModelSpec Model) Basics(IReadOnlyList<string> paths, string usualKind = ModelSpec.TreesKind)
    {
        var tree = TreeOf(new JobOutline(paths, string.Empty, new() { Kind = usualKind }));
        var problems = new SpecProblems();
        var csv = EntryOf(tree) is { } entry
            ? new CsvFormReader(new Fields(entry, "dataset", JobKeys.Dataset, problems)).Read()
            : new CsvSpec();
        var kind = ((tree["model"] as SpecMapping)?["kind"] as SpecScalar)?.Text ?? usualKind;
        return Unless(problems, (csv, (tree["predict"] as SpecScalar)?.Text, new ModelSpec { Kind = kind }));
    }

    /// <summary>The job's entry under <c>datasets</c>; null if a setting has removed it.</summary>
    public static SpecMapping? EntryOf(SpecMapping tree) =>
        tree["datasets"] is SpecSequence { Items: [SpecMapping entry, ..] } ? entry : null;

    /// <summary>True if the settings ask for <c>rounds.count: 0</c>.</summary>
    public bool OnlyScores(IReadOnlyList<string> paths) =>
        HasNoRounds(TreeOf(new(paths, string.Empty, new() { Kind = ModelSpec.TreesKind })));

    // The defaults of training and rounds depend on the last layer, which a setting may choose.
    private SpecMapping Applied(JobOutline job, SpecProblems problems)
    {
        var tree = job.Tree();
        SpecOverrides.Apply(tree, source.Overrides(sets, problems), JobKeys.Job, problems);
        CsvFormReader.NameEncoding(tree, encoding, problems);
        return
            problems.IsEmpty
            && (tree["model"] as SpecMapping)?["lastLayer"] is SpecScalar { Text: LastLayers.Solved or LastLayers.Scaled } chosen
            && chosen.Text != job.Model.LastLayer
            ? Applied(PretrainedNetwork.WithLastLayer(job, chosen.Text), problems)
            : tree;
    }

    private static bool HasNoRounds(SpecMapping tree) =>
        (tree["rounds"] as SpecMapping)?["count"] is SpecScalar count
        && int.TryParse(count.Text, CultureInfo.InvariantCulture, out var rounds)
        && rounds == 0;

    private static T Unless<T>(SpecProblems problems, T value) =>
        problems.IsEmpty ? value : throw new TopologyException(string.Join('\n', problems.All));
}
