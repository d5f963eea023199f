namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>How one model names the test rows of one target. Shares are in per cent.</summary>
/// <param name="Case">The pair of sites and the seed.</param>
/// <param name="Target">The fault and its labels.</param>
/// <param name="Answers">The model's class for each test row.</param>
/// <param name="Bytes">Of the packets that the target has received, or of all models and updates of a federated run.</param>
internal sealed record Outcome(FaultCase Case, Target Target, int[] Answers, long Bytes)
{
    public double MeanRecall => Enumerable.Range(0, Case.Pair.Classes).Average(Recall);

    public double FaultRecall => Recall(Target.Fault);

    /// <summary>For each old class, the share of its rows that get the fault's name.</summary>
    public IEnumerable<double> FalseNames => OldClasses.Select(label => Share(label, Target.Fault));

    private IEnumerable<int> OldClasses => Enumerable.Range(0, Case.Pair.Classes).Where(label => label != Target.Fault);

    /// <summary>The most points of recall that an old class has lost.</summary>
    public double LargestLossAgainst(Outcome other) => OldClasses.Max(label => other.Recall(label) - Recall(label));

    private double Recall(int label) => Share(label, label);

    private double Share(int label, int answer) =>
        Answers.Where((_, at) => Case.Test[at].Label == label).Average(said => said == answer ? 100.0 : 0);
}
