using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Live.Classifying;

/// <summary>Decides whether a new model may replace the current one.</summary>
/// <param name="faults">The classes that raise an alarm.</param>
internal sealed class TrialJudge(IWindowClassifier current, IWindowClassifier tried, IReadOnlyCollection<string> faults)
{
    // A fault with a smaller share of an alarm's windows was not its cause.
    private const double ShareOfAlarm = 1.0 / 3;

    /// <summary>The classes that people have given up. The new model need not know them.</summary>
    public IReadOnlyList<string> GivenUp { get; init; } = [];

    /// <summary>The number of windows that <see cref="Fault"/> has compared.</summary>
    public int Compared { get; private set; }

    /// <summary>Returns why the new model may not replace the current one; null if it may.</summary>
    /// <param name="heldAside">Windows that people have labelled, and that no model has learned from.</param>
    /// <param name="learned">The other windows that people have labelled.</param>
    /// <param name="windows">The devices' recent windows.</param>
    public string? Fault(IReadOnlyList<LabelledRow> heldAside, IReadOnlyList<LabelledRow> learned, IReadOnlyList<TrialWindow> windows)
    {
        if (current.Classes.Except(tried.Classes).Except(GivenUp).FirstOrDefault() is { } gone)
        {
            return $"it does not know the class '{gone}'";
        }

        // Such a model can be compared only on the messages that it has seen.
        if (tried is IMediaClassifier { TakesRows: false })
        {
            return FaultOnRecent([.. windows.Where(static window => window.Classes is not null)], []);
        }

        var judged = AnswersTo(heldAside);
        List<Answer> labelled = [.. judged, .. AnswersTo(learned)];
        Compared = labelled.Count(static answer => answer.Old is not null);
        return FaultOnHeldAside(judged)
            ?? FaultOnLabelled(labelled)
            ?? FaultOnRecent(windows, [.. judged.Select(static answer => answer.Class)]);
    }

    private static string? FaultOnHeldAside(List<Answer> answers)
    {
        var former = answers.Count(static answer => answer.Old != answer.Class);
        var mistakes = answers.Count(static answer => answer.New != answer.Class);
        if (mistakes > former)
        {
            return $"it is wrong on {mistakes} of {answers.Count} windows that people have labelled, and the current model on {former}";
        }

        foreach (var one in answers.GroupBy(static answer => answer.Class, StringComparer.Ordinal))
        {
            if (one.Any(static answer => answer.Old == answer.Class) && !one.Any(static answer => answer.New == answer.Class))
            {
                return $"it no longer recognises '{one.Key}'";
            }
        }

        return null;
    }

    // A model may have learned these rows. So they can show that it is worse, but not that it is better.
    private static string? FaultOnLabelled(List<Answer> answers)
    {
        foreach (var one in answers.GroupBy(static answer => answer.Class, StringComparer.Ordinal))
        {
            var former = one.Count(static answer => answer.Old == answer.Class);
            var found = one.Count(static answer => answer.New == answer.Class);
            if (IsTooFew(found, former))
            {
                return $"it recognises {found} of {one.Count()} windows that people have labelled '{one.Key}', "
                    + $"and the current model {former}";
            }
        }

        return null;
    }

    // A model that never learned a class may get half of its windows right by chance.
    private static bool IsTooFew(int count, int of) => count * 3 < of * 2;

    // A confidence that is not finite counts as no answer.
    private static string? Named(IWindowClassifier model, float[] window) =>
        model.Classify(window) is { } answer && double.IsFinite(answer.Confidence) ? answer.Class : null;

    // For a class without held-out rows, the current model is the best reference. But only an alarm is evidence of a fault.
    private string? FaultOnRecent(IReadOnlyList<TrialWindow> windows, HashSet<string> judged)
    {
        var shown = (
            from window in windows
            let old = window.Classes?.Old ?? Named(current, window.Input)
            where old is not null
            select (Window: window, Old: old, New: window.Classes is { } seen ? seen.New : Named(tried, window.Input))
        ).ToList();

        // A model gives no class if that depends on a missing value. It may do so for some windows, but not for many.
        var silent = shown.FindAll(static answer => answer.New is null);
        if (
            silent.Exists(static answer => answer.Window.Classes is not null || !Array.Exists(answer.Window.Input, float.IsNaN))
            || IsTooFew(shown.Count - silent.Count, shown.Count)
        )
        {
            Compared += shown.Count;
            return $"it has no answer for {silent.Count} of the last {shown.Count} windows";
        }

        var usual = shown.Where(answer => answer.Window.IsUsual && !faults.Contains(answer.Old));
        var alarmed =
            from answer in shown
            where answer.Window.Alarm is not null
            group answer by answer.Window.Alarm into alarm
            from named in alarm.GroupBy(static answer => answer.Old, StringComparer.Ordinal)
            where faults.Contains(named.Key) && named.Count() >= ShareOfAlarm * alarm.Count()
            from answer in named
            select answer;
        foreach (var one in usual.Concat(alarmed).GroupBy(static answer => answer.Old, StringComparer.Ordinal))
        {
            var same = one.Count(static answer => answer.New == answer.Old);
            Compared += one.Count();
            if (!judged.Contains(one.Key) && !GivenUp.Contains(one.Key) && IsTooFew(same, one.Count()))
            {
                var advice = faults.Contains(one.Key) ? ", which had an alarm. If that was a false alarm, answer 'usual' for its time" : "";
                return $"it gives another class to {one.Count() - same} of the last {one.Count()} windows of '{one.Key}'{advice}";
            }
        }

        return null;
    }

    private List<Answer> AnswersTo(IReadOnlyList<LabelledRow> rows) =>
        [
            .. rows.Where(row => !GivenUp.Contains(row.Class))
                .Select(row => new Answer(row.Class, Named(current, row.Values), Named(tried, row.Values))),
        ];

    // A row's label, and the classes that the current and the new model give it.
    private sealed record Answer(string Class, string? Old, string? New);
}
