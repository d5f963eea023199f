using FlameEdge.Live.Devices;

namespace FlameEdge.Tests.Live.Questions;

/// <summary>How many questions a day of common signals gives.</summary>
public sealed class ChangeWatchTests
{
    private const int Seeds = 10;
    private const int Noon = 43_200;

    private static readonly Dictionary<string, Func<double, Func<double>, double>> s_signals = new(StringComparer.Ordinal)
    {
        ["constant"] = static (_, _) => 230,
        ["zero"] = static (_, _) => 0,
        ["last digit"] = static (second, _) => second < Noon ? 21.4 : 21.5,
        ["whole steps"] = static (_, noise) => Math.Round(0.3 * noise()),
        ["noise"] = static (_, noise) => noise(),
        ["skewed noise"] = static (_, noise) => Math.Exp(0.7 * noise()),
        ["spikes"] = static (_, noise) => noise() > 3 ? 500 : 5 + noise(),
        ["missing values"] = static (_, noise) => noise() > 0 ? double.NaN : noise(),
        ["counter"] = static (second, _) => 1000 + second,
        ["daily wave"] = static (second, noise) => Math.Round(15 + (4 * Math.Sin(second * Math.Tau / 86_400)) + (0.05 * noise()), 1),
        ["fridge"] = static (second, noise) => second % 3000 < 2000 ? 0 : 85 + (3 * noise()),
        ["step"] = static (second, noise) => (second < Noon ? 1.8 : 4) + (0.2 * noise()),
        ["drop"] = static (second, _) => second < Noon ? 4 : 2,
        ["ramp of a minute"] = static (second, noise) => 1.8 + (2.2 * Math.Clamp((second - Noon) / 60, 0, 1)) + (0.1 * noise()),
        ["start, then fault"] = static (second, noise) => second < Noon / 2 ? 0 : (second < Noon ? 1.8 : 4) + (0.1 * noise()),
    };

    [Theory]
    [Trait("group", "all")]
    [InlineData("constant", 0, 0)]
    [InlineData("zero", 0, 0)]
    [InlineData("last digit", 0, 0)]
    [InlineData("whole steps", 0, 0)]
    [InlineData("noise", 0, 0)]
    [InlineData("skewed noise", 0, 0)]
    [InlineData("spikes", 0, 0)]
    [InlineData("missing values", 0, 0)]
    [InlineData("counter", 0, 0)]
    [InlineData("daily wave", 0, 0)]
    [InlineData("fridge", 0, 1)]
    [InlineData("step", 1, 1)]
    [InlineData("drop", 1, 1)]
    [InlineData("ramp of a minute", 1, 1)]
    [InlineData("start, then fault", 2, 2)]
    public void Only_a_new_level_is_a_question_at_any_pace(string signal, int least, int most)
    {
        foreach (var step in new[] { 5, 60, 600 })
        {
            var counts = Enumerable.Range(1, Seeds).Select(seed => Count(step, Noise(seed), [s_signals[signal]])).ToList();

            Assert.True(counts.TrueForAll(count => count >= least && count <= most), $"every {step} s: {string.Join(' ', counts)}");
        }
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(120, 1)]
    [InlineData(3600, 2)]
    public void A_value_that_soon_follows_another_is_the_same_change(int secondsLater, int questions) =>
        Assert.Equal(
            questions,
            Count(5, Noise(1), [s_signals["step"], (second, noise) => s_signals["drop"](second - secondsLater, noise)])
        );

    private static Func<double> Noise(int seed)
    {
        var random = new Random(seed);
        return () => Math.Sqrt(-2 * Math.Log(1 - random.NextDouble())) * Math.Cos(Math.Tau * random.NextDouble());
    }

    private static int Count(int step, Func<double> noise, Func<double, Func<double>, double>[] signals)
    {
        var terms = MonitorRules.Of(
            new() { Dataset = "plant" },
            new()
            {
                Name = "plant",
                Fields = [.. signals.Select(static (_, at) => $"x{at}")],
                Features = ["mean"],
            }
        );
        var watch = new ChangeWatch(terms, null);
        return Enumerable
            .Range(0, 86_400 / step)
            .Select(window => TimeSpan.FromSeconds(window * step))
            .Count(now =>
                watch.Take([.. signals.Select(signal => (float)signal(now.TotalSeconds, noise))], true, now, DateTimeOffset.UnixEpoch + now)
                    is not null
            );
    }
}
