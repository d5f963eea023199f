using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;
using FlameEdge.Models;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Checks;

/// <summary>A made pump works on weekdays from 6 to 18 o'clock, and sends a window each hour from a Monday on.</summary>
public sealed class StoredLevelTests
{
    private const int Learned = (30 * 24) + 8;
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private static readonly DateTimeOffset s_start = new(2026, 1, 5, 0, 0, 0, TimeSpan.Zero);
    private static readonly DetectorSettings s_settings = new() { RaiseAfter = TimeSpan.Zero };
    private static readonly Check[] s_daily = [.. CheckSet.All.Each().Except([Check.Range])];

    // Commit a24b7bc7 has learned the pump for 30 days, and has stored this at 8 o'clock on a Wednesday.
    // It stores the checks in the same format as the fourth release, 3d9c7400.
    [Theory]
    [InlineData(12.1f, false)]
    [InlineData(2.1f, true)]
    public void What_was_learned_in_the_format_of_the_fourth_release_holds(float current, bool isUnusual)
    {
        var keeper = Open(Stored("a24b7bc7"));

        for (var hour = Learned; hour < Learned + 5; hour++)
        {
            keeper.Take([30.2f + (2 * current), current], [], MomentOf(hour));
        }

        Assert.All(s_daily.Except([Check.Far]), check => Assert.True(keeper.Checks.IsReady(check), $"{check}"));
        Assert.Equal(isUnusual, keeper.Checks.OfLimit(Check.Week) > 1);
        Assert.InRange(keeper.Checks.Bands.BandOf("current mean").Middle, 7, 7.2);
    }

    [Fact]
    public void What_the_third_release_has_learned_opens_too() => Assert.True(Open(Stored("7779a861")).Checks.IsReady(Check.Relation));

    [Fact]
    public void Checks_that_are_stored_and_read_give_the_same_scores_through_a_new_level_and_its_lapse()
    {
        var kept = Open(Stored("a24b7bc7"));
        var lapses = 0;
        for (var hour = Learned; hour < Learned + (14 * 24); hour++)
        {
            var stored = Open(kept.Save());
            Play(kept, hour);
            Play(stored, hour);

            Assert.Equal(s_daily.Select(kept.Checks.OfLimit), s_daily.Select(stored.Checks.OfLimit));
            var lapsed = kept.TakeLapsed();
            Assert.Equal(lapsed, stored.TakeLapsed());
            lapses += lapsed is null ? 0 : 1;
        }

        Assert.Equal(1, lapses);
    }

    [Fact]
    public void No_damaged_state_stops_the_checks()
    {
        var keeper = Open(Stored("a24b7bc7"));
        var end = Learned + (9 * 24);
        Enumerable.Range(Learned, end - Learned).ToList().ForEach(hour => Play(keeper, hour));
        var state = keeper.Save();
        var random = new PortableRandom(3);
        for (var trial = 0; trial < 200; trial++)
        {
            var damaged = state[..(trial % 5 == 0 ? random.Below(state.Length) : state.Length)];
            for (var changes = 1 + random.Below(20); changes > 0; changes--)
            {
                // The accepted level is at the end.
                damaged[^(1 + random.Below(trial % 2 == 0 ? damaged.Length : Math.Min(damaged.Length, 200)))] = (byte)random.Below(256);
            }

            var read = Open(damaged);
            Enumerable.Range(end, 30).ToList().ForEach(hour => Play(read, hour));
            Assert.All(s_daily.SelectMany(read.Checks.Findings), static finding =>
                Assert.EndsWith(" mean", finding.Value, StringComparison.Ordinal)
            );
        }
    }

    private static byte[] Stored(string commit) =>
        File.ReadAllBytes(Path.Combine(SharedData.RepositoryRoot, "tests", "FlameEdge.Live.Tests", "Checks", $"checks-{commit}.bin"));

    private static LevelKeeper Open(byte[] state) => LevelKeeper.Of(s_settings, ["oil mean", "current mean"], "|1", state);

    private static Moment MomentOf(int hour) => new(hour * s_hour, s_start + (hour * s_hour), s_hour, s_hour);

    // After a week the oil is too hot for three days. Time accepts that after the first.
    private static void Play(LevelKeeper keeper, int hour)
    {
        const int Failure = Learned + (7 * 24);
        var random = new PortableRandom((ulong)hour);
        var current = (hour / 24 % 7 < 5 && hour % 24 is >= 6 and < 18 ? 12 : 2) + random.Uniform(0, 0.2);
        var oil = (hour is >= Failure and < Failure + 72 ? 120 : 30 + (2 * current)) + random.Uniform(0, 0.4);
        float[] window = [(float)oil, (float)current];
        keeper.Take(window, [], MomentOf(hour));
        if (hour == Failure + 24)
        {
            var from = MomentOf(Failure).Utc;
            keeper.Accept(
                new(from, MomentOf(hour).Utc, [window], IsByTime: true) { On = CheckSet.Of(["record"]), SteadyFrom = from },
                hour * s_hour
            );
        }
    }
}
