using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Playing.Reading.Exports;

namespace FlameEdge.Tests.Live.Playing;

/// <summary>In these files, <c>|</c> ends a line, and <c>@</c> is the day.</summary>
public sealed class LongExportTests : IDisposable
{
    private const string Day = "2026-03-02T";
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData("time,tag,value|@02:00,oil,6|@01:00,oil,5.5|@01:00,oil,5.5|@01:00:02,load,1|@02:00:01,load,2")]
    [InlineData("sep=;|Series;time;Value|oil;@01:00;5,5 °C|oil;@02:00;6 °C|load;@01:00;1 kW|load;@02:00;2 kW")]
    [InlineData("Plant 7||time,TagName,Value,Unit|@01:00,oil,5.5,C|@01:00,load,1,kW|,,,|@02:00,oil,6,C|@02:00,load,2,kW")]
    public void Each_tag_becomes_a_column(string export) => Assert.Equal("time,load,oil|@01:00:00,1,5.5|@02:00:00,2,6|", TableOf(export));

    [Fact]
    public void Tables_of_InfluxDB_may_have_different_columns() =>
        Assert.Equal(
            "_time,device,mode,oil|@01:00:00Z,a,run,5|@02:00:00Z,b,,7|",
            TableOf(
                "#group,false,false,false,false,true,true|,result,table,_time,_value,_field,pump|,,0,@01:00Z,run,mode,a||"
                    + "#datatype,string|,result,table,_start,_time,_field,_value,pump,unit|"
                    + ",,1,@00:00Z,@01:00Z,oil,5,a,C|,,2,@00:00Z,@02:00Z,oil,7,b,C"
            )
        );

    [Fact]
    public void A_text_lasts_but_a_polled_number_and_a_bad_value_are_missing() =>
        Assert.Equal(
            "time,load,mode,oil|@01:00:00,1,run,5|@02:00:00,,run,6|@03:00:00,1,run,4|@04:00:00,2,run,|",
            TableOf(
                "time,tag,value,quality|@01:00,mode,run,|@01:00,oil,5,|@02:00,oil,6,|@03:00,oil,4,|"
                    + "@01:00,load,1,Good|@02:00,load,0,Bad|@03:00,load,1,Good|@04:00,load,2,Good"
            )
        );

    [Theory]
    [InlineData("time,name,value,oil|@01:00,a,1,5.5|@02:00,a,2,4.5")]
    [InlineData("part,name,value|x,a,1|y,a,2")]
    public void A_plain_table_stays_as_it_is(string table) => Assert.Equal(table, TableOf(table));

    [Theory]
    [InlineData("time,tag,value|@01:00,power,900 W|@02:00,power,1.2 kW", "earlier values are in W")]
    [InlineData("time;tag;value|@01:00;oil;1,234", "--decimal")]
    [InlineData("time,tag,value,pump|@01:00,oil,1,a|@01:00,oil,2,b", "column 'pump'")]
    public void An_export_that_would_be_misread_is_refused(string export, string part) =>
        Assert.Contains(part, Assert.Throws<DatasetException>(() => TableOf(export)).Message, StringComparison.Ordinal);

    [Fact]
    public void Entities_are_devices_without_junk_and_with_their_states()
    {
        using var rows = Open(
            Write(
                "entity_id,state,last_changed|sensor.heat,unavailable,@00:00Z|sensor.heat,20.5,@01:00Z|sensor.a_battery,99,@01:00Z|"
                    + "sensor.energy,1,@01:00Z|sensor.energy,2,@02:00Z|sensor.energy,4,@03:00Z|"
                    + "weather.home,rainy,@01:00Z|binary_sensor.leak,off,@02:00Z"
            )
        );

        Assert.Equal(["sensor.heat", "binary_sensor.leak"], rows.Devices.Select(static device => device.Name));
        Assert.Equal(["state"], rows.Fields);
        Assert.Equal("binary_sensor.leak", Assert.Single(rows.States).Name);
        Assert.Contains(rows.Notes, static note => note.Contains("'sensor.a_battery' (battery)", StringComparison.Ordinal));
    }

    [Fact]
    public void Tags_stay_devices_if_the_user_names_their_column()
    {
        using var rows = Open(Write("time,tag,value|@01:00,a,1.5|@01:00,b,2.5") with { Device = "tag" });

        Assert.Equal(["a", "b"], rows.Devices.Select(static device => device.Name));
    }

    [Theory]
    [InlineData("02 03 2026 23:00", "03 03 2026 00:00", null, 3, true)]
    [InlineData("12 03 2026 23:00", "13 03 2026 00:00", null, 3, false)]
    [InlineData("12/03/26 23", "13/03/26 00", null, 3, false)]
    [InlineData("02/03/26 23", "3/3/26 0", "MM/DD/YY HH", 2, false)]
    [InlineData("02032026", "03032026", "%d%m%Y", 3, false)]
    public void A_date_is_read_and_a_guess_is_reported(string first, string second, string? format, int month, bool isGuess)
    {
        using var rows = Open(Write($"time,oil|{first},5.5|{second},4.5") with { TimeFormat = TimeFormat.Of(format) });

        Assert.Equal((2L, 2026, month, isGuess), (rows.Count, rows.First.Year, rows.First.Month, rows.Files[0].Times.Guess is not null));
    }

    [Theory]
    [InlineData("")]
    [InlineData("dd/mm/yyyy")]
    [InlineData("dd/MM/yyyy hh:mm")]
    [InlineData("dd/MM/yyyy 'HH")]
    public void A_format_that_loses_a_part_of_the_time_is_refused(string format) =>
        Assert.Throws<TopologyException>(() => TimeFormat.Of(format));

    [Theory]
    [InlineData("No Failure", "Failure")]
    [InlineData("fault-free", "no flow")]
    [InlineData("running", "bearing fault")]
    public void The_rarer_label_can_be_the_sound_one(string sound, string fault)
    {
        using var rows = Open(
            Write($"time,tag,value,state|@01:00,oil,5,{sound}|@02:00,oil,9,{fault}|@03:00,oil,8,{fault}") with
            {
                Label = "state",
            }
        );

        Assert.Equal(2, Assert.Single(LabelledFaults.Of(rows, null, [])).From.Hour);
    }

    private static RecordedRows Open(RecordingOptions options) => RecordedRows.Open(options, TestContext.Current.CancellationToken);

    private RecordingOptions Write(string text)
    {
        File.WriteAllText(_path, text.Replace('|', '\n').Replace("@", Day, StringComparison.Ordinal));
        return new([_path]);
    }

    private string TableOf(string export)
    {
        using var tables = new TemporaryTables(ExportUse.Showing);
        var (path, _) = tables.Of(_path, Write(export), TestContext.Current.CancellationToken);
        return File.ReadAllText(path).Replace('\n', '|').Replace(Day, "@", StringComparison.Ordinal);
    }
}
