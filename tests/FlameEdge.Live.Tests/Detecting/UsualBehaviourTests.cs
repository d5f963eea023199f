using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting;
using FlameEdge.Models;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.Detecting;

public sealed partial class UsualBehaviourTests
{
    private static readonly DetectorSettings s_settings = new();

    [Fact]
    public void Nothing_is_judged_before_anything_is_known()
    {
        var usual = new UsualBehaviour(s_settings, 2);

        usual.Fit([]);

        Assert.Null(usual.Judge([1, 2]));
        Assert.Null(usual.Limit);
        Assert.Empty(usual.Ranges([]));
    }

    [Fact]
    public void The_score_is_the_largest_distance_in_halves_of_the_usual_range()
    {
        var usual = new UsualBehaviour(s_settings with { UsualPart = 1 }, 2);
        usual.Fit([
            [1, 10],
            [3, 30],
        ]);

        var judgement = usual.Judge([5, 25]);

        Assert.Equal(3, judgement!.Value.Score, 1e-6); // (5 − 2) / 1; the other value is half of the way to its range's end.
        Assert.Null(judgement.Value.OfLimit);
    }

    [Theory]
    [InlineData(-127)]
    [InlineData(85)]
    public void One_reading_of_a_broken_probe_does_not_widen_the_range(float broken)
    {
        var hourly = Enumerable
            .Range(0, 48)
            .Select(static hour => new HistoryRow(DateTimeOffset.UnixEpoch.AddHours(hour), [4 + (hour % 5 / 10f)], IsUnusual: false))
            .ToList();
        var usual = new UsualBehaviour(s_settings, 1);
        usual.Learn(hourly, TimeSpan.FromHours(48));

        usual.Learn([.. hourly, new(DateTimeOffset.UnixEpoch.AddHours(48), [broken], IsUnusual: false)], TimeSpan.FromHours(49));

        var range = Assert.Single(usual.Ranges([]));
        Assert.Equal(4, range.Low, 1e-5);
        Assert.Equal(4.4, range.High, 1e-5);
    }

    [Fact]
    public void Two_modes_are_found_and_what_lies_between_them_is_unusual()
    {
        var usual = new UsualBehaviour(s_settings, 3);
        usual.Fit([.. Machine.Windows(900, 1, 0, 50, 5), .. Machine.Windows(100, 2, 40, 50, 5)]);

        Assert.Equal(2, usual.Save().Modes.Length);
        Assert.NotEqual(usual.Judge([0, 50, 5])!.Value.Mode, usual.Judge([40, 50, 5])!.Value.Mode);
        Assert.InRange(usual.Judge([20, 50, 5])!.Value.Score, 7, 15);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public void Modes_in_a_row_are_told_apart(int count)
    {
        var usual = new UsualBehaviour(s_settings, 2);
        usual.Fit([.. Enumerable.Range(0, count).SelectMany(mode => Machine.Windows(200, (ulong)mode, 100 * mode, 5))]);

        Assert.Equal(count, usual.Save().Modes.Length);
    }

    [Fact]
    public void One_mode_is_not_cut_into_several()
    {
        var usual = new UsualBehaviour(s_settings, 3);
        usual.Fit(Machine.Windows(2000, 1, 0, 50, 5));

        Assert.Single(usual.Save().Modes);
    }

    [Fact]
    public void Windows_that_a_person_calls_usual_become_a_mode_that_stays()
    {
        var usual = new UsualBehaviour(s_settings, 1);
        var history = Machine.Windows(500, 1, 0);
        usual.Fit(history);
        Assert.InRange(usual.Judge([100])!.Value.Score, 40, 70);

        usual.Accept(Machine.Windows(3, 2, 100));
        usual.Fit(history);

        Assert.All(Machine.Windows(100, 3, 100), window => Assert.InRange(usual.Judge(window)!.Value.Score, 0, 2.5));
        Assert.InRange(usual.Judge([100])!.Value.Score, 0, 1);
        Assert.InRange(usual.Judge([0])!.Value.Score, 0, 1);
    }

    [Fact]
    public void Of_the_modes_that_people_named_the_one_seen_least_recently_gives_way()
    {
        var usual = new UsualBehaviour(s_settings, 1);
        usual.Fit(Machine.Windows(500, 1, 0));
        usual.Accept(Machine.Windows(30, 2, 100));
        usual.Accept(Machine.Windows(30, 2, 200));
        usual.Accept(Machine.Windows(30, 2, 300));
        usual.Judge([100]);
        usual.Accept(Machine.Windows(30, 2, 400));

        Assert.All<float>([0, 100, 300, 400], value => Assert.InRange(usual.Judge([value])!.Value.Score, 0, 1));
        Assert.True(usual.Judge([200])!.Value.Score > 40);
    }

    [Fact]
    public void Missing_values_count_for_nothing()
    {
        var usual = new UsualBehaviour(s_settings with { UsualPart = 1 }, 3);
        usual.Fit([
            [1, float.NaN, float.NaN],
            [float.NaN, float.NaN, 10],
            [3, float.NaN, 30],
        ]);

        Assert.Equal(3, usual.Judge([5, 1e9f, 25])!.Value.Score, 1e-6);
        Assert.Equal(0.5, usual.Judge([float.NaN, float.NaN, 25])!.Value.Score, 1e-6);
        Assert.Null(usual.Judge([float.NaN, 7, float.NaN]));
        Assert.Equal([0, 2], usual.Ranges([5, 6, 7]).Select(range => range.Value));
    }

    [Fact]
    public void Any_numbers_give_a_finite_score_and_a_file_that_can_be_read()
    {
        float[] odd =
        [
            0,
            -0f,
            1,
            -1,
            1e-30f,
            float.Epsilon,
            float.MaxValue,
            float.MinValue,
            float.NaN,
            float.PositiveInfinity,
            float.NegativeInfinity,
        ];
        for (var seed = 0UL; seed < 300; seed++)
        {
            var random = new PortableRandom(seed);
            var count = 1 + random.Below(4);
            float[] Row() =>
                [.. Enumerable.Range(0, count).Select(_ => random.Below(3) == 0 ? odd[random.Below(odd.Length)] : (float)random.Normal())];
            var usual = new UsualBehaviour(s_settings, count);
            for (var turn = 0; turn < 4; turn++)
            {
                usual.Fit([.. Enumerable.Range(0, random.Below(12)).Select(_ => Row())]);
                usual.Accept([.. Enumerable.Range(0, random.Below(2)).Select(_ => Row())]);
                var row = Row();
                if (usual.Judge(row) is { } judgement)
                {
                    Assert.True(double.IsFinite(judgement.Score) && judgement.Score >= 0);
                    usual.Days.Count(judgement.Score, TimeSpan.FromHours(20 * turn), isAlarm: false);
                    Assert.Equal(judgement.Score, new UsualBehaviour(s_settings, count, OnDisk(usual.Save())).Judge(row)!.Value.Score);
                }

                Assert.True(usual.Limit is null or >= 0 && double.IsFinite(usual.Limit ?? 0));
            }
        }
    }

    [Fact]
    public void A_restart_amid_a_day_changes_no_limit()
    {
        var random = new PortableRandom(5);
        var steady = new UsualBehaviour(s_settings, 1);
        var restarted = new UsualBehaviour(s_settings, 1);
        for (var hour = 0; hour < 24 * 40; hour++)
        {
            var score = 3 + Math.Abs(random.Normal());
            steady.Days.Count(score, TimeSpan.FromHours(hour), isAlarm: false);
            restarted.Days.Count(score, TimeSpan.FromHours(hour), isAlarm: false);
            if (hour % 24 == 13)
            {
                restarted.Days.Count(0, TimeSpan.FromHours(hour + 0.5), isAlarm: false);
                restarted = new(s_settings, 1, OnDisk(restarted.Save()));
            }

            Assert.Equal(steady.Limit ?? 0, restarted.Limit ?? 0, 1e-4);
        }
    }

    [Fact]
    public void An_event_that_is_rare_but_usual_does_not_hide_other_values()
    {
        var usual = new UsualBehaviour(s_settings, 2);
        usual.Fit([.. Machine.Windows(1000, 1, 0).Select((window, number) => (float[])[number % 100 == 0 ? 1 : 0, window[0]])]);

        Assert.InRange(usual.Judge([1, 0])!.Value.Score, 1, 50);
    }

    [Fact]
    public void A_value_that_never_changed_raises_an_alarm_when_it_moves_by_more_than_one_step()
    {
        var usual = new UsualBehaviour(s_settings, 1);
        usual.Fit([.. Enumerable.Repeat<float[]>([20], 100)]);
        for (var hour = 0; hour < 48; hour++)
        {
            usual.Days.Count(usual.Judge([20])!.Value.Score, TimeSpan.FromHours(hour), isAlarm: false);
        }

        Assert.True(usual.Judge([20])!.Value.OfLimit < 1);
        Assert.True(usual.Judge([21])!.Value.OfLimit <= 1);
        Assert.True(usual.Judge([22])!.Value.OfLimit > 1);
    }

    [Fact]
    public void The_ranges_say_what_would_raise_an_alarm()
    {
        var usual = new UsualBehaviour(s_settings with { UsualPart = 1 }, 1);
        usual.Fit([
            [1],
            [3],
        ]);
        Assert.Equal(new UsualRange(0, double.NaN, 1, 3, null), Assert.Single(usual.Ranges([])));

        usual.Days.Count(4, TimeSpan.Zero, isAlarm: false);
        usual.Days.Count(1, TimeSpan.FromHours(1), isAlarm: false);
        usual.Days.Count(1, TimeSpan.FromDays(1), isAlarm: false);

        var range = Assert.Single(usual.Ranges([9]));
        Assert.Equal(9, range.Is);
        Assert.Equal(1, usual.Judge([(float)range.AlarmAbove!])!.Value.OfLimit!.Value, 1e-5);
        Assert.Equal(1, usual.Judge([(float)range.AlarmBelow!])!.Value.OfLimit!.Value, 1e-5);
    }

    [Fact]
    public void Memory_of_other_windows_is_left_out()
    {
        var usual = new UsualBehaviour(s_settings, 1);
        usual.Fit([
            [1],
            [2],
        ]);

        Assert.Null(new UsualBehaviour(s_settings, 2, usual.Save()).Judge([1, 2]));
    }

    private static UsualMemory OnDisk(UsualMemory memory) =>
        JsonSerializer.Deserialize(JsonSerializer.Serialize(memory, Json.Default.UsualMemory), Json.Default.UsualMemory)!;

    [JsonSerializable(typeof(UsualMemory))]
    private sealed partial class Json : JsonSerializerContext;
}
