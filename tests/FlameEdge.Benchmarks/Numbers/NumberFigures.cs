using System.Globalization;
using FlameEdge.Cli;
using FlameEdge.Rounds;

namespace FlameEdge.Benchmarks.Numbers;

/// <summary>
/// PM2.5 at nine stations, for the same hour and later ones: federated learning beside the same model trained on all data with as many
/// passes, each station alone, and the simplest answers.
/// All are scored on the same rows, which nobody learned from.
/// </summary>
internal static class NumberFigures
{
    private const int Passes = 12;

    // More above the model of all data is a miss.
    private const double MostAbove = 0.05;
    private static readonly int[] s_seeds = [0, 1];

    private static readonly (string Title, string? Ahead)[] s_tasks =
    [
        ("the same hour", null),
        ("1 hour ahead", "1h"),
        ("6 hours ahead", "6h"),
        ("24 hours ahead", "24h"),
    ];

    public static async Task<bool> RunAsync(string data, TextWriter writer)
    {
        string[] stations =
        [
            .. Directory
                .EnumerateFiles(data, "*.csv.gz")
                .Select(path => Path.GetFileName(path).Split('.')[0])
                .Order(StringComparer.Ordinal),
        ];
        var isKept = true;
        writer.WriteLine(
            "| | the mean | the last value | each station alone | all data | all data, best pass | **federated** | federated against all data |"
        );
        writer.WriteLine("|---|---|---|---|---|---|---|---|");
        foreach (var (title, ahead) in s_tasks)
        {
            var alone = new List<IReadOnlyList<NumberScore>>();
            var all = new List<IReadOnlyList<NumberScore>>();
            var together = new List<IReadOnlyList<NumberScore>>();
            foreach (var seed in s_seeds)
            {
                together.Add(await ScoresAsync(data, stations, stations, ahead, seed, isMerged: false));
                all.Add(await ScoresAsync(data, stations, stations, ahead, seed, isMerged: true));
                foreach (var station in stations)
                {
                    alone.Add(await ScoresAsync(data, stations, [station], ahead, seed, isMerged: false));
                }
            }

            isKept &= Write(writer, title, alone, all, together);
            Console.Error.WriteLine($"{title}: done");
        }

        return isKept;
    }

    private static bool Write(
        TextWriter writer,
        string title,
        List<IReadOnlyList<NumberScore>> alone,
        List<IReadOnlyList<NumberScore>> all,
        List<IReadOnlyList<NumberScore>> together
    )
    {
        var own = Mean(alone, static run => run[^1]);
        var central = Mean(all, static run => run[^1]);
        var best = Mean(all, static run => run.MinBy(score => score.Mae)!);
        var federated = Mean(together, static run => run[^1]); // Each run has scores.
        var rivals = together[0][^1];
        var mae = (federated.Mae / best.Mae) - 1;
        var rmse = (federated.Rmse / best.Rmse) - 1;
        var isKept =
            mae <= MostAbove
            && rmse <= MostAbove
            && federated.Mae < own.Mae
            && federated.Mae < rivals.Mean!.Mae
            && !(federated.Mae >= rivals.Last?.Mae); // Every score has the mean's.
        writer.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {title} | {Text(rivals.Mean)} | {(rivals.Last is { } last ? Text(last) : "not known")} | {Text(own)} | "
                    + $"{Text(central)} | {Text(best)} | **{Text(federated)}** | {mae * 100:+0.0;-0.0;0.0} / {rmse * 100:+0.0;-0.0;0.0} %"
                    + $"{(isKept ? "" : " **missed**")} |"
            )
        );
        return isKept;
    }

    private static NumberError Mean(List<IReadOnlyList<NumberScore>> runs, Func<IReadOnlyList<NumberScore>, NumberScore> of) =>
        new(runs.Average(run => of(run).Mae), runs.Average(run => of(run).Rmse));

    private static string Text(NumberError? error) => string.Create(CultureInfo.InvariantCulture, $"{error?.Mae:0.00} / {error?.Rmse:0.0}");

    // The score after each pass.
    private static async Task<IReadOnlyList<NumberScore>> ScoresAsync(
        string data,
        string[] tested,
        string[] learning,
        string? ahead,
        int seed,
        bool isMerged
    )
    {
        var folder = Directory.CreateTempSubdirectory("number-figures-").FullName;
        try
        {
            var job = Path.Combine(folder, "job.yaml");
            await File.WriteAllTextAsync(job, JobOf(data, tested, learning, ahead, seed, isMerged));
            using var said = new StringWriter();
            var code = await FlameEdgeHost.RunAsync(["run", job, "--out", folder], null, null, said, said, CancellationToken.None);
            return code == 0
                // The job has evaluation data.
                ? [.. JobResult.Read(Path.Combine(folder, "result.json")).Rounds.Select(round => round.Numbers![0])]
                : throw new InvalidOperationException($"{ahead} of {learning.Length} stations ended with {code}:\n{said}");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static string JobOf(string data, string[] tested, string[] learning, string? ahead, int seed, bool isMerged)
    {
        var later = ahead is null ? string.Empty : $"ahead: {ahead}, lags: [1h, 2h, 3h], time: [year, month, day, hour], ";
        var columns = $$"""
            label: { column: PM2.5, unit: µg/m³ }, {{later}}require: "*",
                features: [{{(
                ahead is null ? string.Empty : "PM10, "
            )}}SO2, NO2, CO, O3, TEMP, PRES, DEWP, RAIN, WSPM, { compass: wd }, { cycle: hour, period: 24 }, { cycle: month, period: 12, offset: 1 }]
            """;
        return $$"""
            job: number figures
            seed: {{seed}}
            backend: memory
            predict: number
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets:
              - { name: stations, devices: [{{string.Join(", ", learning)}}], merge: {{(
                isMerged ? "true" : "false"
            )}}, path: "{{data}}/{device}.csv.gz", {{columns}},
                  rows: { before: { year: 2016, month: 3, day: 1 } }, standardize: pooled }
              - { name: test, devices: [{{string.Join(", ", tested)}}], merge: true, path: "{{data}}/{device}.csv.gz", {{columns}},
                  rows: { from: { year: 2016, month: 3, day: 1 } }, standardize: { like: stations } }
            evaluation: test
            model: { kind: mlp, hidden: [64, 32] }
            training: { optimizer: adam, learningRate: 0.002, batchSize: 64 }
            rounds: { count: {{Passes}}, deadline: 5m }
            """;
    }
}
