using FlameEdge.Collaborative.Bench.Making;
using FlameEdge.Collaborative.Stored;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Measures the difficulty of the generated sensor data as the final accuracy of the isolated learner on W1.</summary>
internal static class SensorDifficulty
{
    /// <summary>The standard deviation of the noise in the generated streams.</summary>
    public static double Noise => SensorRows.Noise;

    /// <summary>
    /// Returns the best learning rate of the grid, and its accuracy in the last thirty batches, averaged over <paramref name="seeds"/>. The
    /// best rate has the highest mean accuracy over all batches.
    /// </summary>
    public static (double Accuracy, float Rate) Of(double noise, IReadOnlyList<int> seeds)
    {
        var card = DatasetCard.All.Single(card => card.Name == "sensors");
        SeedStream[] streams =
        [
            .. seeds.Select(seed =>
            {
                var rows = SensorRows.Generate((ulong)StreamMaker.DrawnFrom(seed), noise);
                var maker = new StreamMaker(card, rows, seed);
                return new SeedStream(seed, new StreamData(maker.Base("W1"), rows), maker.Workload("W1"));
            }),
        ];
        var runs = streams[0]
            .Data.Base.LearningRateGrid.Select(rate =>
                (
                    Rate: rate,
                    Accuracies: streams.Select(seed => BenchMethods.Isolated(seed, rate, CancellationToken.None).Accuracies[0]).ToArray()
                )
            );
        var best = runs.MaxBy(run => run.Accuracies.Average(accuracies => accuracies.Average()));
        return (best.Accuracies.Average(Measures.Final), best.Rate);
    }
}
