using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary><c>learn: change</c>, <c>history</c> and last week's value. The level of day n is n².</summary>
public sealed class ChangeTests : TimedFiles
{
    [Theory]
    [InlineData(1, "24-0 167-0 168-167")]
    [InlineData(24, "24-0 144-0 168-144")]
    [InlineData(144, "24-0 168-24")]
    [InlineData(168, "24-0 168-0")]
    [InlineData(192, "24-0 144-0 336-144")]
    public void A_history_takes_only_values_that_are_known_at_the_time_of_its_row(int ahead, string spans) =>
        Assert.Equal(
            spans.Split(' '),
            ChangeFeatures
                .Of("level", TimeSpan.FromHours(ahead))
                .Select(one => $"{one.Offset / 3600}-{ChangeFeatures.NewerAgeOf(one) / 3600}")
        );

    [Fact]
    public void A_row_has_its_changes_and_the_first_days_have_zeros()
    {
        var rows = Loader.Load(Dataset(Squares(12)) with { IsScored = true });

        Assert.Equal(11, rows.Count);
        Assert.Equal([9, 4 - 9, 1, 0, 0, 0, 0], rows.Features.Slice(3 * 7, 7).ToArray());
        Assert.Equal([100, 81 - 100, 1, 16 - 100, 1, 9 - 16, 1], rows.Features.Slice(10 * 7, 7).ToArray());
        Assert.Equal(121 - 100, rows.Measured!.Labels[0].Of(rows.Targets.Span[10]), 1e-4);
    }

    [Fact]
    public void Two_of_five_learned_rows_hide_their_history_and_no_scored_row_does()
    {
        var dataset = Dataset(Squares(251)) with { HoldOut = 0.2 };

        Assert.InRange(ShareWithYesterday(Loader.Load(dataset)), 0.58, 0.62);
        Assert.Equal(1, ShareWithYesterday(Loader.Load(dataset with { IsScored = true })));

        static double ShareWithYesterday(Dataset rows) => rows.Features.ToArray().Chunk(7).Average(row => row[2]);
    }

    [Fact]
    public void Rows_that_are_weeks_apart_are_learned_without_the_days_between()
    {
        var source = Squares(5, daysApart: 7) with { Ahead = TimeSpan.FromDays(7) };

        Assert.Equal([9, 0, 0, 4 - 9, 1], Loader.Load(Dataset(source) with { IsScored = true }).Features[^5..].ToArray());
    }

    // Of the days 0 to 8, only 6 to 8 have a value from a week before their forecast.
    [Fact]
    public void A_run_and_a_prediction_compare_three_answers_on_the_rows_that_have_last_weeks_value()
    {
        var source = Squares(10);
        var rows = Loader.Load(Dataset(source) with { IsScored = true });
        var run = new ScoreCounter(new(), 1);
        var file = new NumberCounter(MeasuredFile.Read(source.Paths[0], Learned(source)).Measured!);
        for (var day = 0; day < rows.Count; day++)
        {
            run.Add([rows.Measured!.Labels[0].Scaled(10)], rows, day);
            file.Add([(day * day) + 10], day);
        }

        Assert.All([run.ToResult().Numbers![0].LastWeek!, file.ToScores()[0].LastWeek!], week =>
            Assert.Equal(new(3, (49 + 63 + 77) / 3, 5, 15), week with { ModelMae = Math.Round(week.ModelMae, 4) })
        );
    }

    [Fact]
    public void The_sums_of_a_trainer_without_last_weeks_values_leave_those_of_the_others()
    {
        var rows = Loader.Load(Dataset(Squares(10)));
        var counter = new NumberCounter(rows.Measured!);
        counter.Add([60], 7);
        var sums = counter.ToSums()[0];
        var both = (sums with { Week = null }).Plus(sums);

        Assert.Equal(new WeekScore(1, 63, 4, 15), both.Week?.ToScore());
        Assert.True(both.AreOf(2));
        Assert.False((sums with { Week = WeekSums.Plus(sums.Week, sums.Week) }).AreOf(1));
    }

    [Theory]
    [InlineData(9, 100, 6, null)]
    [InlineData(9, 100, 4, "last week's value (4.00)")]
    [InlineData(9, 29, 4, null)]
    [InlineData(9, 30, 4, "last week's value (4.00 against 5.00 on the 30 rows that have one)")]
    [InlineData(3, 100, 4, "the last value (3.00) and last week's value (4.00)")]
    public void A_doubt_names_each_rule_that_is_better(double last, int rows, double week, string? named)
    {
        var score = new NumberScore("kw", null, 100, 5, 6, null) { Last = new(last, last), LastWeek = new(rows, week, 5, last) };

        Assert.Equal(named is null ? null : $"kw: error 5.00, no better than {named}", score.Doubt);
    }

    [Fact]
    public void A_change_has_a_version_that_earlier_releases_refuse_and_needs_its_present_value()
    {
        var model = Learned(Squares(10));
        var plain = Squares(10) with { LearnsChange = false, HasHistory = false };

        Assert.Equal((4, 1), (model.Version, Learned(plain).Version));
        Assert.Throws<PayloadException>(() =>
            DescriptionText.ReadDescription(DescriptionText.Write(model with { Features = [.. model.Features.Skip(1)] }))
        );
        Assert.Equal(
            Loader.Load(Dataset(Squares(10)), model).Rows.Targets.ToArray(),
            Loader.Load(Dataset(plain), model).Rows.Targets.ToArray()
        );
        Assert.All([plain with { Ahead = null }, plain with { Lags = [], Calendar = ["hour"] }], source =>
            Assert.Contains("present value", Assert.Throws<DatasetException>(() => Loader.Load(Dataset(source), model)).Message)
        );
    }

    private SourceSpec Squares(int count, int daysApart = 1) =>
        Source(Enumerable.Range(0, count).Select(day => $"{At(day * daysApart * 1440)},{day * day}")) with
        {
            Ahead = TimeSpan.FromDays(1),
            LearnsChange = true,
            HasHistory = true,
        };

    private DataDescription Learned(SourceSpec source) =>
        DescriptionText.ReadDescription(DescriptionText.Write(DataDescription.Of([Loader.Survey(Dataset(source))])));
}
