using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Classifying;

/// <summary>Decides whether a new model may replace the current one.</summary>
internal sealed class TrialJudge(IWindowClassifier current, IWindowClassifier tried)
{
    /// <summary>Returns why the new model may not replace the current one; null if it may.</summary>
    /// <param name="judged">Windows that people have labelled, and that no model has learned from.</param>
    /// <param name="windows">The devices' recent windows.</param>
    public string? Fault(IReadOnlyList<LabelledRow> judged, IReadOnlyList<float[]> windows)
    {
        if (current.Classes.Except(tried.Classes).FirstOrDefault() is { } gone)
        {
            return $"it does not know the class '{gone}'";
        }

        var answers = judged.Select(row => (row.Class, Old: Named(current, row.Values), New: Named(tried, row.Values))).ToList();
        var former = answers.Count(answer => answer.Old != answer.Class);
        var mistakes = answers.Count(answer => answer.New != answer.Class);
        if (mistakes > former)
        {
            return $"it is wrong on {mistakes} of {answers.Count} windows that people have labelled, and the current model on {former}";
        }

        foreach (var one in answers.GroupBy(static answer => answer.Class, StringComparer.Ordinal))
        {
            if (one.Any(static answer => answer.Old == answer.Class) && !one.Any(static answer => answer.New == answer.Class))
            {
                return $"it no longer recognizes '{one.Key}'";
            }
        }

        var known = answers.Select(static answer => answer.Class).ToHashSet(StringComparer.Ordinal);
        var shown = windows
            .Select(window => (Old: Named(current, window), New: Named(tried, window)))
            .Where(static answer => answer.Old is not null)
            .ToList();
        if (shown.Count(static answer => answer.New is null) is > 0 and var silent)
        {
            return $"it has no answer for {silent} of the last {shown.Count} windows";
        }

        // These classes have no labelled windows, so the current model is the best reference. A model that never learned a class may get
        // half of its windows right by chance.
        foreach (
            var one in shown.Where(answer => !known.Contains(answer.Old!)).GroupBy(static answer => answer.Old!, StringComparer.Ordinal)
        ) // Windows without an answer of the current model were left out above.
        {
            if (one.Count(static answer => answer.New == answer.Old) is var same && same * 3 < one.Count() * 2)
            {
                return $"it gives another class to {one.Count() - same} of the last {one.Count()} windows of '{one.Key}'";
            }
        }

        return null;
    }

    // A confidence that is not finite counts as no answer.
    private static string? Named(IWindowClassifier model, float[] window) =>
        model.Classify(window) is { } answer && double.IsFinite(answer.Confidence) ? answer.Class : null;
}
