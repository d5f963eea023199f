using CsCheck;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Data;

/// <summary>Forms of time. Each case has rows that are one hour apart.</summary>
public class TimeFormsTests : TimedFiles
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);

    [Theory]
    [InlineData("2024022822;2024022823;2024022900;2024022901")]
    [InlineData("2024022823;2024022824;2024022901")]
    [InlineData("202412312230;202412312330;202501010030")]
    [InlineData("20241231233015;20250101003015;20250101013015")]
    [InlineData("20241231T2330;20250101T0030;20250101T0130")]
    [InlineData("2024123123:50;2025010100:50;2025010101:50")]
    [InlineData("31.12.2024 23:00;31.12.2024 24:00;01.01.2025 01:00")]
    [InlineData("2024-12-31T23:00:00+01:00;2024-12-31T24:00:00+01:00;2025-01-01T01:00:00+01:00")]
    [InlineData("2024-12-31 22:24:00;2024-12-31 23:24:00;2025-01-01 00:24:00")]
    [InlineData("2025-10-26 01:00 CEST;2025-10-26 02:00 CEST;2025-10-26 02:00 CET;2025-10-26 03:00 CET")]
    [InlineData("3/9/2025 12:00 AM EST;3/9/2025 1:00 AM EST;3/9/2025 3:00 AM EDT")]
    [InlineData("30/03/2025 00:00 GMT;30/03/2025 02:00 BST;30/03/2025 03:00 BST")]
    [InlineData("2025-10-26 02:00:00 +0200 CEST;2025-10-26 02:00:00 +0100 CET;2025-10-26 03:00:00 +0100 CET")]
    [InlineData("2025-10-26 02:00 (UTC+2);2025-10-26 02:00 (UTC+01:00);2025-10-26 03:00 (UTC+1)")]
    [InlineData("2025-01-05 10:00 Asia/Tokyo;2025-01-05 11:00 Asia/Tokyo")]
    [InlineData("2025-01-05 00:00-01:00;2025-01-05 01:00-02:00;2025-01-05 02:00-03:00;2025-01-05 03:00-04:00")]
    [InlineData("2025-11-02T01:00-04:00;2025-11-02T01:00-05:00;2025-11-02T02:00-05:00")]
    [InlineData("13.01.2025 22:00 - 23:00;13.01.2025 23:00 - 24:00;14.01.2025 00:00 - 01:00")]
    [InlineData("26/10/2025 02:00 (CEST) - 26/10/2025 02:00 (CET);26/10/2025 02:00 (CET) - 26/10/2025 03:00 (CET)")]
    [InlineData("2025-01-05T10:00Z/2025-01-05T11:00Z;2025-01-05T11:00Z/2025-01-05T12:00Z")]
    [InlineData("13.01.2025 - 23:00;14.01.2025 - 00:00")]
    [InlineData("04.06.2025 23:00 +02:00;05.06.2025 00:00 +02:00;05.06.2025 01:00 +02:00")]
    [InlineData("26/10/2025 02:00:00+0200;26/10/2025 02:00:00+0100")]
    [InlineData("06/04/2025 23:00 -04:00;06/05/2025 00:00 -04:00")]
    [InlineData("\"4.6.2025, 23:00:00\";\"5.6.2025, 00:00:00\"")]
    [InlineData("\"04.06.2025 23:00:00,250\";\"05.06.2025 00:00:00,250\"")]
    [InlineData("04.06.2025T23:00:00Z;05.06.2025T00:00:00Z")]
    [InlineData("23:00 04/06/2025;00:00 05/06/2025")]
    [InlineData("04-06-25 23:00;05-06-25 00:00")]
    [InlineData("06-04-25 23:00;06-05-25 00:00")]
    [InlineData("25-06-04 23:00;25-06-05 00:00")]
    [InlineData("25/06/30 23:00;25/07/01 00:00")]
    [InlineData("1735862400;1735866000000;1735869600000000;1735873200000000000")]
    public void A_column_of_times_is_found_and_read(string times)
    {
        var cells = times.Split(';');
        var source = Source(cells.Select((time, level) => $"{time},{level}")) with { Ahead = s_hour };

        Assert.Equal(Following(Enumerable.Range(0, cells.Length - 1)), Pairs(source));
    }

    [Fact]
    public void Midnight_may_stand_in_a_column_of_its_own()
    {
        var source = Source(["30.06.2025,23:00,0", "30.06.2025,24:00,1", "01.07.2025,01:00,2"], "day,end,level");

        Assert.Equal(Following(0, 1), Pairs(source with { Ahead = s_hour, Time = ["day", "end"] }));
    }

    [Fact]
    public void Day_and_month_are_told_apart_in_a_file_with_the_newest_row_first()
    {
        var source = Source(["2/3/2025,3", "1/3/2025,2", "28/2/2025,1"]) with { Ahead = TimeSpan.FromDays(1) };
        var unclear = Source(["5/3/2025,3", "4/3/2025,2", "3/3/2025,1"]) with { Ahead = TimeSpan.FromDays(1) };

        Assert.Equal(Following(1, 2), Pairs(source));
        Assert.Equal(Following(1, 2), Pairs(unclear));
    }

    [Fact]
    public void Days_of_a_spreadsheet_are_found_in_a_file_with_the_newest_row_first()
    {
        var source = Source(["45800.5,2", "45800.25,1", "45800,0"], "date,level") with { Ahead = 6 * s_hour };

        Assert.Equal(Following(0, 1), Pairs(source));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1000)]
    [InlineData(1_000_000_000)]
    public void A_first_row_of_1970_decides_neither_column_nor_unit(long unit)
    {
        var rows = Enumerable.Range(0, 20).Reverse().Select(step => $"{(1_750_000_000 + (600L * step)) * unit},{step}").Prepend("0,99");

        Assert.Equal(Following(Enumerable.Range(0, 19)), Pairs(Source(rows, "t,level")));
    }

    [Theory]
    [InlineData("sensor restarted", "column 'at' holds \"sensor restarted\", which is not a time")]
    [InlineData("2025-02-30 10:00", "column 'at' holds \"2025-02-30 10:00\", which is not a time")]
    [InlineData("", "column 'at' holds no time")]
    public void A_cell_that_is_no_time_is_named_with_its_line(string cell, string fault) =>
        Assert.Contains($".csv:2: {fault}; 1 of 5 rows have none", Warnings(Source(Steps(0, 1, 2, 3).Prepend($"{cell},9"))));

    [Fact]
    public void A_column_without_times_is_refused_with_its_first_cell() =>
        Assert.Contains(
            ".csv:2: column 'at' holds \"early\", which is not a time",
            Refusal(Source(["early,1", "late,2"]) with { Time = ["at"] })
        );

    [Fact]
    public void Any_text_is_a_time_or_not_without_an_error()
    {
        string[] pieces = ["2025-01-05", "20250105", " ", "T", "24:00", ":00", " - ", "-", "/", "+1", "UTC", "CET", "(", ")", "PM", "9999"];

        Gen.Int[0, pieces.Length - 1]
            .Array[0, 9]
            .Select(places => string.Concat(places.Select(place => pieces[place])))
            .Seeded()
            .Sample(
                text => !TimeStamps.IsTime(text) || text.Any(char.IsAsciiDigit) || text.Contains("PM", StringComparison.Ordinal),
                iter: 2000,
                threads: 1
            );
    }
}
