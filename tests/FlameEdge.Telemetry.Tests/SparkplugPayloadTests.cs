using CsCheck;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Telemetry.Payloads.Sparkplug;
using FlameEdge.Testing;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Sparkplug B: values of each type, births with aliases, and deaths.</summary>
public sealed class SparkplugPayloadTests
{
    private const string Seed = "0000KOIPe402";
    private const ulong Noon = 1_800_000_000_000;
    private const string Data = "spBv1.0/dairy/DDATA/plc/vat";
    private const string Birth = "spBv1.0/dairy/DBIRTH/plc/vat";
    private const string NodeBirth = "spBv1.0/dairy/NBIRTH/plc";
    private const string NodeDeath = "spBv1.0/dairy/NDEATH/plc";
    private static readonly Gen<long> s_exactLongs = Gen.Long[-(1L << 53), 1L << 53];

    // The value's field as hexadecimal bytes, worked out by hand.
    [Theory]
    [InlineData(1, "50E901", "-23")]
    [InlineData(1, "50E9FFFFFF0F", "-23")]
    [InlineData(2, "50FEFF03", "-2")]
    [InlineData(3, "50FEFFFFFFFFFFFFFFFF01", "-2")]
    [InlineData(4, "58FFFFFFFFFFFFFFFFFF01", "-1")]
    [InlineData(5, "50E901", "233")]
    [InlineData(7, "50FFFFFFFF0F", "4294967295")]
    [InlineData(7, "58FFFFFFFF0F", "4294967295")]
    [InlineData(8, "5880808080808080808001", "9.223372036854776E+18")]
    [InlineData(9, "65000020C0", "-2.5")]
    [InlineData(10, "690000000000000000", "0")]
    [InlineData(11, "7001", "1")]
    [InlineData(12, "7A03312E35", "1.5")]
    [InlineData(23, "820104FEFF0A00", "-2,10")]
    [InlineData(30, "8201080000803F00000040", "1,2")]
    public void A_value_is_read_by_the_type_in_its_birth(uint type, string value, string sample)
    {
        var reader = Reader("\"heat\"");
        reader.Read(Message(Noon, Metric(Name("heat"), Alias(300), DataType(type), Number(7, 1))), Birth);

        Assert.Equal([sample], reader.Show(Metric(Alias(300), Convert.FromHexString(value)), Data));
        Assert.Empty(reader.Last.All);
        Assert.Empty(reader.Warnings);
    }

    [Fact]
    public void Bytes_that_look_like_blanks_belong_to_the_message()
    {
        // The last byte is a zero, a blank and a line feed in turn.
        foreach (var last in new uint[] { 0, 32, 10 })
        {
            Assert.Equal([$"{last}"], Reader("\"heat\"").Show(Metric(Name("heat"), IntValue(last)), Data));
        }
    }

    [Fact]
    public void Null_and_bad_quality_are_missing_values()
    {
        var reader = Reader("\"a\",\"b\",\"c\",\"d\"");
        var message = Message(
            0,
            Metric(Name("a"), Number(7, 1), IntValue(0)),
            Metric(Name("b"), Quality(0), IntValue(0)),
            Metric(Name("c"), Quality(500), IntValue(4)),
            Metric(Name("d"), Quality(192), IntValue(5))
        );

        Assert.Equal(["NaN NaN NaN 5"], reader.Show(message, Data));
        Assert.Empty(reader.Read(Metric(Name("b"), Number(7, 1)), Data));
        Assert.Equal([("dairy/plc/vat", new FieldSigns(0, 0b10))], reader.Last.WithoutSamples);

        static byte[] Quality(ulong code) =>
            Nested(9, Text(1, "engHigh"), Text(1, "Quality"), Nested(2, Number(3, 1)), Nested(2, Number(1, 3), Number(3, code)));
    }

    [Fact]
    public void Metrics_are_sorted_into_moments_and_a_birth_counts_as_now()
    {
        var reader = Reader("\"a\",\"b\"");
        var birth = Message(Noon, Metric(Name("a"), At(Noon - 90_000), IntValue(1)), Metric(Name("b"), IntValue(2)));
        var stored = Message(
            Noon + 20_000,
            Metric(Name("a"), At(Noon + 5000), IntValue(3)),
            Metric(Name("a"), IntValue(5)),
            Metric(Name("b"), At(Noon + 5004), IntValue(4))
        );

        Assert.Equal(["@1800000000: 1 2"], reader.Show(birth, Birth));
        Assert.Equal(["@1800000005: 3 4", "@1800000020: 5 -"], reader.Show(stored, Data));
        Assert.Empty(reader.Warnings);
    }

    [Fact]
    public void Aliases_belong_to_one_device_until_the_next_birth()
    {
        var reader = Reader("\"a\",\"b\"");
        var seven = Metric(Alias(1), IntValue(7));
        reader.Read(Message(0, Metric(Name("a"), Alias(1)), Metric(Name("other"), Alias(2))), Birth);
        reader.Read(Metric(Name("b"), Alias(1)), "spBv1.0/dairy/DBIRTH/plc2/vat");

        Assert.Equal(["7 -"], reader.Show(seven, Data));
        Assert.Equal(["- 7"], reader.Show(seven, "spBv1.0/dairy/DDATA/plc2/vat"));
        Assert.Empty(reader.Read(Metric(Alias(2), IntValue(7)), Data));
        Assert.Empty(reader.Last.All);

        reader.Read(Metric(Name("b"), Alias(1)), Birth);
        Assert.Equal(["- 7"], reader.Show(seven, Data));

        Assert.Empty(reader.Read(Session(4), NodeBirth));
        Assert.Empty(reader.Last.All);
        Assert.Empty(reader.Read(seven, Data));
        Assert.Contains("'dairy/plc/vat' sends the alias 1", reader.Fault.Why, StringComparison.Ordinal);
        Assert.Contains("Node Control/Rebirth", reader.Fault.Why, StringComparison.Ordinal);
        Assert.Equal("dairy/plc/vat", Assert.Single(reader.Last.WithoutSamples).Device);
    }

    [Fact]
    public void Members_of_a_template_have_its_name_before_theirs()
    {
        var reader = Reader("\"Stirrer/rpm\"");
        var member = Metric(Name("rpm"), DataType(2), IntValue(0));

        Assert.Empty(reader.Read(Metric(Name("Stirrer"), Nested(18, member, Number(5, 1))), NodeBirth));
        Assert.Equal(["0"], reader.Show(Metric(Name("Stirrer"), Alias(9), Nested(18, member)), Birth));
        Assert.Equal(["-1"], reader.Show(Metric(Alias(9), Nested(18, Metric(Name("rpm"), IntValue(0xFFFF)))), Data));
    }

    [Fact]
    public void A_class_holds_until_the_next_one()
    {
        var reader = Reader("\"a\"", """, "classes":["fill","drain"], "label":{"field":"step"}""");

        reader.Read(Metric(Name("step"), Text(15, "drain")), Data);

        Assert.Equal("drain", Assert.Single(reader.Read(Metric(Name("a"), IntValue(1)), Data)).Label);
    }

    [Fact]
    public void A_death_of_the_present_session_takes_the_node_and_its_devices_offline()
    {
        var reader = Reader("\"a\"");
        reader.Read(Session(8), NodeBirth);
        reader.Read(Metric(Name("a"), IntValue(1)), Birth);
        reader.Read(Metric(Name("a"), IntValue(1)), "spBv1.0/dairy/DDATA/plc/silo");
        reader.Read(Metric(Name("a"), IntValue(1)), "spBv1.0/dairy/DDATA/plc2/vat");

        reader.Read(Session(7), NodeDeath);
        Assert.Empty(reader.Last.Offline);

        reader.Read(Session(8), NodeDeath);
        Assert.Equal(["dairy/plc", "dairy/plc/silo", "dairy/plc/vat"], reader.Last.Offline.Order(StringComparer.Ordinal));

        reader.Read(Array.Empty<byte>(), "spBv1.0/dairy/DDEATH/plc2/vat");
        Assert.Equal(["dairy/plc2/vat"], reader.Last.Offline);
        Assert.Empty(reader.Last.All);
    }

    [Theory]
    [InlineData("spBv1.0/dairy/DCMD/plc/vat")]
    [InlineData("spBv1.0/STATE/scada")]
    public void Commands_and_states_are_no_readings(string topic)
    {
        var reader = Reader("\"a\"");

        Assert.Empty(reader.Read(Metric(Name("a"), IntValue(1)), topic));
        Assert.Empty(reader.Last.All);
    }

    [Theory]
    [InlineData(null, Data, "dairy/plc/vat")]
    [InlineData(null, NodeBirth, "dairy/plc")]
    [InlineData(4, Data, "vat")]
    [InlineData(4, NodeBirth, "plc")]
    public void The_topic_names_the_device(int? level, string topic, string name) =>
        Assert.Equal(name, new DeviceNames(new() { Format = "sparkplug", DeviceLevel = level }).Of(topic));

    [Theory]
    [InlineData("\"heat\"")]
    [InlineData("\"heat\",\"flow\"")]
    public void Without_the_key_the_warning_names_the_format(string fields)
    {
        var reader = PlayedReader.Of($$""" "filter":"spBv1.0/#", "fields":[{{fields}}] """);

        Assert.Empty(reader.Read(Message(Noon, Metric(Name("heat"), DoubleValue(3))), Data));
        Assert.EndsWith("set 'format' to sparkplug", reader.Fault.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_misspelled_metric_gets_its_suggestion_from_the_birth()
    {
        var reader = Reader("\"heat\"");

        reader.Read(Metric(Name("Inputs/Heat"), Alias(1), DoubleValue(3)), Birth);

        Assert.Contains("did you mean 'Inputs/Heat'?", reader.Fault.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void A_large_birth_is_read_and_what_exceeds_a_limit_is_a_fault()
    {
        var reader = Reader("\"a\"");
        var value = Metric(Name("a"), IntValue(1));
        var many = Enumerable.Range(0, 9000).Select(static index => Metric(Name($"Line/Tag {index}"))).Append(value);
        byte[][] refused =
        [
            Message(0, [.. Enumerable.Repeat(Metric(), SparkplugMessage.MaxMetrics), value]),
            Enumerable.Range(0, 20).Aggregate(value, static (inner, _) => Metric(Nested(18, inner))),
            Metric(Name("a"), IntValue(1), Nested(9, Text(1, new string('k', 1 << 17)))),
            [.. value, 0x12, 0xFF, 0xFF, 0xFF, 0xFF, 0x07],
            value[..^1],
        ];

        Assert.Equal(["1"], reader.Show(Message(0, [.. many]), Birth));
        Assert.All(refused, message =>
        {
            Assert.Empty(reader.Read(message, Data));
            Assert.Contains("not Sparkplug B", reader.Fault.Why, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_message_of_empty_metrics_is_refused_before_they_are_all_made()
    {
        var message = Message(0, [.. Enumerable.Repeat(Metric(), 500_000)]);
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.Null(SparkplugMessage.Read(message));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 8 << 20);
    }

    [Fact]
    public void Texts_that_are_not_UTF_8_spoil_no_value()
    {
        byte[] latin = [0xB0, 0x43];
        var properties = Nested(9, Nested(1, latin), Text(1, "engUnit"), Nested(2), Nested(2, Nested(8, latin)));
        var message = Message(0, Metric(Nested(1, latin), Nested(15, latin)), Metric(Name("a"), properties, IntValue(7)));

        Assert.Equal(["7"], Reader("\"a\"").Show(message, Birth));
    }

    [Fact]
    public void The_sender_that_was_heard_longest_ago_is_forgotten_first()
    {
        var reader = Reader("\"a\"");
        var seven = Metric(Alias(1), IntValue(7));
        reader.Read(Metric(Name("a"), Alias(1)), Birth);
        for (var other = 0; other < SparkplugSenders.MaxSenders; other++)
        {
            reader.Read(Metric(Name("a"), Alias(1), IntValue(0)), $"spBv1.0/dairy/DBIRTH/plc/{other}");
            Assert.Single(reader.Read(seven, Data));
        }

        Assert.Empty(reader.Read(seven, "spBv1.0/dairy/DDATA/plc/0"));
    }

    [Fact]
    public void What_was_written_comes_back() =>
        Gen.Select(Gen.ULong, Gen.Int, s_exactLongs, Gen.Double[-1e30, 1e30])
            .Seeded()
            .Sample(
                (alias, small, large, real) =>
                {
                    var reader = new PlayedReader(new() { Format = "sparkplug", Fields = ["a", "b", "c"] });
                    reader.Read(Metric(Name("a"), Alias(alias), DataType(3)), Birth);
                    var message = Message(
                        Noon,
                        Metric(IntValue((uint)small), Alias(alias)),
                        Metric(Name("b"), DataType(4), LongValue((ulong)large), Text(99, "unknown")),
                        Metric(Name("c"), DoubleValue(real))
                    );

                    Assert.Equal(
                        [
                            [small],
                            [large],
                            [real],
                        ],
                        Assert.Single(reader.Read(message, Data)).Fields
                    );
                },
                seed: Seed,
                iter: 300,
                threads: 1
            );

    [Fact]
    public void Any_damage_makes_finite_samples_or_is_counted()
    {
        var template = Metric(Name("t"), Nested(18, Metric(Name("b"), IntValue(2))));
        var sound = Message(Noon, Metric(Name("a"), Alias(1), DoubleValue(1)), template);
        Gen.Select(Gen.Int[0, sound.Length - 1], Gen.Byte)
            .Array[1, 4]
            .Seeded()
            .Sample(
                changes =>
                {
                    var reader = new PlayedReader(new() { Format = "sparkplug", Fields = ["a", "t/b"] });
                    var damaged = sound.ToArray();
                    Array.ForEach(changes, change => damaged[change.Item1] = change.Item2);

                    var samples = reader.Read(damaged, Birth);

                    Assert.True(samples.Count > 0 || reader.Last.All.Any());
                    Assert.DoesNotContain(samples, static found => Math.Abs(found.Fields[0][0]) > float.MaxValue);
                },
                seed: Seed,
                iter: 3000,
                threads: 1
            );
    }

    private static byte[] Session(ulong number) => Metric(Name("bdSeq"), DataType(8), LongValue(number));

    private static PlayedReader Reader(string fields, string more = "") =>
        PlayedReader.Of($$""" "format":"sparkplug", "filter":"spBv1.0/#", "fields":[{{fields}}]{{more}} """);
}
