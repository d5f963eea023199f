using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;

namespace FlameEdge.Predicting;

/// <summary>Counts the pictures or recordings that an autoencoder marks as unusual, by their subfolders.</summary>
internal sealed class MarkedFiles
{
    private static readonly string[] s_good = ["good", "ok", "okay", "normal", "healthy", "pass"];

    // The unusual rows of each file, less its usual ones. Most windows decide for a recording, as in a monitor.
    private readonly Dictionary<ClassFile, int> _leads = [];

    /// <summary>True for a usual name of the folder of good parts, such as <c>good</c>, <c>0_OK</c> or <c>ok_front</c>.</summary>
    public static bool NamesGoodParts(string name) =>
        s_good.Contains(
            string.Concat(name.SkipWhile(static letter => !char.IsLetter(letter)).TakeWhile(char.IsLetter)),
            StringComparer.OrdinalIgnoreCase
        );

    /// <summary>Counts a picture, or a window of a recording.</summary>
    public void Add(ClassFile file, bool isUnusual) => _leads[file] = _leads.GetValueOrDefault(file) + (isUnusual ? 1 : -1);

    /// <summary>The counts of each subfolder, and those of all defects and good parts if the names show which are good.</summary>
    /// <param name="learned">The subfolders that the model has learned from, as far as they are known.</param>
    public IEnumerable<string> Lines(IEnumerable<string> learned)
    {
        var hasTests = _leads.Keys.Any(static file => file.IsForScoring);
        var isScored = _leads.Keys.ToLookup(file => file.IsForScoring == hasTests);
        var folders = isScored[true]
            .GroupBy(static file => file.Class ?? string.Empty, StringComparer.Ordinal)
            .Where(static folder => folder.Key.Length > 0)
            .OrderBy(static folder => folder.Key, StringComparer.Ordinal)
            .ToList();
        if (folders.Count == 0)
        {
            yield break;
        }

        var listed = ShortList.Of(folders.Select(folder => $"{folder.Key} {Share(folder)}"), most: 20);
        yield return $"Unusual {(hasTests ? "test " : "")}files by subfolder: {listed}";

        List<string> usual = [.. learned, .. isScored[false].Select(static file => file.Class).OfType<string>()];
        var isNamed = usual.Exists(NamesGoodParts);
        var isGood = folders.ToLookup(folder => NamesGoodParts(folder.Key) || (!isNamed && usual.Contains(folder.Key)));
        var (good, defects) = (Share(isGood[true].SelectMany(static all => all)), Share(isGood[false].SelectMany(static all => all)));
        yield return (isGood.Contains(true), isGood.Contains(false)) switch
        {
            (true, true) => $"The model finds {defects} defects, and marks {good} good parts.",
            (true, false) => $"The model marks {good} good parts. No subfolder has defects.",
            _ when isNamed => $"The model finds {defects} defects. No subfolder has good parts.",
            _ => "To get the sums of defects and of good parts, name the subfolder of the good ones 'good' or 'ok'.",
        };
    }

    private string Share(IEnumerable<ClassFile> files)
    {
        var all = files.ToList();
        return $"{all.Count(file => _leads[file] > 0)} of {all.Count}";
    }
}
