using System.Text;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Messages as devices and loggers send them.</summary>
public sealed class PayloadReaderTests
{
    private const double None = double.NaN;

    private static TelemetrySettings Json(params string[] fields) => new() { Fields = [.. fields] };

    private static TelemetrySettings Csv() =>
        new()
        {
            Format = "csv",
            Columns = ["t", "note", "x"],
            Fields = ["x"],
            TimeField = "t",
            TimeUnitSeconds = 0.001,
        };

    [Fact]
    public void Json_paths_hold_a_value_or_samples()
    {
        var settings = Json("v.x", "v.y");
        settings.TimeField = "t";

        var samples = Assert.Single(Read(settings, """{ "t": 1500, "v": { "x": [1, 2.5], "y": [-3, 4e1] }, "other": "text" }""").Samples);

        Assert.Equal(1.5, samples.TimeSeconds);
        Assert.Equal(
            [
                [1, 2.5],
                [-3, 40],
            ],
            samples.Fields
        );
        Assert.Equal(
            [
                [7.0],
            ],
            Assert.Single(Read(Json("x"), """{"x":7}""").Samples).Fields
        );
        Assert.Equal(
            [
                [8.0],
            ],
            Assert.Single(Read(Json("Line 4.Oven.Temp"), """{"Line 4.Oven.Temp":8}""").Samples).Fields
        );
    }

    [Fact]
    public void Texts_and_truth_values_are_numbers_and_null_is_a_missing_one()
    {
        var samples = Assert.Single(
            Read(Json("a", "b", "c", "d", "e", "f"), """{"a":"31.5","b":true,"c":null,"d":" -1e2 ","e":"OFF","f":"nan"}""").Samples
        );

        Assert.Equal(
            [
                [31.5],
                [1],
                [None],
                [-100],
                [0],
                [None],
            ],
            samples.Fields
        );
        Assert.Equal(
            [
                [1, None, 3],
            ],
            Assert.Single(Read(Json("a"), """{"a":[1,null,3]}""").Samples).Fields
        );
    }

    [Fact]
    public void What_python_and_c_write_is_read_though_json_lacks_it()
    {
        var samples = Assert.Single(Read(Json("a", "b", "nan"), """{"a":NaN,"note":"NaN, \"nan","b":[1,nan],"nan":3,}""").Samples);

        Assert.Equal(
            [
                [None, None],
                [1, None],
                [3, 3],
            ],
            samples.Fields
        );
        Assert.Equal(
            [
                [None, -1, None],
            ],
            Assert.Single(Read(Json("a"), """{"a":[-nan,-1,-NaN]}""").Samples).Fields
        );
    }

    [Fact]
    public void An_array_of_phases_stands_beside_an_array_of_samples()
    {
        var samples = Assert.Single(
            Read(Json("volt.0", "volt.1", "volt.2", "sound"), """{"volt":[229.9,230.4,231.2],"sound":[5,6,7,8]}""").Samples
        );

        Assert.Equal(
            [
                [229.9, 229.9, 229.9, 229.9],
                [230.4, 230.4, 230.4, 230.4],
                [231.2, 231.2, 231.2, 231.2],
                [5, 6, 7, 8],
            ],
            samples.Fields
        );
    }

    [Theory]
    [InlineData("{\"x\":1}\n{\"x\":2}\r\n{\"x\":3}\n")]
    [InlineData("[{\"x\":1},{\"x\":2},{\"x\":3}]")]
    [InlineData("{\"x\":1}{\"x\":[2,3]}\0")]
    [InlineData("\uFEFF [{\"x\":1}] [{\"x\":2},{\"x\":3}] ")]
    public void Several_objects_in_one_message_are_several_samples(string payload)
    {
        var (samples, faults) = Read(Json("x"), payload);

        Assert.Equal([1.0, 2, 3], samples.SelectMany(found => found.Fields[0]));
        Assert.Empty(faults);
    }

    [Fact]
    public void One_object_that_cannot_be_read_takes_nothing_from_the_others()
    {
        var (samples, faults) = Read(Json("x"), "{\"x\":1}\n{\"y\":2}\n{\"y\":2}\n{\"x\":3}\n{\"x\":");

        Assert.Equal([1.0, 3], samples.SelectMany(found => found.Fields[0]));
        Assert.Equal((2, 1), (faults["x"].Count, faults[""].Count));
    }

    [Theory]
    [InlineData("\"2026-01-05T08:00:11Z\"", 1767600011.0)]
    [InlineData("\"2026-01-05T08:00:11.250Z\"", 1767600011.25)]
    [InlineData("\"2026-01-05T08:00:11.250000000Z\"", 1767600011.25)]
    [InlineData("\"2026-01-05T10:00:11+02:00\"", 1767600011.0)]
    [InlineData("\"2026-01-05 08:00:11\"", 1767600011.0)]
    [InlineData("\"1767600011000\"", 1767600011.0)]
    [InlineData("1767600011000", 1767600011.0)]
    [InlineData("null", null)]
    public void A_time_is_iso_8601_or_a_number(string time, double? seconds)
    {
        var settings = Json("x");
        settings.TimeField = "at";

        Assert.Equal(seconds, Assert.Single(Read(settings, $$"""{"at":{{time}},"x":1}""").Samples).TimeSeconds);
    }

    [Fact]
    public void The_label_of_each_message_comes_along()
    {
        var settings = Json("x");
        settings.Classes = ["ok", "3"];
        settings.Label.Field = "machine.status";

        var (samples, _) = Read(
            settings,
            """{"x":1,"machine":{"status":"ok"}}{"x":1,"machine":{"status":3}}{"x":1,"machine":{"status":null}}{"x":1}"""
        );

        Assert.Equal(["ok", "3", null, null], samples.Select(found => found.Label));
    }

    [Theory]
    [InlineData("""{"temp":"warm"}""", "temp", "'\"warm\"'", "not a number")]
    [InlineData("""{"Temp":21,"hum":40}""", "temp", "did you mean 'Temp'?", "Temp, hum")]
    [InlineData("""{"temp":[]}""", "temp", "empty array", "null")]
    [InlineData("""{"temp":null}""", "temp", "null", "no other value")]
    [InlineData("""{"temp":1e39}""", "temp", "1e39", "not a number")]
    [InlineData("""{"temp":{"c":21}}""", "temp", "{\"c\":21}", "not a number")]
    [InlineData("""{"temp":NaN}""", "temp", "null or empty", "no other value")]
    [InlineData("""{"temp":Infinity}""", "", "not JSON", "Infinity}")]
    [InlineData("21,5", "", "'21,5'", "send a number")]
    [InlineData("[1,2]", "", "not an object", "topics")]
    [InlineData("", "", "empty", "")]
    [InlineData("""{"temp":[[[[[[[[[[[[[[[[[[1]]]]]]]]]]]]]]]]]]}""", "", "not JSON", "")]
    public void A_fault_names_the_field_what_came_and_the_remedy(string payload, string field, string came, string remedy)
    {
        var (samples, faults) = Read(Json("temp"), payload);

        Assert.Empty(samples);
        var (name, (_, why)) = Assert.Single(faults);
        Assert.Equal(field, name);
        Assert.Contains(came, why, StringComparison.Ordinal);
        Assert.Contains(remedy, why, StringComparison.Ordinal);
    }

    [Fact]
    public void Arrays_of_different_lengths_are_refused() =>
        Assert.Contains("has 2 samples", Read(Json("a", "b"), """{"a":[1,2],"b":[1,2,3]}""").Faults["a"].Why, StringComparison.Ordinal);

    [Theory]
    [InlineData("250,ok,1.5\r\n500,\"well\", -2\n")]
    [InlineData("t,note,x\n250,ok,1.5\n500,ok,-2")]
    [InlineData("T, Note, X,\n250,ok,1.5,\n500,ok,\"-2\",")]
    [InlineData("250,ok,1.5\n\n \r\n500,ok,-2\n\n")]
    [InlineData("t;note;x\n250;ok, but warm;1.5\n500;;-2")]
    [InlineData("t\tnote\tx\t\n250\tok\t1.5\t\n500\t\t-2\t")]
    public void Csv_has_a_line_per_sample(string payload)
    {
        var samples = Assert.Single(Read(Csv(), payload).Samples);

        Assert.Equal(0.25, samples.TimeSeconds);
        Assert.Equal(
            [
                [1.5, -2],
            ],
            samples.Fields
        );
    }

    [Fact]
    public void Lines_of_csv_under_different_labels_are_apart()
    {
        var settings = Csv();
        settings.Classes = ["good", "bad"];
        settings.Label.Field = "note";

        var (samples, _) = Read(settings, "0,good,1\n1000,good,\n2026-01-05T08:00:11Z,bad,3\n");

        // Each line has both.
        Assert.Equal([("good", 0.0), ("bad", 1767600011.0)], samples.Select(found => (found.Label!, found.TimeSeconds!.Value)));
        Assert.Equal(
            [
                [1, None],
                [3],
            ],
            samples.Select(found => found.Fields[0])
        );
    }

    [Theory]
    [InlineData("1 2 3", "", "'1 2 3'", "commas")]
    [InlineData("1;2;21,5", "x", "'21,5' in line 1", "decimal point")]
    [InlineData("1,2", "", "names 3: t, note, x", "correct 'columns'")]
    [InlineData("1,2,3,4", "", "'1,2,3,4'", "commas")]
    [InlineData("1,2,three", "x", "'three' in line 1", "decimal point")]
    [InlineData("1,2,3\n1,2,Infinity", "x", "'Infinity' in line 2", "decimal point")]
    [InlineData("05.01.2026,2,3", "t", "'05.01.2026'", "ISO 8601")]
    [InlineData("1,2,3\n\n1,2", "", "line 3", "commas")]
    public void A_fault_of_csv_names_the_line(string payload, string field, string came, string remedy)
    {
        var (samples, faults) = Read(Csv(), payload);

        Assert.Empty(samples);
        Assert.Contains(came, faults[field].Why, StringComparison.Ordinal);
        Assert.Contains(remedy, faults[field].Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_decimal_comma_separates_no_values()
    {
        var (samples, faults) = Read(
            new()
            {
                Format = "csv",
                Columns = ["note", "x"],
                Fields = ["x"],
            },
            "ok;21,5"
        );

        Assert.Empty(samples);
        Assert.Contains("'21,5'", faults["x"].Why, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("21.5", 21.5)]
    [InlineData(" \"21.5\"\n", 21.5)]
    [InlineData("ON", 1.0)]
    [InlineData("""{"temperature":"21.5","battery":80}""", 21.5)]
    [InlineData("unavailable", None)]
    [InlineData("21,5", null)]
    [InlineData("""{"humidity":40}""", null)]
    [InlineData("{", null)]
    public void A_topic_of_one_field_brings_its_value(string payload, double? value)
    {
        var settings = Json("temperature");
        settings.Topics["temperature"] = "home/kitchen/temperature";
        var faults = new PayloadFaults();

        Assert.Equal(value, new PayloadReader(settings).ReadValue(0, Encoding.UTF8.GetBytes(payload), faults));
        Assert.Equal(value is null ? ["temperature"] : [], faults.All.Select(fault => fault.Field));
    }

    internal static (IReadOnlyList<TelemetrySamples> Samples, IReadOnlyDictionary<string, (long Count, string Why)> Faults) Read(
        TelemetrySettings settings,
        string payload
    )
    {
        var faults = new PayloadFaults();
        var samples = new PayloadReader(settings).Read("a/b", Encoding.UTF8.GetBytes(payload), faults);
        return (samples, faults.All.ToDictionary(fault => fault.Field, fault => (fault.Count, fault.Why), StringComparer.Ordinal));
    }
}
