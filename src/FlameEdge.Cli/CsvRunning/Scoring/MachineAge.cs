using FlameEdge.Planning;
using FlameEdge.Cli.Output;
using FlameEdge.Models.Description;
using FlameEdge.Running;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;
using FlameEdge.Writing;

namespace FlameEdge.Cli.CsvRunning.Scoring;

/// <summary>
/// Keeps the counter of cycles or hours if each file is one life. A job leaves out counters as row numbers, unless it lists them under
/// <c>features</c>. So the reader stays as it is, and saved jobs keep their results.
/// </summary>
internal sealed class MachineAge
{
    /// <summary>The text that only a job with an age has.</summary>
    public const string Mark = "features:";

    private readonly string[] _ages;
    private readonly string[] _features;

    private MachineAge(string[] ages, string[] features)
    {
        _ages = ages;
        _features = features;
    }

    /// <summary>The line that explains the decision.</summary>
    public string Line =>
        $"Each file seems to be one life, so the model also learns from its age: {string.Join(", ", _ages.Select(Quoted))}. "
        + $"If that only counts rows, add {string.Join(' ', _ages.Select(static name => $"--ignore {ShellWord.Of(name)}"))}";

    /// <summary>The age in the files of a job; null if they have none, or if the features are already decided.</summary>
    /// <param name="read">The job with the user's settings; null if it is not valid.</param>
    /// <param name="known">What the given model file has learned from; null without one. Such a model gets no further input.</param>
    public static MachineAge? Of(LabelSurvey labels, JobOutline job, JobSpec? read, DataDescription? known)
    {
        if (read?.Datasets.Values.FirstOrDefault()?.Source is not { Features: [], Window: null } source)
        {
            return null;
        }

        string[] used =
        [
            job.Label,
            .. source.Ignore,
            .. source.Time,
            .. source.Rows.Where.Keys,
            .. source.Labels.Select(static label => label.Column),
        ];
        var others = used.Select(ComposedText.Of).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var columns = labels.Inputs.Where(one => !others.Contains(ComposedText.Of(one.Name))).ToList();
        var taken = (known?.Features ?? []).Select(static one => ComposedText.Of(one.Column)).ToHashSet(StringComparer.OrdinalIgnoreCase);
        columns.RemoveAll(one => job.IsDeep && one.IsAge && !taken.Contains(ComposedText.Of(one.Name)));
        string[] ages = [.. columns.Where(static one => one.IsAge).Select(static one => one.Name)];

        // A job without other columns learns from its counters anyway. Under 'features', a name such as p0..p9 would be a range.
        return ages.Length == 0 || ages.Length == columns.Count || columns.Exists(IsLikeRange)
            ? null
            : new(ages, [.. columns.Select(static one => one.Name)]);
    }

    /// <summary>Lists the features in each dataset of a job's tree, and returns the tree.</summary>
    public SpecMapping AddTo(SpecMapping tree)
    {
        if (tree["datasets"] is SpecSequence datasets)
        {
            tree.Set(Text("datasets"), new SpecSequence(tree.Position, [.. datasets.Items.OfType<SpecMapping>().Select(WithFeatures)]));
        }

        return tree;

        SpecScalar Text(string text) => new(tree.Position, SpecJson.Escaped(text));

        // The keys 'ignore' and 'features' exclude each other.
        SpecMapping WithFeatures(SpecMapping entry)
        {
            var listed = new SpecMapping(entry.Position, entry.Entries.Where(static one => one.Key.Text != "ignore"));
            listed.Set(Text("features"), new SpecSequence(tree.Position, [.. _features.Select(Text)]));
            return listed;
        }
    }

    private static bool IsLikeRange(ColumnValues column) =>
        column.Name.Contains("..", StringComparison.Ordinal) && char.IsAsciiDigit(column.Name[^1]);

    private static string Quoted(string name) => $"'{name}'";
}
