using System.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>Live sites for a long time: they restart, come and go, their sensors are replaced, and people answer late.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public class LiveYearTests(ITestOutputHelper output)
{
    private const double MostGrowth = 1.05;

    // Of two months the first days weigh more.
    private const double MostGrowthAtFirst = 1.1;
    private const double MostLoss = 0.01;

    // The windows from people's answers and the kept models reach their bounds in this month.
    private const int FullMonth = 4;

    // A hundred such sites fit into half of the 256 MiB of the smallest gateway. The ceiling holds for memory and for state.
    private const long MostBytes = 128 * 1024 * 1024 / 100;

    /// <summary>One seed says little of a single site, so their mean counts.</summary>
    [Fact]
    public async Task Sites_are_no_worse_than_alone_after_a_week() =>
        Assert.InRange((await LiveAsync(sites: 3, days: 7, seed: 1)).Gains.Average(), -MostLoss, 1);

    [Fact(Explicit = true)]
    [Trait("long", "live-year")]
    public async Task Sites_stop_growing_when_their_stores_are_full_and_none_is_worse_than_alone()
    {
        List<double[]> gains = [];
        for (var seed = 1; seed <= Setting("LIVE_YEAR_SEEDS", 1); seed++)
        {
            var run = await LiveAsync(Setting("LIVE_YEAR_SITES", 10), days: 365, seed);
            Assert.False(run.Months[1].Exceeds(run.Months[0], MostGrowthAtFirst), $"{run.Months[0]} grew to {run.Months[1]}");
            Assert.DoesNotContain(run.Months[FullMonth..], month => month.Exceeds(run.Months[FullMonth - 1], MostGrowth));
            Assert.DoesNotContain(run.Months, static month => Math.Max(month.Memory, month.Disk) > MostBytes);
            gains.Add(run.Gains);
        }

        double[] means = [.. Enumerable.Range(0, gains[0].Length).Select(site => gains.Average(run => run[site]))];
        output.WriteLine($"mean gain of a site over all seeds: from {means.Min():+0.000;-0.000} to {means.Max():+0.000;-0.000}");
        Assert.All(means, static gain => Assert.InRange(gain, -MostLoss, 1));
    }

    private static int Setting(string name, int otherwise) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), out var value) ? value : otherwise;

    // What a site needed in each month, and what each site gained by its neighbours.
    private async Task<(List<Peaks> Months, double[] Gains)> LiveAsync(int sites, int days, int seed)
    {
        var start = Stopwatch.GetTimestamp();
        await using var year = new SimulatedYear(sites, days, seed);
        await year.RunAsync(output.WriteLine);
        output.WriteLine(
            $"seed {seed}: a site sent {year.SentADay / 1000:0.0} kB and wrote {year.WrittenADay / 1e6:0.0} MB a day; "
                + $"{year.Events["wish"]} models were asked for, {year.Events["received"]} models and packets came"
        );
        var compared = await year.CompareAsync();
        double[] gains = [.. compared.Select(static site => site.Gain)];
        output.WriteLine(
            $"  named rightly alone: {compared.Average(static site => site.Alone):0.000}; gain by neighbours: "
                + $"{gains.Average():+0.000;-0.000}, of single sites {gains.Min():+0.000;-0.000} to {gains.Max():+0.000;-0.000} ("
                + $"{Stopwatch.GetElapsedTime(start).TotalSeconds:0} s)"
        );
        return (year.Months, gains);
    }
}
