namespace FlameEdge.Live.Answers;

/// <summary>How sure a model must be, so that its class counts.</summary>
internal static class Certainty
{
    /// <summary>Without judged rows: one class outweighs all others together.</summary>
    public const double Unjudged = 0.5;

    // Fewer rows say more about chance than about a model: one wrong answer of a person could silence it.
    private const int FewestRows = 10;

    /// <summary>The confidence that best separates right from wrong answers: above it as many as possible are right, and below it wrong.</summary>
    /// <param name="answers">Whether each was right, and how sure the model was.</param>
    /// <returns>Of several that are as good, the one nearest to 0.5.</returns>
    public static double Of(IReadOnlyList<(bool IsRight, double Confidence)> answers)
    {
        if (answers.Count < FewestRows)
        {
            return Unjudged;
        }

        // Walking up, each right answer that falls below the limit is lost, and each wrong one is won.
        var best = 0;
        var limit = 0.0;
        var balance = 0;
        var last = 0.0;
        foreach (var group in answers.GroupBy(static answer => answer.Confidence).OrderBy(static group => group.Key))
        {
            Compare(last, group.Key);
            balance += group.Sum(static answer => answer.IsRight ? -1 : 1);
            last = group.Key;
        }

        Compare(last, 1);
        return limit;

        void Compare(double from, double to)
        {
            // Between two answers any limit separates them alike; the middle is the safest, and 0.5 the simplest.
            var here = from <= Unjudged && Unjudged < to ? Unjudged : (from + to) / 2;
            if (balance > best || (balance == best && Math.Abs(here - Unjudged) < Math.Abs(limit - Unjudged)))
            {
                best = balance;
                limit = here;
            }
        }
    }
}
