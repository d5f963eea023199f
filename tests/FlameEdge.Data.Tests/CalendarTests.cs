using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Hour and weekday as features. 20 May 2025 was a Tuesday.</summary>
public sealed class CalendarTests : TimedFiles
{
    [Theory]
    [InlineData("2025-05-20 13:30", "2025-05-20 13:40", 13.5, 1)]
    [InlineData("2025-05-20T00:30:00+02:00", "2025-05-20T00:40:00+02:00", 0.5, 1)]
    [InlineData("20.05.2025 23:30 -07:00", "20.05.2025 23:40 -07:00", 23.5, 1)]
    [InlineData("20.05.2025 00:30 CEST", "20.05.2025 00:40 CEST", 0.5, 1)]
    [InlineData("2025-05-20 24:00 NZST", "2025-05-21 00:10 NZST", 0, 2)]
    [InlineData("2025-03-30T03:00+02:00", "2025-03-30T02:10+01:00", 3, 6)]
    [InlineData("5/20/25 1:30 PM", "5/20/25 1:40 PM", 13.5, 1)]
    [InlineData("20250520T1330", "20250520T1340", 13.5, 1)]
    [InlineData("202505201330", "202505201340", 13.5, 1)]
    [InlineData("1747747800000", "1747748400000", 13.5, 1)]
    [InlineData("45797.5625", "45797.569444", 13.5, 1)]
    [InlineData("1969-07-20 20:15", "1969-07-20 20:25", 20.25, 6)]
    [InlineData("2025-05-20,13:30", "2025-05-20,13:40", 13.5, 1, "date,time")]
    [InlineData("2025,5,20,13,30", "2025,5,20,13,40", 13.5, 1, "y,m,d,h,min")]
    public void Training_and_prediction_take_the_time_as_it_is_written(string now, string later, float hour, int day, string time = "at")
    {
        var source = Dated([$"{later},8", $"{now},7"], time);

        Assert.Equal([7, hour, day], Loader.Load(Dataset(source)).Features.ToArray());
        Assert.Equal([7, hour, day], MeasuredFile.Read(source.Paths[0], Learned(source)).Rows(1, 1).Numbers);
    }

    [Theory]
    [InlineData("0", "600")]
    [InlineData("13:30:00.2025", "13:40:00.2025")]
    public void Times_without_a_date_are_refused(string now, string later)
    {
        var source = Dated([$"{now},7", $"{later},8"]);
        var model = Learned(Dated(Steps(0, 1)));

        Assert.Contains("holds no dates", Refusal(source));
        Assert.Throws<DatasetException>(() => MeasuredFile.Read(source.Paths[0], model));
    }

    [Fact]
    public void A_single_day_is_read_in_the_order_of_the_training_files()
    {
        var model = Learned(Dated(["20/05/2025 13:30,7", "20/05/2025 13:40,8"]));

        Assert.Equal([7, 6, 0], MeasuredFile.Read(FileOf(["02/06/2025 06:00,7", "02/06/2025 06:10,7"]), model).Rows(0, 1).Numbers);
    }

    [Fact]
    public void A_file_on_another_clock_gets_a_warning_and_one_without_times_is_refused()
    {
        var model = Learned(Dated(Steps(0, 1)));

        Assert.Empty(MeasuredFile.Read(FileOf(["2025-05-20 13:30 MESZ,7"]), model).Warnings);
        Assert.Contains("in UTC", Assert.Single(MeasuredFile.Read(FileOf(["2025-05-20T13:30Z,7"]), model).Warnings));
        Assert.Contains("(at)", Assert.Throws<DatasetException>(() => MeasuredFile.Read(FileOf(["1,7"], "x,level"), model)).Message);
    }

    [Theory]
    [InlineData("-06:00", "2025-05-20T13:30-05:00", true)]
    [InlineData("-06:00", "2025-05-20 13:30", true)]
    [InlineData("-06:00", "2025-05-20T13:30Z", false)]
    [InlineData("-06:00", "20.05.2025 13:30 CEST", false)]
    [InlineData("-06:00", "1747747800", false)]
    [InlineData("+01:00", "2025-05-20T13:30+02:00", true)]
    [InlineData("+01:00", "2025-05-20T13:30+02:30", false)]
    [InlineData("+01:00", "2025-05-20T13:30+00:00", true)]
    [InlineData("+01:00 +02:00", "2025-05-20T13:30+00:00", false)]
    [InlineData("Z", "2025-05-20T13:30+02:00", false)]
    public void A_file_whose_offset_is_far_from_the_learned_ones_is_refused(string learned, string time, bool fits)
    {
        var offsets = learned.Split(' ');
        var model = Learned(
            Dated(offsets.SelectMany((offset, day) => new[] { $"2025-05-1{day}T13:30{offset},7", $"2025-05-1{day}T13:40{offset},8" }))
        );

        var refusal = Record.Exception(() => MeasuredFile.Read(FileOf([$"{time},7"]), model));

        Assert.Equal(fits ? null : true, refusal?.Message.Contains("--time-zone", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("2025-01-20T03:30Z", 21.5, 6)]
    [InlineData("2025-05-20T15:30+02:00", 8.5, 1)]
    [InlineData("1747747800", 8.5, 1)]
    [InlineData("2025-05-20 13:30", 13.5, 1)]
    public void A_named_zone_converts_times_with_an_offset(string time, float hour, int day)
    {
        var model = Learned(Dated(["2025-01-20T13:30-06:00,7", "2025-01-20T13:40-06:00,8"]));

        var file = MeasuredFile.Read(FileOf([$"{time},7"]), model, new() { Zone = TimeZoneInfo.FindSystemTimeZoneById("America/Chicago") });

        Assert.Equal([7, hour, day], file.Rows(0, 1).Numbers);
        Assert.Empty(file.Warnings);
    }

    [Fact]
    public void A_wrong_zone_is_refused_and_so_is_a_late_offset_in_a_long_file()
    {
        var model = Learned(Dated(["2025-01-20T13:30Z,7", "2025-01-20T13:40Z,8"]));
        var rows = Enumerable.Range(0, 30_000).Select(static row => $"{At(10 * row)}{(row < 29_999 ? "+01:00" : "-06:00")},7");
        var zone = TimeZoneInfo.FindSystemTimeZoneById("America/Chicago");

        var late = Assert.Throws<DatasetException>(() => MeasuredFile.Read(FileOf(rows), model));
        var wrong = Assert.Throws<DatasetException>(() => MeasuredFile.Read(FileOf(["2025-01-20T13:30Z,7"]), model, new() { Zone = zone }));

        Assert.Contains("its times are in UTC-06:00 and UTC+01:00, but the model has learned the hour in UTC;", late.Message);
        Assert.Contains("in America/Chicago its times are in UTC-06:00", wrong.Message);
    }

    private SourceSpec Dated(IEnumerable<string> rows, string time = "at") =>
        Source(rows, $"{time},level") with
        {
            Time = time.Split(','),
            Calendar = SourceSpec.CalendarParts,
        };

    private DataDescription Learned(SourceSpec source) =>
        DescriptionText.ReadDescription(DescriptionText.Write(DataDescription.Of([Loader.Survey(Dataset(source))])));
}
