using FlameEdge.JobFile;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>
/// Changes the entries under <c>datasets</c> of a planned job. They have the user's settings already, so all parts get these.
/// </summary>
internal static class DatasetEntry
{
    /// <summary>The name of the entry with the files that are held out.</summary>
    public const string HeldOut = "held-back-files";

    /// <summary>The job's first entry; null if a setting has removed it.</summary>
    public static SpecMapping? Of(SpecMapping tree) => AllOf(tree).FirstOrDefault();

    /// <summary>All entries of a job.</summary>
    public static IEnumerable<SpecMapping> AllOf(SpecMapping tree) =>
        ((tree["datasets"] as SpecSequence)?.Items ?? []).OfType<SpecMapping>();

    /// <summary>A copy of an entry with only some of its devices, which are chosen by their place.</summary>
    public static SpecMapping Part(SpecMapping entry, Func<int, bool> isKept) =>
        new(
            entry.Position,
            entry.Entries.Select(one => one with { Value = (one.Key.Text == "devices" ? Devices(one.Value, isKept) : one.Value).Copy() })
        );

    /// <summary>Makes one dataset of an entry's devices.</summary>
    /// <param name="scaledLike">The entry whose pooled scale it takes; null to keep its own.</param>
    public static SpecMapping Merged(SpecMapping entry, string name, string? scaledLike)
    {
        entry.Set(Text(entry, "name"), Text(entry, name));
        entry.Set(Text(entry, "merge"), Text(entry, "true"));
        if (scaledLike is not null && entry["standardize"] is SpecScalar { Text: "pooled" })
        {
            entry.Set(
                Text(entry, "standardize"),
                new SpecMapping(entry.Position, [new SpecEntry(Text(entry, "like"), Text(entry, scaledLike))])
            );
        }

        return entry;
    }

    /// <summary>Replaces all entries of a job.</summary>
    public static void Replace(SpecMapping tree, IEnumerable<SpecMapping> entries) =>
        tree.Set(Text(tree, "datasets"), new SpecSequence(tree.Position, [.. entries]));

    /// <summary>Makes some devices the job's evaluation, in place of the last rows of each.</summary>
    public static void HoldOut(SpecMapping tree, Func<int, bool> isHeld)
    {
        if (Of(tree) is { } entry)
        {
            var whole = Without(entry, "holdOut");
            Replace(tree, [Part(whole, at => !isHeld(at)), Merged(Part(whole, isHeld), HeldOut, JobOutline.Dataset)]);
            tree.Set(Text(tree, "evaluation"), Text(tree, HeldOut));
        }
    }

    /// <summary>Lists the features in each entry. The keys <c>ignore</c> and <c>features</c> exclude each other.</summary>
    public static void ListFeatures(SpecMapping tree, IReadOnlyList<string> features)
    {
        SpecMapping[] entries = [.. AllOf(tree).Select(static entry => Without(entry, "ignore"))];
        foreach (var entry in entries)
        {
            entry.Set(Text(tree, "features"), new SpecSequence(tree.Position, [.. features.Select(name => Text(tree, name))]));
        }

        Replace(tree, entries);
    }

    private static SpecMapping Without(SpecMapping entry, string key) =>
        new(entry.Position, entry.Entries.Where(one => one.Key.Text != key));

    private static SpecScalar Text(SpecNode at, string text) => new(at.Position, SpecJson.Escaped(text));

    private static SpecNode Devices(SpecNode all, Func<int, bool> isKept) =>
        all switch
        {
            SpecMapping named => new SpecMapping(all.Position, named.Entries.Where((_, at) => isKept(at))),
            SpecSequence listed => new SpecSequence(all.Position, [.. listed.Items.Where((_, at) => isKept(at))]),
            _ => all,
        };
}
