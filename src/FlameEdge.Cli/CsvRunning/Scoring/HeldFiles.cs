using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning.Scoring;

/// <summary>
/// Holds back whole files if each has one class, because a model would score well by recognizing the files. It also does so if the files
/// end with new values of a measured label, which a model would never learn.
/// </summary>
/// <param name="isAllowed">False if the scored rows are already decided.</param>
internal sealed class HeldFiles(LabelSurvey labels, bool isAllowed)
{
    /// <summary>The name of the job's entry with these files.</summary>
    public const string Dataset = "held-back-files";

    private const int FilesPerHeld = 5;

    private readonly SortedSet<int> _held = isAllowed ? [.. Choose(labels.ClassesOfFiles), .. Choose(labels.Ranges)] : [];

    /// <summary>True if any file is held back.</summary>
    public bool HasFiles => _held.Count > 0;

    /// <summary>True if files are held back so that the model learns the whole range of its label.</summary>
    public bool KeepsRange => HasFiles && labels.ClassesOfFiles.Count == 0;

    /// <summary>The doubts about a score on these files.</summary>
    public IReadOnlyList<FileDoubt> Doubts =>
        (_held.Count == 0 && labels.ClassesOfFiles.Count > 0 ? FileDoubts.Recognized(Remedy) : FileDoubts.Few(_held.Count)) is { } doubt
            ? [new(doubt)]
            : [];

    private string Remedy => isAllowed ? "give at least two files of each class" : "test it on other files";

    /// <summary>The lines that explain the decision.</summary>
    public IReadOnlyList<string> LinesOf(JobOutline job)
    {
        var files = DeviceFiles.Of(job.Paths);
        var names = ShortList.Of(_held.Select(at => files.Devices[at] + files.Extension), most: 6);
        var reason = KeepsRange ? $"The files end with values of '{job.Label}' that the model must learn" : "Each file has one class";
        var count = _held.Count == 1 ? "1 whole file is" : $"{_held.Count} whole files are";
        return _held.Count == 0 ? [] : [$"{reason}, so {count} held out for the score: {names}"];
    }

    /// <summary>The job's tree, with the held-back files as its evaluation. They are read with the settings of the other files.</summary>
    public SpecMapping TreeOf(JobOutline job, GivenSettings settings)
    {
        // The entries share no nodes, because the job reader replaces parameters in place.
        var tree = settings.TreeOf(job);
        if (
            _held.Count == 0
            || GivenSettings.EntryOf(tree) is not { } first
            || GivenSettings.EntryOf(settings.TreeOf(job)) is not { } second
        )
        {
            return tree;
        }

        var scored = Part(second, isHeld: true);
        scored.Set(Text("name"), Text(Dataset));
        scored.Set(Text("merge"), Text("true"));
        if (scored["standardize"] is SpecScalar { Text: "pooled" })
        {
            scored.Set(Text("standardize"), new SpecMapping(tree.Position, [new SpecEntry(Text("like"), Text(JobOutline.Dataset))]));
        }

        tree.Set(Text("datasets"), new SpecSequence(tree.Position, [Part(first, isHeld: false), scored]));
        tree.Set(Text("evaluation"), Text(Dataset));
        return tree;

        SpecScalar Text(string text) => new(tree.Position, text);
    }

    private static IEnumerable<int> Choose(LabelRanges ranges) => ranges.SpareFiles().TakeLast(Math.Max(1, ranges.Files / FilesPerHeld));

    // The last files of each class, if each class keeps a file to learn from.
    private static SortedSet<int> Choose(IReadOnlyList<string> classes)
    {
        var groups = Enumerable
            .Range(0, classes.Count)
            .GroupBy(at => classes[at], StringComparer.Ordinal)
            .Select(static files => files.ToList())
            .ToList();
        return groups.Exists(static files => files.Count == 1)
            ? []
            : [.. groups.SelectMany(static files => files.TakeLast(Math.Max(1, files.Count / FilesPerHeld)))];
    }

    private SpecMapping Part(SpecMapping entry, bool isHeld) =>
        DatasetEntry.Part(new(entry.Position, entry.Entries.Where(static one => one.Key.Text != "holdOut")), at =>
            _held.Contains(at) == isHeld
        );
}
