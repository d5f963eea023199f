using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Limits the labelled rows of a dataset. Each form has its own limits, so a changed setting costs no rows of another.</summary>
/// <param name="forms">The forms of all answers, by their keys.</param>
/// <param name="warn">Gets a line for the rows that a limit on bytes removes.</param>
internal sealed class AnswerBounds(string dataset, IReadOnlyDictionary<string, RowForm> forms, Action<string> warn)
{
    private const int MaxBytesOfForm = 4 << 20;

    // All answers are one document. As Base64, this many bytes still fit into the database's 16 MB.
    private const int MaxBytes = 10 << 20;

    /// <summary>Returns what is kept of the answers, those of a class in their order.</summary>
    /// <param name="present">The keys of the forms that the present settings make.</param>
    public List<StoredAnswer> Apply(IReadOnlyList<StoredAnswer> answers, IReadOnlyList<string> present)
    {
        var classes = answers
            .DistinctBy(static answer => (answer.Form, ComposedText.Of(answer.Class)))
            .CountBy(static answer => answer.Form, StringComparer.Ordinal)
            .ToDictionary(StringComparer.Ordinal);
        List<StoredAnswer> all =
        [
            .. from answer in answers
            group answer by ComposedText.Of(answer.Class) into ofClass
            from kept in ofClass
                .GroupBy(static answer => answer.Form, StringComparer.Ordinal)
                .SelectMany(ofForm => Limit([.. ofForm], forms[ofForm.Key], classes[ofForm.Key]))
                .OrderBy(static answer => answer.Number)
            select kept,
        ];
        var setAside = all.Where(answer => !present.Contains(answer.Form)).ToLookup(static answer => answer.Form, StringComparer.Ordinal);
        foreach (var ofForm in setAside.OrderBy(CountRows).TakeWhile(_ => all.Sum(static answer => answer.Rows.LongLength) > MaxBytes))
        {
            all.RemoveAll(answer => answer.Form == ofForm.Key);
            warn(
                $"dataset '{dataset}' deletes {CountRows(ofForm)} labelled rows of earlier settings, with {forms[ofForm.Key].Length} "
                    + $"values each: the answers of all its settings may take {MaxBytes >> 20} MB"
            );
        }

        return all;
    }

    private List<StoredAnswer> Limit(List<StoredAnswer> ofClass, RowForm form, int classes)
    {
        var most = Math.Clamp(MaxBytesOfForm / Math.Max(1, classes * form.Length * sizeof(float)), 1, AnswerRows.MaxPerClass);
        var kept = Fit(ofClass, most);
        if (most < AnswerRows.MaxPerClass && CountRows(ofClass) > most)
        {
            warn(
                $"dataset '{dataset}' keeps {CountRows(kept)} of the {CountRows(ofClass)} labelled rows of "
                    + $"{ReceivedText.Quote(ofClass[0].Class)}: its classes share {MaxBytesOfForm >> 20} MB, and a row has "
                    + $"{form.Length} values; shorter rows leave room for more"
            );
        }

        return kept;
    }

    // The answers with the most rows are thinned first, so that each keeps some. Only then are the oldest answers removed.
    private static List<StoredAnswer> Fit(List<StoredAnswer> answers, int most)
    {
        var share = most;
        while (share > 1 && answers.Sum(answer => Math.Min(answer.Times.Length, share)) > most)
        {
            share--;
        }

        return [.. answers.TakeLast(most).Select(answer => answer.Thinned(share))];
    }

    private static int CountRows(IEnumerable<StoredAnswer> answers) => answers.Sum(static answer => answer.Times.Length);
}
