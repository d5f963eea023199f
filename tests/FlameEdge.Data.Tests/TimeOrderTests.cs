using CsCheck;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Data;

/// <summary>Files whose rows are not in the order of their times.</summary>
public class TimeOrderTests : TimedFiles
{
    private static readonly int[] s_all = [.. Enumerable.Range(0, 60)];

    public static TheoryData<string, int[]> Orders =>
        new()
        {
            { "newest first", [.. s_all.OrderDescending()] },
            { "newest hour first", [.. s_all.OrderByDescending(step => step / 6)] },
            { "exports in the wrong order", [.. s_all[40..], .. s_all[..20], .. s_all[20..40]] },
            { "a backlog at the end", [.. s_all[..10], .. s_all[35..], .. s_all[10..35]] },
            { "late rows at the end", [.. s_all.OrderBy(step => step % 9 == 4)] },
            { "exports that overlap", [.. s_all[..40], .. s_all[15..]] },
            { "each row three times", [.. s_all.SelectMany(step => new[] { step, step, step })] },
            { "the whole file twice", [.. s_all, .. s_all] },
        };

    [Theory]
    [MemberData(nameof(Orders))]
    public void Rows_in_another_order_give_those_of_the_sorted_file(string order, int[] steps)
    {
        var dataset = Dataset(Source(Steps(steps))) with { HoldOut = 0.1 };

        Assert.True(Following(s_all[..53]).SequenceEqual(Pairs(Loader.Load(dataset))), order);
        Assert.Equal(Following(54, 55, 56, 57, 58), Pairs(Loader.Load(dataset with { IsScored = true })));
    }

    [Fact]
    public void Any_order_with_any_repeated_rows_gives_the_sorted_file() =>
        Gen.Int[0, 59]
            .Array[0, 30]
            .SelectMany(again => Gen.Shuffle<int>((int[])[.. s_all, .. again]))
            .Seeded()
            .Sample(steps => Assert.Equal(Following(s_all[..^1]), Pairs(Source(Steps(steps)))), iter: 40, threads: 1);

    [Fact]
    public void Warnings_name_the_lines_of_a_step_back_and_of_a_repeated_row()
    {
        var warnings = Warnings(Source(Steps(0, 1, 3, 2, 4, 4, 5, 6)));

        Assert.Contains(".csv:5: time steps back; the rows are put in the order of their times.", warnings);
        Assert.Contains(".csv:7: this row repeats an earlier one in all columns. Such rows count once; the file has 1.", warnings);
    }

    [Fact]
    public void Rows_that_differ_in_a_text_are_not_repeated()
    {
        var source = Source([$"{At(0)},0,a", $"{At(0)},0,b", $"{At(10)},1,a"], "at,level,note");

        Assert.Equal(Following(0, 0), Pairs(source));
    }

    [Fact]
    public void A_number_of_the_rows_is_no_feature_in_either_order()
    {
        int[] steps = [.. s_all.OrderBy(step => step % 9 == 4)];
        var source = Source(Steps(steps).Select((row, line) => $"{row},{line},{500 + steps[line]}"), "at,level,line,sample");

        Assert.Equal(Following(s_all[..^1]), Pairs(source));
    }

    [Fact]
    public void Each_part_is_put_in_order_by_itself()
    {
        var rows = s_all.SelectMany(step => new[] { $"{At(10 * step)},{step},up", $"{At(10 * (59 - step))},{159 - step},down" });
        var dataset = Dataset(Source(rows, "at,level,tank")) with
        {
            Part = new()
            {
                Kind = "column",
                Column = "tank",
                Value = "down",
            },
        };

        Assert.Equal(Following(Enumerable.Range(100, 59)), Pairs(Loader.Load(dataset)));
    }

    [Fact]
    public void Without_ahead_and_lags_rows_keep_their_order()
    {
        var source = Source(["2025-05-21,2,20", "2025-05-20,1,10", "2025-05-20,1,10"], "at,level,flow") with { Ahead = null, Lags = [] };

        Assert.Equal([(20, 2), (10, 1), (10, 1)], Pairs(source));
    }

    [Theory]
    [InlineData("1970-01-01 00:00:00")]
    [InlineData("2099-12-31 00:00:00")]
    public void A_wrong_time_costs_its_own_row_and_the_one_before(string time)
    {
        var rows = Steps(s_all).Select((row, step) => step is 20 or 40 ? $"{time},{step}" : row);

        Assert.Equal(Following(s_all.Except([19, 20, 39, 40, 59])), Pairs(Source(rows)));
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 0)]
    [InlineData(false, 3)]
    public void Only_rows_that_need_the_doubled_hour_are_left_out(bool isNewestFirst, int secondsLater)
    {
        // After step 29 the clock goes back to step 24. A lag of twelve steps reaches across that hour.
        var rows = Steps(s_all[..30]).Concat(s_all[24..].Select(step => $"{At((10 * step) + (secondsLater / 60.0))},{step + 100}"));
        var source = Source(isNewestFirst ? rows.Reverse() : rows) with { Ahead = null, Lags = [12 * Step] };

        var found = Pairs(source).Select(pair => (pair.Now % 100, pair.Later % 100));

        Assert.Equal(s_all[12..24].Concat(s_all[30..36]).Concat(s_all[42..]).Select(step => (step - 12, step)), found);
        Assert.Contains("this time occurs again with other values; 12 rows of such times are not used", Warnings(source));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1.5)]
    public void A_long_repetition_starts_a_new_stretch(double minutesLater)
    {
        var rows = Steps(s_all).Concat(s_all[30..].Select(step => $"{At((10 * step) + minutesLater)},{step + 100}"));
        var source = Source(rows);

        Assert.Equal(Following([.. s_all[..^1], .. Enumerable.Range(130, 29)]), Pairs(source));
        Assert.Contains(".csv:62: time steps back, and earlier times come again", Warnings(source));
    }

    [Fact]
    public void Short_recordings_that_count_from_zero_stay_apart_although_rows_agree_by_chance()
    {
        int[][] recordings =
        [
            [0, 1, 2, 3, 4, 5],
            [0, 11, 12, 13, 14],
            [0, 21, 22, 23],
        ];
        var rows = recordings.SelectMany(levels => levels.Select((level, second) => $"{second},{level}"));
        var source = Source(rows) with { Time = ["at"], Ahead = TimeSpan.FromSeconds(1) };

        Assert.Equal(recordings.SelectMany(levels => levels.Zip(levels.Skip(1))), Pairs(source));
    }

    [Fact]
    public void A_row_without_a_value_does_not_hide_one_of_the_same_time()
    {
        var rows = s_all[..4].SelectMany(step => new[] { $"{At(10 * step)},{step},a", $"{At(10 * step)},,b" });

        Assert.Equal(Following(0, 1, 2), Pairs(Source(rows, "at,level,logger")));
    }

    [Fact]
    public void A_refusal_names_the_line_where_time_steps_back() =>
        Assert.Contains(
            "Time steps back in line 6.",
            Refusal(Source(Steps(0, 1, 2, 3, 0, 1, 2).Select((row, at) => row + at)) with { Ahead = 5 * Step })
        );

    [Fact]
    public void A_file_to_predict_keeps_its_order()
    {
        var model = ModelOf(Dataset(Source(Steps(s_all))));

        var file = MeasuredFile.Read(FileOf(Steps(4, 3, 3, 1, 2, 0)), model);

        Assert.Equal([3, 2, 2, 0, 1, float.NaN], OlderLevels(file));
        Assert.Equal([double.NaN, 4, double.NaN, 2, 3, 1], file.Measured!.Values.ToArray());
    }
}
