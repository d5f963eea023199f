namespace FlameEdge.Live.Answers;

/// <summary>Finds the confidence that a model needs for its class to count.</summary>
internal static class Certainty
{
    /// <summary>The limit without judged rows: one class must outweigh all others together.</summary>
    public const double Unjudged = 0.5;

    // With fewer rows, chance dominates: one wrong answer from a person could silence the model.
    private const int FewestRows = 10;

    /// <summary>The confidence that best separates right from wrong answers, with right ones above it and wrong ones below.</summary>
    /// <param name="answers">For each of the model's answers: whether it was right, and its confidence.</param>
    /// <returns>Among equally good limits, the one nearest to 0.5.</returns>
    public static double Of(IReadOnlyList<(bool IsRight, double Confidence)> answers)
    {
        if (answers.Count < FewestRows)
        {
            return Unjudged;
        }

        // As the limit rises, each right answer below it costs a point, and each wrong one gains a point.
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
            // All limits between two neighbouring confidences separate equally well. The middle is the safest, and 0.5 the simplest.
            var here = from <= Unjudged && Unjudged < to ? Unjudged : (from + to) / 2;
            if (balance > best || (balance == best && Math.Abs(here - Unjudged) < Math.Abs(limit - Unjudged)))
            {
                best = balance;
                limit = here;
            }
        }
    }
}
