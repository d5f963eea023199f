using FlameEdge.Diagnostics;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning.Rules;

/// <summary>
/// Chooses the validation set. It holds out whole files if each has one class, because a model would score well by recognizing the files.
/// It also does so if the files end with new values of a measured label, which a model would never learn.
/// </summary>
internal sealed class ValidationRule : IPlanRule
{
    private const int FilesPerHeld = 5;

    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken)
    {
        var (job, settings) = (draft.Outline, draft.Settings);
        var labels = data.LabelsOf(job);
        var isForecast = DatasetEntry.Of(settings.TreeOf(job))?["ahead"] is not null;
        var learnsPresent = !isForecast && !settings.OnlyScores(job.Paths);
        var keepsTrainers = draft.Request.IsCanoe || settings.KeepsTrainers || data.HasFaults || data.HasBands;
        var mayHoldOut = !keepsTrainers && !settings.ChoosesScoredRows && (learnsPresent || !job.PredictsNumbers);
        int[] held = mayHoldOut ? [.. OfEachClass(labels.ClassesOfFiles), .. OfLives(labels.Ranges)] : [];
        var areLives = held.Length > 0 && labels.ClassesOfFiles.Count == 0;
        draft.Outline = job with { HeldOutFiles = held.Select(at => data.Tables[at].FullPath).ToHashSet(StringComparer.Ordinal) };
        draft.Split = new()
        {
            IsForecast = isForecast,
            MayHoldOutFiles = mayHoldOut,
            HoldsOutLives = areLives,
            ScoresKnownMachines = learnsPresent && !areLives && !settings.IsSet("evaluation"),
        };
    }

    public IEnumerable<Decision> Explain(PlanDraft draft, DataProfile data)
    {
        if (draft.Outline is { HeldOutFiles: { Count: > 0 } held } job)
        {
            var folder = DeviceFiles.Of(job.Paths).Folder;
            var names = ShortList.Of(held.Order(StringComparer.Ordinal).Select(path => Path.GetRelativePath(folder, path)), most: 6);
            var reason = draft.Split.HoldsOutLives
                ? $"The files end with values of '{job.Label}' that the model must learn"
                : "Each file has one class";
            var count = held.Count == 1 ? "1 whole file is" : $"{held.Count} whole files are";
            yield return new($"{reason}, so {count} held out for the score: {names}");
        }
    }

    private static IEnumerable<int> OfLives(LabelRanges ranges) => ranges.SpareFiles().TakeLast(Math.Max(1, ranges.Files / FilesPerHeld));

    // The last files of each class, if each class keeps a file to learn from.
    private static IEnumerable<int> OfEachClass(IReadOnlyList<string> classes)
    {
        var groups = Enumerable
            .Range(0, classes.Count)
            .GroupBy(at => classes[at], StringComparer.Ordinal)
            .Select(static files => files.ToList())
            .ToList();
        return groups.Exists(static files => files.Count == 1)
            ? []
            : groups.SelectMany(static files => files.TakeLast(Math.Max(1, files.Count / FilesPerHeld)));
    }
}
