using System.Buffers.Binary;
using System.Buffers.Text;
using System.Globalization;
using System.Text.Json;
using CsCheck;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry.Bursts;

/// <summary>Samples come back from each form in which a message may pack them.</summary>
public sealed class PackedSampleTests
{
    private static readonly Gen<string> s_number = Gen.OneOf(
        Gen.Select(Gen.Double[-1e3, 1e3], Gen.Int[0, 18], static (value, decimals) => Text(value, $"F{decimals}")),
        Gen.Double[-1e30, 1e30].Select(static value => Text(value, "R")),
        Gen.Double[-1e-4, 1e-4].Select(static value => Text(value, "e3")),
        Gen.Long.Select(static value => value.ToString(CultureInfo.InvariantCulture)),
        Gen.OneOf<string>("0", "-0", "-0.0", "999999999999999", "9007199254740993", "0.000000000000001", "1E2")
    );

    public static TheoryData<string> Types => [.. SampleBytes.Types];

    [Theory]
    [MemberData(nameof(Types))]
    public void Each_axis_of_written_bytes_comes_back(string type) =>
        Gen.Select(Gen.Int[1, 4], Gen.Int[1, 30], Gen.Long.Array[120], Gen.Int[0, 5])
            .Seeded()
            .Sample(
                (axes, count, draws, form) =>
                {
                    var written = draws.Take(axes * count).Select(draw => Written(type, draw)).ToList();
                    byte[] bytes = [.. written.SelectMany(static one => one.Bytes)];
                    var from = form == 0 ? "$" : "d";
                    var entries = Enumerable
                        .Range(0, axes)
                        .Select(axis =>
                            $$"""
                                "a{{axis}}":{"from":"{{from}}","samples":"{{type}}","axes":{{axes}},"axis":{{axis}},"hex":{{(
                                    form == 3 ? "true" : "false"
                                )}}}
                                """
                        );
                    var fields = string.Join(',', Enumerable.Range(0, axes).Select(static axis => $"\"a{axis}\""));
                    var reader = PlayedReader.Of($"\"fields\":[{fields}],\"decode\":{{{string.Join(',', entries)}}}");

                    var read = Assert.Single(form == 0 ? reader.Read(bytes) : reader.Read($"{{\"d\":{JsonOf(bytes, form)}}}"));

                    Assert.All(Enumerable.Range(0, axes), axis =>
                        Assert.Equal(written.Where((_, at) => at % axes == axis).Select(static one => one.Value), read.Fields[axis])
                    );
                }
            );

    [Fact]
    public void A_code_is_missing_and_the_other_samples_are_scaled()
    {
        var reader = PlayedReader.Of(
            """
            "fields":["x"],"decode":{"x":{"samples":"int16be","missing":-32768,"scale":0.5,"offset":1}}
            """
        );

        Assert.Equal(["3,NaN,0"], reader.Show("""{"x":"AASAAP/+"}"""));
    }

    [Fact]
    public void Any_value_gives_samples_or_a_fault_that_names_the_field() =>
        Gen.OneOf(
                Gen.String[Gen.Char["AZaz09+/-_= x0\n!é"], 0, 24].Select(static text => JsonSerializer.Serialize(text)),
                Gen.OneOf<string>("[]", "[1]", "[1,2,3,256]", "[1,2,3,\"4\"]", "[1,2,3,4]", "{}", "7", "null", "\"0x\"", "\"0x01020304\"")
            )
            .Seeded()
            .Sample(
                value =>
                {
                    var reader = PlayedReader.Of(""" "fields":["x"],"decode":{"x":{"samples":"int16","axes":2,"axis":1}} """);

                    var read = reader.Read($"{{\"x\":{value}}}");

                    Assert.True(read is [{ Count: > 0 }] || reader.Fault.Field == "x");
                },
                iter: 2000
            );

    [Fact]
    public void Any_bytes_give_finite_or_missing_samples_or_a_fault() =>
        Gen
            .Byte.Array[0, 40]
            .Seeded()
            .Sample(
                bytes =>
                {
                    var reader = PlayedReader.Of(""" "fields":["x"],"decode":{"x":{"from":"$","samples":"float64"}} """);

                    var read = reader.Read(bytes);

                    Assert.True(read is [var only] ? only.Count * 8 == bytes.Length : reader.Fault.Field == "x");
                    Assert.DoesNotContain(read.SelectMany(static one => one.Fields[0]), static value => Math.Abs(value) > float.MaxValue);
                },
                iter: 1000
            );

    [Fact]
    public void A_list_has_the_bits_that_the_runtime_reads() =>
        Gen.Select(s_number.Array[2, 400], Gen.OneOf<string>(",", ", ", " ,\r\n\t"), Gen.OneOf<string>("", " ", ","))
            .Seeded()
            .Sample(
                (numbers, between, end) =>
                {
                    var read = new PlayedReader(new() { Fields = ["x"] }).Read($"{{\"x\":[ {string.Join(between, numbers)}{end}]}}");

                    Assert.Equal(
                        numbers.Select(static text => BitConverter.DoubleToInt64Bits(double.Parse(text, CultureInfo.InvariantCulture))),
                        Assert.Single(read).Fields[0].Select(BitConverter.DoubleToInt64Bits)
                    );
                },
                iter: 500
            );

    [Theory]
    [InlineData("[1,null,\"2\",true]", "1,NaN,2,1")]
    [InlineData("[1,1e39,-2]", "1,NaN,-2")]
    [InlineData("[1,[2],3]", "1,NaN,3")]
    public void Other_items_of_a_list_are_read_as_single_values_are(string list, string samples) =>
        Assert.Equal([samples], new PlayedReader(new() { Fields = ["x"] }).Show($"{{\"x\":{list}}}"));

    // A path with a number makes the reader leave all lists to the runtime's parser.
    [Fact]
    public void A_damaged_long_message_is_read_as_the_runtimes_parser_reads_it() =>
        Gen.Select(Gen.Int[0, 9999], Gen.Char["0-+.eE,[]{}\"\\ \u0001x:"], Gen.Bool)
            .Array[0, 2]
            .Seeded()
            .Sample(
                changes =>
                {
                    var list = BurstSurvey.Noise(300);
                    var message = $$"""{"a":"\"[{{list}}]","x":[{{list}}],"b":[[1,2],{"c":[3]}],"y":{"value":[{{list}}]},"t":5}""";
                    foreach (var (place, letter, replaces) in changes)
                    {
                        var at = place % message.Length;
                        message = message.Remove(at, replaces ? 1 : 0).Insert(at, $"{letter}");
                    }

                    string[] Show(string last) => new PlayedReader(new() { Fields = ["x", "x.*", "y", "t", last] }).Show(message);

                    Assert.Equal(Show("none.0"), Show("none"));
                },
                iter: 3000
            );

    [Fact]
    public void An_item_of_a_long_list_can_be_named() =>
        Assert.Equal(
            ["1999"],
            new PlayedReader(new() { Fields = ["x.1999"] }).Show($"{{\"x\":[{string.Join(',', Enumerable.Range(0, 2000))}]}}")
        );

    [Fact]
    public void Long_messages_may_follow_each_other()
    {
        var message = $"{{\"x\":[{string.Join(',', Enumerable.Range(0, 2000))}]}}";

        Assert.Equal([2000, 2000], new PlayedReader(new() { Fields = ["x"] }).Read(message + message).Select(static one => one.Count));
    }

    [Theory]
    [InlineData("d.*.x", "{\"d\":{@}}", "{\"x\":@}")]
    [InlineData("d.*", "{\"d\":{@}}", "@")]
    [InlineData("*.1", "{@}", "[0,@]")]
    public void Numbered_keys_give_their_samples_in_the_order_of_the_numbers(string field, string message, string item) =>
        Gen.Select(Gen.Int.Array[1, 40], Gen.Int[0, 1], Gen.Int)
            .Seeded()
            .Sample(
                (numbers, first, seed) =>
                {
                    string[] members =
                    [
                        .. numbers.Select((number, at) => $"\"{first + at}\":{item.Replace("@", $"{number}", StringComparison.Ordinal)}"),
                    ];
                    new Random(seed).Shuffle(members);

                    var read = new PlayedReader(new() { Fields = [field] }).Read(
                        message.Replace("@", string.Join(',', members), StringComparison.Ordinal)
                    );

                    Assert.Equal(numbers.Select(static number => (double)number), Assert.Single(read).Fields[0]);
                }
            );

    [Fact]
    public void A_number_that_is_left_out_is_a_missing_sample() =>
        Assert.Equal(["5,NaN,7"], new PlayedReader(new() { Fields = ["d.*"] }).Show("""{"d":{"1":5,"3":7}}"""));

    [Fact]
    public void Any_keys_give_at_most_two_samples_each_or_a_fault() =>
        Gen.OneOf<string>("0", "1", "2", "3", "01", "-1", "x", "", "2147483647", "99999999999")
            .Array[0, 6]
            .Seeded()
            .Sample(
                keys =>
                {
                    var reader = new PlayedReader(new() { Fields = ["d.*"] });

                    var read = reader.Read($"{{\"d\":{{{string.Join(',', keys.Select(static key => $"\"{key}\":1"))}}}}}");

                    Assert.True(read is [var only] ? only.Count <= 2 * keys.Length : reader.Last.HasAny);
                },
                iter: 2000
            );

    [Theory]
    [InlineData("'decode':{'x':{'samples':'int16','axes':3}}", "decode.x.axis")]
    [InlineData("'decode':{'x':{'samples':'int16','axes':3,'axis':3}}", "decode.x.axis")]
    [InlineData("'decode':{'x':{'axes':1}}", "decode.x.samples")]
    [InlineData("'decode':{'x':{'samples':'int12'}}", "decode.x.samples")]
    [InlineData("'decode':{'x':{'samples':'int16','bits':[0,11]}}", "decode.x.samples")]
    [InlineData("'decode':{'x':{'from':'$','samples':'int16'}},'timeField':'t'", "decode")]
    [InlineData("'decode':{'x':{'from':'$','samples':'int16'}},'burst':{'part':'n'}", "burst.part")]
    [InlineData("'burst':{'parts':'n'}", "burst")]
    [InlineData("'burst':{'partLevel':2}", "burst.partLevel")]
    [InlineData("'bins':'power'", "bins")]
    public void Keys_that_cannot_work_are_refused_by_name(string keys, string key) =>
        Assert.EndsWith(
            key,
            Assert.Single(PlayedReader.SettingsOf($"'fields':['x'],{keys}".Replace('\'', '"')).Refused).Key,
            StringComparison.Ordinal
        );

    private static string Text(double value, string format) => value.ToString(format, CultureInfo.InvariantCulture);

    private static string JsonOf(byte[] bytes, int form) =>
        form switch
        {
            1 => JsonSerializer.Serialize(Convert.ToBase64String(bytes, Base64FormattingOptions.InsertLineBreaks)),
            2 => $"\"{Base64Url.EncodeToString(bytes)}\"",
            3 => $"\"{Convert.ToHexStringLower(bytes)}\"",
            4 => $"\"0x{Convert.ToHexString(bytes)}\"",
            _ => $"[{string.Join(',', bytes)}]",
        };

    private static (double Value, byte[] Bytes) Written(string type, long draw)
    {
        var bytes = new byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, draw);
        var isBig = type.EndsWith("be", StringComparison.Ordinal);
        (double Value, byte[] Bytes) little = (isBig ? type[..^2] : type) switch
        {
            "int8" => ((sbyte)draw, bytes[..1]),
            "uint8" => ((byte)draw, bytes[..1]),
            "int16" => ((short)draw, bytes[..2]),
            "uint16" => ((ushort)draw, bytes[..2]),
            "int24" => (((sbyte)bytes[2] * 65_536) + (ushort)draw, bytes[..3]),
            "int32" => ((int)draw, bytes[..4]),
            "uint32" => ((uint)draw, bytes[..4]),
            "float32" => (draw / 7f, BitConverter.GetBytes(draw / 7f)),
            _ => (draw / 7.0, BitConverter.GetBytes(draw / 7.0)),
        };
        if (isBig)
        {
            Array.Reverse(little.Bytes);
        }

        return little;
    }
}
