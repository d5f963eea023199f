using static System.FormattableString;

namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>The model that a site leaves with few labels of a fault, beside its rivals. See docs/reports/canoe.md.</summary>
internal sealed class LabelFigures(string program, FaultCase[] cases, TextWriter output, TextWriter progress)
{
    // A run that finds at most so many per cent of the fault has found nothing.
    private const double Nothing = 5;

    private static readonly string[] s_ways = ["discriminants", "alone", "canoe", "swapped", "federated"];

    private readonly Dictionary<string, List<Outcome>> _outcomes = new(StringComparer.Ordinal);

    /// <summary>Prints the tables, and returns the exit code.</summary>
    /// <param name="program">A built flame-edge, of any release.</param>
    /// <param name="data">The folder of the reference data.</param>
    /// <param name="pairs"><c>report</c> or <c>development</c>.</param>
    /// <param name="ways">The ways to run. None means all but the federated run, which takes longer than the others together.</param>
    /// <param name="output">Gets the tables.</param>
    /// <param name="progress">Gets a line for each run.</param>
    public static async Task<int> RunAsync(string program, string data, string pairs, string[] ways, TextWriter output, TextWriter progress)
    {
        if (!File.Exists(program) || !Directory.Exists(data) || pairs is not ("report" or "development") || !ways.All(s_ways.Contains))
        {
            progress.WriteLine(
                $"Give a built flame-edge, the data's folder, 'report' or 'development', and any of: {string.Join(' ', s_ways)}"
            );
            return 2;
        }

        var real = new RealPairs(data);
        FaultCase[] cases =
        [
            .. (pairs == "report" ? real.Report() : real.Development()).Select(static one => new FaultCase(one.Pair, one.Seed)),
        ];
        var figures = new LabelFigures(Path.GetFullPath(program), cases, output, progress);
        foreach (
            var way in s_ways.Where(way =>
                (ways is [] && way != "federated") || ways.Contains(way) || (way == "alone" && ways.Contains("swapped"))
            )
        )
        {
            await figures.PlayAsync(way);
        }

        figures.PrintWays();
        figures.PrintSets();
        figures.PrintLosses();
        return 0;
    }

    private async Task PlayAsync(string way)
    {
        var tool = new DrivenTool(program);
        var outcomes = _outcomes[way] = [];
        foreach (var played in cases)
        {
            foreach (var one in await OutcomesAsync(way, played, tool))
            {
                outcomes.Add(one);
                progress.WriteLine(
                    Invariant($"{way} {played.Pair.Set} {played.Seed} fault {one.Target.Fault} labels {one.Target.Labels}: ")
                        + Invariant($"all {one.MeanRecall:0.0} fault {one.FaultRecall:0.0} false {one.FalseNames.Average():0.0} ")
                        + Invariant($"worst {one.FalseNames.Max():0.0} bytes {one.Bytes}")
                );
            }
        }

        var packets = tool.Packets is [] ? "" : Invariant($"; packets of {tool.Packets.Min()} to {tool.Packets.Max()} bytes");
        output.WriteLine(
            Invariant($"{way}: {outcomes.Count} runs, whose jobs took {tool.Used.TotalSeconds:0.0} processor seconds{packets}")
        );
    }

    private static async Task<IEnumerable<Outcome>> OutcomesAsync(string way, FaultCase played, DrivenTool tool)
    {
        List<Outcome> outcomes = [];
        switch (way)
        {
            case "discriminants":
                // The scale is that of the Canoe job, so both see the same numbers.
                var rows = played.Targets.SelectMany(static target => target.Rows).Concat(played.Helper);
                var scale = Scale.Of([.. rows.Select(static row => row.Values)]);
                return played.Targets.Select(one => new Outcome(
                    played,
                    one,
                    Discriminants.Predict(one.Rows, played.Test, scale, played.Seed),
                    0
                ));
            case "swapped":
                foreach (var targets in played.Targets.GroupBy(static target => target.Fault))
                {
                    outcomes.AddRange(await tool.CanoeAsync(played, played.SwappedHelper(targets.Key), [.. targets], collaborates: true));
                }

                return outcomes;
            case "federated":
                foreach (var target in played.Targets)
                {
                    outcomes.Add(await tool.FederatedAsync(played, target));
                }

                return outcomes;
            default:
                return await tool.CanoeAsync(played, played.Helper, played.Targets, collaborates: way == "canoe");
        }
    }

    private void PrintWays()
    {
        output.WriteLine("\n| labels | way | all classes | the fault | finds nothing | false names (worst) | median bytes |");
        foreach (var runs in Groups(static one => one.Target.Labels))
        {
            output.WriteLine(
                Invariant($"| {runs.Key.Part} | {runs.Key.Way} | {runs.Average(static one => one.MeanRecall):0.0} ")
                    + Invariant($"| {runs.Average(static one => one.FaultRecall):0.0} ")
                    + Invariant($"| {runs.Count(static one => one.FaultRecall <= Nothing)} of {runs.Count()} ")
                    + Invariant(
                        $"| {runs.Average(static one => one.FalseNames.Average()):0.0} ({runs.Max(static one => one.FalseNames.Max()):0}) "
                    )
                    + Invariant($"| {runs.Select(static one => one.Bytes).Order().ElementAt(runs.Count() / 2)} |")
            );
        }
    }

    private void PrintSets()
    {
        output.WriteLine("\n| set | way | all classes / the fault, with each number of labels |");
        foreach (var runs in Groups(static one => one.Case.Pair.Set))
        {
            var cells = runs.GroupBy(static one => one.Target.Labels)
                .Select(static some =>
                    Invariant($"{some.Average(static one => one.MeanRecall):0} / {some.Average(static one => one.FaultRecall):0}")
                );
            output.WriteLine($"| {runs.Key.Part} | {runs.Key.Way} | {string.Join(" | ", cells)} |");
        }
    }

    private void PrintLosses()
    {
        if (!_outcomes.TryGetValue("alone", out var alone))
        {
            return;
        }

        output.WriteLine(
            "\n| labels | way | largest loss of an old class against alone: mean of the runs (worst) | runs above 10 points |"
        );
        foreach (var runs in Groups(static one => one.Target.Labels).Where(static runs => runs.Key.Way is "canoe" or "swapped"))
        {
            double[] losses = [.. runs.Select(one => one.LargestLossAgainst(alone.Single(other => other.Target == one.Target)))];
            var large = losses.Count(static loss => loss > 10);
            output.WriteLine(Invariant($"| {runs.Key.Part} | {runs.Key.Way} | {losses.Average():0.0} ({losses.Max():0.0}) | {large} |"));
        }
    }

    private IEnumerable<IGrouping<(T Part, string Way), Outcome>> Groups<T>(Func<Outcome, T> part) =>
        _outcomes
            .SelectMany(static way => way.Value.Select(one => (Way: way.Key, Outcome: one)))
            .GroupBy(run => (Part: part(run.Outcome), run.Way), static run => run.Outcome)
            .OrderBy(static runs => runs.Key.Part);
}
