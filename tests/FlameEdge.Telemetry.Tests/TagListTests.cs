using System.Text;
using CsCheck;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Values that have a name in a list, dots in their key, or an object around them.</summary>
public sealed class TagListTests
{
    private static readonly Gen<string> s_keys = Gen.OneOf<string>(
        "a",
        "b",
        "a.b",
        "1.8.0",
        "0",
        "1",
        "PM2.5",
        "v",
        "name",
        "id",
        "Zone 1",
        "é",
        "",
        "."
    );

    [Theory]
    [InlineData("tags.Kiln.Zone1.val", """{"tags":[{"tag":"Kiln","val":1},{"tag":"Kiln.Zone1","val":900}]}""", "900")]
    [InlineData("tags.rpm", """{"tags":[{"name":"rpm","value":1},{"name":"rpm","value":2}]}""", "2")]
    [InlineData("regs.40001.raw", """{"regs":[{"id":40002,"raw":1},{"id":40001,"raw":6}]}""", "6")]
    [InlineData("regs.id=1.raw", """{"regs":[{"id":1,"raw":4},{"id":2,"raw":5}]}""", "4")]
    [InlineData("regs.1.raw", """{"regs":[{"id":1,"raw":4},{"id":2,"raw":5}]}""", "5")]
    [InlineData("rpm.reading", """[{"name":"bar","reading":3},{"name":"rpm","reading":70}]""", "70")]
    [InlineData("rpm.value", """{"name":"rpm","value":70}""", "70")]
    [InlineData("air.PM2.5.mean", """{"air":{"PM2":{"5":1},"PM2.5":{"mean":12}}}""", "12")]
    [InlineData("a.ns=2;s=L1.T.Value", """{"a":{"ns=2;s=L1.T":{"Value":8}}}""", "8")]
    [InlineData("bar", """{"bar":{"value":1.5,"unit":"bar"}}""", "1.5")]
    public void A_path_finds_its_value(string field, string payload, string value) =>
        Assert.Equal([value], PlayedReader.Of($"\"fields\":[\"{field}\"]").Show(payload));

    [Theory]
    [InlineData("d.", """{"d":[{"id":"p","v":0,"q":false},{"id":"s","v":4,"q":true}]}""")]
    [InlineData("d.", """{"d":{"p":{"v":0,"quality":"BadTimeout"},"s":{"v":4,"quality":"Good"}}}""")]
    [InlineData("", """[{"id":"p","v":0,"q":false},{"id":"s","v":4}]""")]
    public void A_value_of_bad_quality_is_missing(string start, string payload)
    {
        Assert.Equal(["NaN 4"], PlayedReader.Of($$""" "fields":["{{start}}p.v","{{start}}s.v"] """).Show(payload));
        Assert.Equal(["NaN 4"], PlayedReader.Of($$""" "fields":["{{start}}p","{{start}}s"] """).Show(payload));
    }

    [Fact]
    public void An_output_named_q_takes_nothing_from_its_neighbours() =>
        Assert.Equal(["20 0"], PlayedReader.Of(""" "fields":["heat","q"] """).Show("""{"heat":20,"q":false}"""));

    [Fact]
    public void Items_that_change_places_get_one_warning_but_other_devices_may_have_other_items()
    {
        var reader = PlayedReader.Of(""" "filter":"a/+", "deviceLevel":1, "fields":["io.0.val"] """);

        reader.Read("""{"io":[{"tag":"bar","val":1}]}""", "a/one");
        reader.Read("""{"io":[{"tag":"rpm","val":1}]}""", "a/two");
        Assert.Empty(reader.Warnings);

        reader.Read("""{"io":[{"tag":"rpm","val":1}]}""", "a/one");
        reader.Read("""{"io":[{"tag":"amp","val":1}]}""", "a/one");
        Assert.Contains("'io.0' is 'bar' in one message and 'rpm' in another", Assert.Single(reader.Warnings), StringComparison.Ordinal);
        Assert.EndsWith("'io.bar.val'", reader.Warnings[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_without_the_tag_is_one_fault_that_lists_the_tags()
    {
        var reader = PlayedReader.Of(""" "fields":["Rpm.value"] """);

        Assert.Empty(reader.Read("""[{"name":"rpm","value":1},{"name":"bar","value":2},{"id":3,"value":2}]"""));
        Assert.Contains("(did you mean 'rpm.value'?); it has rpm.value, bar.value, id=3.value", reader.Fault.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_list_of_other_changes_does_not_blame_a_name_that_has_worked()
    {
        var reader = PlayedReader.Of(""" "fields":["io.Pump.Bar.v"] """);

        reader.Read("""{"io":[{"id":"Pump.Bar","v":1}]}""");
        reader.Read("""{"io":[{"id":"Pump.Amp","v":1}]}""");

        Assert.Contains("'io.Pump.Bar.v'; it has io.Pump.Amp.v. Earlier messages had", reader.Fault.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void Time_and_class_may_be_items_beside_the_values()
    {
        var reader = PlayedReader.Of(""" "fields":["rpm"], "timeField":"clock", "classes":["on","off"], "label":{"field":"mode.value"} """);

        var samples = reader.Read("""[{"name":"rpm","value":9},{"name":"mode","value":"off"},{"name":"clock","value":2500}]""");

        Assert.Equal([(2.5, "off")], samples.Select(static found => (found.TimeSeconds ?? 0, found.Label)));
    }

    [Fact]
    public void Senml_records_are_sorted_into_devices_and_moments()
    {
        var reader = PlayedReader.Of(""" "fields":["volts.v","open"], "deviceField":"bn" """);

        var samples = reader.Show(
            """
            [{"bn":"urn:dev:a1:","bt":1700000060,"bv":200,"n":"volts","v":31},{"n":"volts","t":-60,"v":29},{"n":"open","vb":true},
             {"n":"open","t":-60,"vb":false},{"n":"rssi","v":3},{"bn":"urn:dev:b2:","bv":0},{"n":"volts","t":5,"v":12}]
            """
        );

        Assert.Equal(["urn:dev:a1@1700000000: 229 0", "urn:dev:a1@1700000060: 231 1", "urn:dev:b2@1700000065: 12 -"], samples);
        Assert.Empty(reader.Last.All);
        Assert.Empty(reader.Warnings);
    }

    [Theory]
    [InlineData("well/depth.v", """[{"bn":"well/","n":"depth","v":2},{"n":"depth","t":-10,"v":1}]""")]
    [InlineData("well/depth", """[{"bn":"well/depth","t":-10,"v":1},{"v":2}]""")]
    public void A_senml_name_may_hold_its_base_and_relative_times_give_the_order(string field, string payload) =>
        Assert.Equal(["1", "2"], PlayedReader.Of($"\"fields\":[\"{field}\"]").Show(payload));

    [Theory]
    [InlineData("v", """[{"n":"lux","v":1},{"n":"co2","v":2}]""", "'lux' and 'co2'. Name the item in the field, such as 'lux.v'")]
    [InlineData("lux.v", """[{"bn":"a/","n":"lux","v":1},{"bn":"b/","n":"lux","v":2}]""", "set 'deviceField' to \"bn\"")]
    public void Senml_records_of_different_names_in_one_field_get_a_warning(string field, string payload, string warning)
    {
        var reader = PlayedReader.Of($"\"fields\":[\"{field}\"]");

        reader.Read(payload);
        reader.Read(payload);

        Assert.Contains(warning, Assert.Single(reader.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a/amps", """{"Value":3}""", 3.0)]
    [InlineData("a/amps", """{"val":"3","ts":1}""", 3.0)]
    [InlineData("a/amps", """{"v":1,"amps":3}""", 3.0)]
    [InlineData("a/amps", """{"value":null}""", double.NaN)]
    [InlineData("a/amps", """{"v":0,"q":false}""", double.NaN)]
    [InlineData("a/volts", """{"value":3}""", null)]
    public void An_object_on_a_topic_of_one_field_gives_its_value(string topic, string payload, double? value)
    {
        var reader = new PayloadReader(new() { Fields = ["amps", "volts"], Topics = { ["amps"] = topic, ["volts"] = "a/volts" } });

        Assert.Equal(value, reader.ReadValue(0, Encoding.UTF8.GetBytes(payload), new()));
    }

    [Fact]
    [Trait("group", "all")]
    public void Every_name_that_a_warning_lists_works_as_a_field()
    {
        var listed = 0;
        var tags = Gen.Select(s_keys, Trees(1), static (name, value) => $$"""{"n":"{{name}}","v":{{value}}}""").Array[1, 3];
        Gen.OneOf(Objects(3), tags.Select(static items => $"[{string.Join(',', items)}]"))
            .Seeded()
            .Sample(
                payload =>
                {
                    var why = PayloadReaderTests.Read(new() { Fields = ["unknown"] }, payload).Faults["unknown"].Why;
                    var names = why.Split("; it has ")[1].Split(". Correct")[0].Split(", ");
                    foreach (var name in names.Where(static name => name != "no usable field"))
                    {
                        listed++;
                        var reader = new PlayedReader(new() { Fields = [name] });
                        var isFound =
                            reader.Read(payload).Count > 0 || reader.Fault.Why.Contains("null or empty", StringComparison.Ordinal);
                        Assert.True(isFound, $"'{name}' in {payload}");
                    }
                },
                iter: 1500,
                threads: 1
            );

        Assert.InRange(listed, 1500, int.MaxValue);
    }

    [Fact]
    public void Long_and_deep_names_are_listed_whole()
    {
        const string Name = "uplink_message.decoded_payload.probes.north.temperature";
        var payload = Name.Split('.').Reverse().Aggregate("4", static (inner, key) => $"{{\"{key}\":{inner}}}");

        var (_, faults) = PayloadReaderTests.Read(new() { Fields = ["x"] }, payload);

        Assert.Contains($"it has {Name}.", faults["x"].Why, StringComparison.Ordinal);
    }

    private static Gen<string> Objects(int depth) =>
        Gen.Select(s_keys, Trees(depth - 1), static (key, value) => $"\"{key}\":{value}")
            .Array[1, 4]
            .Select(static members => $"{{{string.Join(',', members)}}}");

    private static Gen<string> Trees(int depth)
    {
        var leaves = Gen.OneOf<string>("1", "2.5", "0", "[1,2]", "\"a\"", "\"a.b\"", "true");
        return depth == 0
            ? leaves
            : Gen.OneOf(leaves, Objects(depth), Objects(depth).Array[1, 3].Select(static items => $"[{string.Join(',', items)}]"));
    }
}
