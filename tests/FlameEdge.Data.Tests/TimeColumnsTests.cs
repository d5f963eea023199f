using System.Globalization;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>The search for the time's columns. The level counts the hours from Sunday, 22 March 2026.</summary>
public class TimeColumnsTests : TimedFiles
{
    private const int Hours = 60;

    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);

    public static TheoryData<string, string> Forms { get; } =
        new()
        {
            { "Date,Time", "{0:yyyy-MM-dd},{0:HH:mm:ss}" },
            { "Time,Date", "{0:h tt},{0:M/d/yyyy}" },
            { "Date,Time", "{0:d MMMM yyyy},{0:H:mm}" },
            { "Date,Time", "{0:dd/MM/yyyy},{0:HH.mm.ss}" },
            { "Date,Time", "{0:yyyy-MM-dd} 00:00:00,1899-12-30 {0:HH:mm:ss}" },
            { "Date,Time", "{0:yyyyMMdd},{0:HHmm}" },
            { "Date,Time", "{0:yyyy-MM-dd},{0:%H}00" },
            { "Date,Time", "{3:0},{4:0.000000}" },
            { "Date,Hour", "{0:dd/MM/yyyy},{0:%H}" },
            { "Date,Hour", "{0:yyyyMMdd},{0:%H}" },
            { "Hour ending,Date", "{2},{1:yyyy-MM-dd}" },
            { "year,month,day,hour", "{0:yyyy,M,d,H}" },
            { "Jahr,Monat,Tag,Stunde", "{0:yy,M,d,H}" },
            { "Year,Month,Day,Time", "{0:yyyy,M,d,HH:mm}" },
            { "Year,Month,Day,Time", "{0:yyyy,M,d,HHmm}" },
            { "time", "{5:0.000000}" },
            { "time", "{5:0.00000}" },
            { "time", "{0:d.M.yyyy H.mm}" },
            { "exported,from,to", "2026-05-04 10:30,{0:s},2026-05-04 10:30" },
            { "date,time", "{0:yyyy-MM-dd},{0:s}" },
        };

    [Theory]
    [MemberData(nameof(Forms))]
    public void Each_form_gives_the_hour_and_the_later_value_of_each_row(string header, string form)
    {
        var data = Loader.Load(Dataset(Hourly(RowsOf(form), header) with { Calendar = ["hour"] }));

        Assert.Equal(Enumerable.Range(0, Hours - 1).SelectMany(static hour => new float[] { hour, hour % 24 }), data.Features.ToArray());
        Assert.Equal(Enumerable.Range(1, Hours - 1), data.Measured!.Values.ToArray().Select(static level => (int)level));
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public void A_file_to_predict_may_have_another_form_than_the_learned_one(string header, string form)
    {
        var report = Loader.Survey(Dataset(Hourly(RowsOf("{0:s}"), "time") with { Lags = [TimeSpan.Zero, s_hour] }));

        var file = MeasuredFile.Read(FileOf(RowsOf(form), $"{header},level"), Models.Description.DataDescription.Of([report]));

        Assert.Equal([float.NaN, .. Enumerable.Range(0, Hours - 1).Select(static hour => (float)hour)], OlderLevels(file));
    }

    [Fact]
    public void The_hour_in_a_row_of_each_day_is_a_measurement()
    {
        var source = Source(Enumerable.Range(1, 20).Select(static day => $"2026-03-{day:00},{day * 7 % 24},{day}"), "date,hour,level");

        Assert.Equal(["date"], Loader.Survey(Dataset(source with { Ahead = TimeSpan.FromDays(1) })).Time);
    }

    [Fact]
    public void A_choice_among_several_times_is_reported() =>
        Assert.Contains("the time is taken from 'from', not 'to'", Warnings(Hourly(RowsOf("{0:s},{1:s}"), "from,to")));

    [Fact]
    public void A_time_of_day_without_its_date_is_refused()
    {
        var rows = RowsOf("{0:yyyy-MM-dd},{0:HH:mm}").Select(static (row, hour) => hour % 24 == 0 ? row : row["yyyy-MM-dd".Length..]);

        Assert.Contains(":3: column 'Date' and 'Time' holds \"01:00\", which is not a time", Refusal(Hourly(rows, "Date,Time")));
    }

    [Fact]
    public void A_clock_of_twelve_hours_without_AM_and_PM_is_refused() =>
        Assert.Contains(":3: the hours run from 1 to 12", Refusal(Hourly(RowsOf("{0:yyyy-MM-dd hh:mm}"), "time")));

    [Fact]
    public void Whole_day_numbers_are_days()
    {
        var source = Source(Enumerable.Range(0, 14).Select(static day => $"{46083 + day},{day}"), "Date,level");

        var data = Loader.Load(Dataset(source with { Ahead = TimeSpan.FromDays(1), Calendar = ["weekday"] }));

        Assert.Equal(Enumerable.Range(0, 13).SelectMany(static day => new float[] { day, day % 7 }), data.Features.ToArray());
    }

    [Fact]
    public void Hours_that_come_again_with_another_remark_are_one_series()
    {
        var rows =
            from hour in Enumerable.Range(0, 200)
            from weather in hour % 5 == 0 ? ["rain", "mist"] : (string[])["rain"]
            select $"{At(60 * hour)},{weather},{hour * 7 % 11}";

        Assert.DoesNotContain("series", Warnings(Hourly(rows, "at,weather")));
    }

    private static IEnumerable<string> RowsOf(string form) =>
        from hour in Enumerable.Range(0, Hours)
        let time = new DateTime(2026, 3, 22).AddHours(hour)
        let before = time.AddHours(-1)
        let days = time.ToOADate()
        select string.Format(CultureInfo.InvariantCulture, form, time, before, before.Hour + 1, (int)days, days % 1, days) + $",{hour}";

    private SourceSpec Hourly(IEnumerable<string> rows, string header) => Source(rows, $"{header},level") with { Ahead = s_hour };
}
