using System.Globalization;
using FlameEdge.Collaborative.Bench;

namespace FlameEdge.Benchmarks.Canoe.Paper;

/// <summary>Prints the rows of the tables in docs/reports/canoe.md. The first word of a line names its table.</summary>
internal static class PaperTable
{
    private const int UsualPeriod = 5;
    private const int HardSeedOffset = 100;
    private const int TuningBatches = 60;
    private static readonly int[] s_tuningSeeds = [2000, 2001];
    private static readonly float[] s_rates = [0.005f, 0.01f, 0.02f, 0.05f];

    /// <param name="folder">Has the streams of the seeds, and of the seeds that choose the rate for learning alone.</param>
    /// <param name="usualSeeds">The seeds of W1. Those of the hard cases are 100 higher.</param>
    /// <param name="names">The models to play; empty for all.</param>
    public static async Task RunAsync(string folder, int[] usualSeeds, string[] names, TextWriter writer)
    {
        foreach (var model in PaperModel.All.Where(model => names.Length == 0 || names.Contains(model.Name)))
        {
            int[] seeds = [.. usualSeeds.Select(seed => model.IsHard ? seed + HardSeedOffset : seed)];
            var bytes = new PaperBytes(model, model.StreamOf(folder, seeds[0]));

            // These jobs mostly wait for their next batch. A trained file has the bytes of the untrained one.
            var counted = model.IsTrained || model.IsHard ? null : Task.Run(() => CountAsync(bytes));
            var rate = BestRate(model, folder);
            var played = seeds.AsParallel().AsOrdered().Select(seed => PaperSeed.Play(model, model.StreamOf(folder, seed), rate)).ToList();
            WriteGains(model, rate, played, writer);
            if (model.IsHard)
            {
                WriteHard(model, played, writer);
            }

            if (model.HasControls)
            {
                WriteControls(model, played, writer);
            }

            if (counted is not null)
            {
                var (canoe, federated) = await counted;
                var help = Median(played, static seed => seed.Bytes);
                var round = 2.0 * PaperStream.Sites * sizeof(float) * played[0].Parameters;
                Write(
                    writer,
                    "bytes",
                    $"{model.Name}",
                    $"{help / 1e3:0.0} ({100 * help / round:0.00} %)",
                    $"{canoe / 1e3:0}",
                    $"{federated / 1e3:0}",
                    $"**{federated / canoe}**"
                );
            }

            if (model.Name == "residual")
            {
                var period = PaperFederation.RarestPeriod(model, rate, [.. seeds.Select(seed => model.StreamOf(folder, seed)).Zip(played)]);
                var moved = period is { } rarest ? await bytes.OfFederationAsync(rarest) : (long?)null;
                Write(writer, "rarest", $"{model.Name}", $"{period}", $"{moved / 1e3:0}");
            }
        }
    }

    private static async Task<(long Canoe, long Federated)> CountAsync(PaperBytes bytes) =>
        (await bytes.OfCanoeAsync(), await bytes.OfFederationAsync(UsualPeriod));

    private static float BestRate(PaperModel model, string folder) =>
        s_rates
            .AsParallel()
            .Select(rate =>
                (
                    Rate: rate,
                    Mean: s_tuningSeeds.Average(seed =>
                        PaperSeed.PlayAlone(model, model.StreamOf(folder, seed), rate, TuningBatches).Average()
                    )
                )
            )
            .MaxBy(static tried => tried.Mean)
            .Rate;

    private static void WriteGains(PaperModel model, float rate, List<PaperSeed> seeds, TextWriter writer) =>
        Write(
            writer,
            "gains",
            $"{model.Name}",
            $"{seeds[0].Parameters}",
            $"{Median(seeds, static seed => seed.BatchesOf(seed.Alone)):0} at {rate}",
            $"{Median(seeds, static seed => seed.BatchesOf(seed.Helped)):0}",
            $"**{Median(seeds, static seed => seed.SoonerOf(seed.Helped)):0.0}** ({seeds.Min(static seed => seed.SoonerOf(seed.Helped)):0.0})",
            $"{Median(seeds, static seed => First(seed.Helped)):0} %",
            Points(seeds, static seed => Lead(seed.Helped, seed)),
            Points(seeds, static seed => Last(seed.Helped) - Last(seed.Alone)),
            Gain(seeds, static seed => seed.Unhelped)
        );

    private static void WriteHard(PaperModel model, List<PaperSeed> seeds, TextWriter writer) =>
        Write(
            writer,
            "hard",
            $"{model.Name}",
            $"{seeds.Count(static seed => seed.IsHelped)} of {seeds.Count}",
            $"{Median(seeds, static seed => Last(seed.Helped)):0} % ({seeds.Min(static seed => Last(seed.Helped)):0})",
            $"{Median(seeds, static seed => Last(seed.Alone)):0} % ({seeds.Min(static seed => Last(seed.Alone)):0})"
        );

    private static void WriteControls(PaperModel model, List<PaperSeed> seeds, TextWriter writer) =>
        Write(
            writer,
            "controls",
            $"{model.Name}",
            model.IsTrained ? (FormattableString)$"" : Gain(seeds, static seed => seed.Random),
            Points(seeds, static seed => First(seed.Helped) - First(seed.Twin)),
            Points(seeds, static seed => Last(seed.Helped) - Last(seed.Twin)),
            Points(seeds, static seed => First(seed.Swapped) - First(seed.Twin)),
            Points(seeds, static seed => Last(seed.Swapped) - Last(seed.Twin))
        );

    private static FormattableString Points(List<PaperSeed> seeds, Func<PaperSeed, double> gain) =>
        $"{Signed(Median(seeds, gain))} ({Signed(seeds.Min(gain))})";

    private static FormattableString Gain(List<PaperSeed> seeds, Func<PaperSeed, double[]> curve) =>
        $"{Median(seeds, seed => seed.SoonerOf(curve(seed))):0.0}; {Signed(Median(seeds, seed => Lead(curve(seed), seed)))}";

    private static double Lead(double[] curve, PaperSeed seed) => First(curve) - First(seed.Alone);

    private static string Signed(double points) =>
        (points <= -0.05 ? "−" : "+") + Math.Abs(points).ToString("0.0", CultureInfo.InvariantCulture);

    private static void Write(TextWriter writer, string table, params FormattableString[] cells) =>
        writer.WriteLine($"{table} | {string.Join(" | ", cells.Select(static cell => cell.ToString(CultureInfo.InvariantCulture)))} |");

    private static double Median(List<PaperSeed> seeds, Func<PaperSeed, double> figure) => Measures.Median(seeds.Select(figure));

    private static double First(double[] curve) => 100 * Measures.Area(curve, PaperSeed.Compared);

    private static double Last(double[] curve) => 100 * Measures.Final(curve);
}
