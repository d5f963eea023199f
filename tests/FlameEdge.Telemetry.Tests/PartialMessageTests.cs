using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Messages that lack some of the fields, or all of them.</summary>
public sealed class PartialMessageTests
{
    private const string Tank = """ "filter":"tanks/+", "deviceLevel":1, "fields":["level","flow","ph"] """;

    [Theory]
    [InlineData("""{"flow":2}""", "- 2 -")]
    [InlineData("""{"level":null,"ph":7}""", "NaN - 7")]
    [InlineData("""{"level":[1,2],"ph":7}""", "1,2 - 7,7")]
    [InlineData("""{"level":"error","flow":2,"ph":[]}""", "NaN 2 NaN")]
    [InlineData("""{"level":[1,"?",3]}""", "1,NaN,3 - -")]
    public void One_value_makes_a_sample(string payload, string sample)
    {
        var reader = PlayedReader.Of(Tank);

        Assert.Equal([sample], reader.Show(payload, "tanks/t1"));
        Assert.Empty(reader.Last.All);
        Assert.Empty(reader.Last.WithoutSamples);
    }

    [Theory]
    [InlineData("""{"level":null,"flow":NaN,"ph":"unavailable"}""", 0b111, "level")]
    [InlineData("""{"flow":null,"ph":"broken"}""", 0b110, "ph")]
    [InlineData("""{"rssi":-70}""", 0, "level")]
    [InlineData("""{"level":""", 0, "")]
    public void A_message_without_a_value_is_one_fault_and_names_its_device(string payload, ulong missing, string field)
    {
        var reader = PlayedReader.Of(Tank);

        Assert.Empty(reader.Read(payload, "tanks/t1"));
        Assert.Equal([("t1", new FieldSigns(0, missing))], reader.Last.WithoutSamples);
        Assert.Equal(field, reader.Fault.Field);
    }

    [Theory]
    [InlineData("\"fields\":[\"level\"]", "nan")]
    [InlineData("\"fields\":[\"level\"]", "error")]
    [InlineData("\"fields\":[\"level\"],\"format\":\"csv\",\"columns\":[\"n\",\"level\"]", "1,\n2,nan")]
    [InlineData("\"fields\":[\"level\"],\"format\":\"csv\",\"columns\":[\"n\",\"level\"]", "1,error")]
    public void A_bare_value_or_a_line_without_a_number_is_missing(string keys, string payload)
    {
        var reader = PlayedReader.Of($"\"deviceLevel\":1,{keys}");

        Assert.Empty(reader.Read(payload));
        Assert.Equal([("b", new FieldSigns(0, 1))], reader.Last.WithoutSamples);
        Assert.NotEmpty(reader.Fault.Why);
    }

    [Fact]
    public void An_unreadable_cell_leaves_the_others_of_its_line()
    {
        var reader = PlayedReader.Of(""" "format":"csv", "columns":["a","b"], "fields":["a","b"] """);

        Assert.Equal(["1,3 NaN,4"], reader.Show("1,ERR\n3,4"));
        Assert.Contains("field 'b' holds 'ERR' in line 1", Assert.Single(reader.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void Text_in_a_measured_label_asks_for_the_classes()
    {
        var reader = PlayedReader.Of(""" "fields":["rpm"], "label":{"field":"mode"} """);

        Assert.Equal(["9 NaN"], reader.Show("""{"rpm":9,"mode":"idle"}"""));
        Assert.Contains("list them under 'classes'", Assert.Single(reader.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("flow", """{"level":1,"Flow":2}""", "Flow")]
    [InlineData("flow", """{"level":1,"pump":{"flow":2}}""", "pump.flow")]
    [InlineData("uplink.decoded.flow", """{"level":1,"uplink":{"decoded":{"slot":1,"flows":2}}}""", "uplink.decoded.flows")]
    public void A_misspelled_field_gets_its_suggestion_with_the_first_message(string field, string payload, string meant)
    {
        var reader = PlayedReader.Of($$""" "fields":["level","{{field}}"] """);

        reader.Read(payload);
        Assert.Contains($"no field '{field}' (did you mean '{meant}'?)", Assert.Single(reader.Warnings), StringComparison.Ordinal);

        reader.Read(payload);
        Assert.Single(reader.Warnings);
    }

    [Fact]
    public void A_field_that_comes_seldom_gets_no_warning_and_one_that_never_comes_gets_one()
    {
        var reader = PlayedReader.Of(""" "fields":["zone.t1","zone.t2","zone.wind"] """);

        for (var message = 1; message <= 30; message++)
        {
            reader.Read(message == 6 ? """{"zone":{"t2":1}}""" : """{"zone":{"t1":1}}""");
        }

        Assert.Contains("no field 'zone.wind'; it has zone.t1", Assert.Single(reader.Warnings), StringComparison.Ordinal);
    }
}
