using System.Globalization;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Playing;

/// <summary>Exports as programs write them. The long ones are read in several parts.</summary>
public sealed class RecordedRowsTests : IDisposable
{
    private const int Long = 9000;
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Trait("group", "all")]
    [InlineData("time", "yyyy-MM-dd'T'HH:mm:ss'Z'")]
    [InlineData("time", "dd.MM.yyyy HH:mm")]
    [InlineData("time", "dd'/'MM'/'yyyy HH:mm")]
    [InlineData("time", "M'/'d'/'yyyy h:mm tt")]
    [InlineData("stamp", "yyyyMMddHHmm")]
    [InlineData("date,time", "yyyy-MM-dd','HH:mm:ss")]
    [InlineData("year,month,day,hour,minute", "yyyy','M','d','H','m")]
    [InlineData("Date,Hour,Minute", "dd.MM.yyyy','H','m")]
    [InlineData("Date,Time", "yyyyMMdd','Hmm")]
    [InlineData("Time,Date", "h:mm tt','d MMMM yyyy")]
    [InlineData("ts", "seconds")]
    [InlineData("ts", "milliseconds")]
    [InlineData("time", "spreadsheet")]
    [InlineData("time", "offset")]
    public void Every_form_of_time_gives_the_same_rows(string header, string form)
    {
        using var rows = Open(
            Options(Enumerable.Range(0, Long).Select(row => $"{TextOf(TimeOf(row), form)},{row % 7}").Prepend($"{header},oil"))
        );

        Assert.Equal(["oil"], rows.Fields);
        Assert.Equal(Enumerable.Range(0, Long).Select(static row => (TimeOf(row), row % 7.0)), Read(rows));
        Assert.Equal(TimeSpan.FromMinutes(5), rows.Pace);
    }

    [Fact]
    public void Rows_in_any_order_and_doubled_ones_are_played_once_and_in_order()
    {
        var mixed = Enumerable.Range(0, Long + 100).Select(static row => row * 7919 % Long);
        var options = Options(mixed.Select(static row => $"{TimeOf(row):O},{row % 7}").Prepend("time,oil"));
        using var rows = Open(options);

        Assert.Equal(Enumerable.Range(0, Long).Select(static row => (TimeOf(row), row % 7.0)), Read(rows));
        Assert.Contains("Rows that repeat the time and all values of another row are left out: 100.", RecordingRemarks.Of(rows, options));
        Assert.Contains(rows.Notes, static note => note.StartsWith("press.csv:4: time steps back", StringComparison.Ordinal));
    }

    [Fact]
    public void The_hour_that_comes_twice_in_local_time_keeps_both_its_rows()
    {
        string[] lines = ["time,oil", "2026-10-25 01:30,4", "2026-10-25 02:30,1", "2026-10-25 02:30,3", "2026-10-25 03:30,2"];
        var back = TimeZoneInfo.TransitionTime.CreateFixedDateRule(DateTime.MinValue.AddHours(3), 10, 25);
        var forth = TimeZoneInfo.TransitionTime.CreateFixedDateRule(DateTime.MinValue.AddHours(2), 3, 29);
        var summer = TimeZoneInfo.AdjustmentRule.CreateAdjustmentRule(
            new(2026, 1, 1),
            new(2026, 12, 31),
            TimeSpan.FromHours(1),
            forth,
            back
        );
        var zone = TimeZoneInfo.CreateCustomTimeZone("plant", TimeSpan.FromHours(1), "plant", "winter", "summer", [summer]);

        using var rows = Open(Options(lines) with { Zone = zone });

        var first = new DateTimeOffset(2026, 10, 24, 23, 30, 0, TimeSpan.Zero);
        Assert.Equal([(first, 4), (first.AddHours(1), 1), (first.AddHours(2), 3), (first.AddHours(3), 2)], Read(rows));
    }

    [Fact]
    public void All_that_is_left_out_is_reported()
    {
        var lines = Enumerable
            .Range(0, 40)
            .Select(static row =>
                row switch
                {
                    10 => "10,never,press-1,,5",
                    20 => $"20,{TimeOf(row):O},press-1,,broken",
                    _ => $"{row},{TimeOf(row / 2):O},press-{row % 2},,{row % 7}",
                }
            );
        var options = Options(lines.Prepend("index,time,station,spare,oil")) with { HasOneDevice = true };
        using var rows = Open(options);

        var notes = string.Join('\n', RecordingRemarks.Of(rows, options));

        string[] expected =
        [
            "left out: 'index' (row number), 'station' (text)",
            "press.csv:12: column 'time' holds \"never\"",
            "press.csv:22: column 'oil' holds \"broken\"",
            "played in the order of the file: 18",
            "no value: 'spare'",
            "1 of 'oil'",
            "Shorter than two days: press",
        ];
        Assert.All(expected, part => Assert.Contains(part, notes, StringComparison.Ordinal));
        Assert.Equal(["oil"], rows.Fields);
    }

    [Fact]
    public void A_row_of_a_clock_that_was_not_set_is_left_out()
    {
        using var rows = Open(Options(["time,oil", "2026-03-02 00:00,4", "1970-01-01 00:02,1", "2026-03-02 00:05,3"]));

        Assert.Equal([(TimeOf(0), 4), (TimeOf(1), 3)], Read(rows));
        Assert.Contains(rows.Notes, static note => note.StartsWith("press.csv:3: column 'time' holds", StringComparison.Ordinal));
    }

    [Fact]
    public void A_date_that_can_be_read_in_two_ways_is_reported()
    {
        var options = Options(["time,oil", "03/04/2026 10:00,1", "03/04/2026 11:00,5"]);
        using var rows = Open(options);

        Assert.Contains(RecordingRemarks.Of(rows, options), static note =>
            note.Contains("is read as 4 March 2026", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("oil,load\n1,2\n3,1", "no column holds times")]
    [InlineData("time,oil\n10:00,2\n11:00,1", "without a date")]
    [InlineData("time,oil", "no rows")]
    [InlineData("time,note\n2026-03-02,fine", "no row has a time and a number")]
    public void A_file_that_cannot_be_played_is_refused(string text, string why) =>
        Assert.Contains(why, Assert.Throws<DatasetException>(() => Open(Options([text]))).Message, StringComparison.Ordinal);

    [Fact]
    public void A_file_has_the_rules_of_a_search_for_devices_and_junk()
    {
        var lines = Enumerable
            .Range(0, 200)
            .Select(static row =>
                $"{TimeOf(row):O},oven-{row % 2},{row % 7},{(row % 2 * 900) + (row / 9)},{row % 5},{99 - (row / 50)},{row % 3}"
            );

        using var rows = Open(Options(lines.Prepend("time,entity_id,heat,energy_kwh,linkquality,battery,orderNo")));

        Assert.Equal(["heat"], rows.Fields);
        Assert.Equal(2, rows.Devices.Count);
        Assert.EndsWith(
            "'energy_kwh' (counters), 'linkquality' (radio), 'battery' (battery), 'orderNo' (ids).",
            rows.Files[0].Notes[^1],
            StringComparison.Ordinal
        );
    }

    private static DateTimeOffset TimeOf(int row) => s_start.AddMinutes(5 * row);

    private static string TextOf(DateTimeOffset time, string form) =>
        form switch
        {
            "seconds" => $"{time.ToUnixTimeSeconds()}",
            "milliseconds" => $"{time.ToUnixTimeMilliseconds()}",
            "spreadsheet" => time.UtcDateTime.ToOADate().ToString(CultureInfo.InvariantCulture),
            "offset" => $"{time.ToOffset(TimeSpan.FromHours(time.Day < 20 ? 1 : 2)):O}",
            _ => time.ToString(form, CultureInfo.InvariantCulture),
        };

    private static RecordedRows Open(RecordingOptions options) => RecordedRows.Open(options, TestContext.Current.CancellationToken);

    private static (DateTimeOffset, double)[] Read(RecordedRows rows) => [.. rows.Read().Select(static row => (row.Time, row.Values[0]))];

    private RecordingOptions Options(IEnumerable<string> lines)
    {
        File.WriteAllLines(_folder["press.csv"], lines);
        return new([_folder["press.csv"]]);
    }
}
