using System.Globalization;
using FlameEdge.Models;

namespace FlameEdge.Cli.Tests.Replaying;

/// <summary><c>watch --file</c> on a year of a machine that runs warmer by day and in summer.</summary>
[Trait("group", "all")]
public sealed class YearTests : Tool
{
    private const int RowsPerDay = 144;
    private static readonly DateTimeOffset s_start = new(2025, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task A_year_shows_its_three_faults_without_any_setting()
    {
        var random = new PortableRandom(3);
        var rows = Enumerable.Range(0, 365 * RowsPerDay).Select(row => RowOf(row, random));
        var file = Write("last-year.csv", $"time,vib_rms,coolant_bar,spindle_temp,amps,state\n{string.Join('\n', rows)}");

        var (code, output, _) = await Outcome.OfAsync("watch", "--file", file, "--label", "state", "--out", Folder);

        Assert.Equal(ExitCode.Ok, code);
        Assert.Contains("52 560 rows, one every 10 min; 4 values.", output, StringComparison.Ordinal);
        Assert.Contains("Known faults: 3 of 3 found", output, StringComparison.Ordinal);
    }

    private static string RowOf(int row, PortableRandom random)
    {
        var day = (double)row / RowsPerDay;
        var state = day switch
        {
            >= 68 and < 70 => "bearing",
            >= 167.3 and < 167.8 => "leak",
            >= 280 and < 281 => "hot",
            _ => "ok",
        };
        var warmth = (3 * Math.Sin(day * Math.Tau)) - (5 * Math.Cos(day * Math.Tau / 365));
        double[] values =
        [
            (state == "bearing" ? 4 : 1.8) + Noise(0.4),
            (state == "leak" ? 2 : 4) + Noise(0.2),
            (state == "hot" ? 75 : 50) + warmth + Noise(1),
            30 + Noise(2),
        ];
        var cells = string.Join(',', values.Select(static value => value.ToString("0.00", CultureInfo.InvariantCulture)));
        return string.Create(CultureInfo.InvariantCulture, $"{s_start.AddMinutes(10 * row):yyyy-MM-dd HH:mm},{cells},{state}");

        double Noise(double most) => most * (random.NextDouble() - random.NextDouble());
    }
}
