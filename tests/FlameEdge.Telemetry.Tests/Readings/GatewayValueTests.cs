using System.Formats.Cbor;
using System.Globalization;
using System.Text.Json;
using CsCheck;
using FlameEdge.Telemetry.Decoding;

namespace FlameEdge.Tests.Telemetry.Readings;

/// <summary>Marks of quality, registers, hexadecimal text, batches and CBOR.</summary>
public sealed class GatewayValueTests
{
    private const string Each = "'filter':'s','window':{'samples':1},'features':['mean'],";
    private const string Seed = "0000000000000";

    [Theory]
    [InlineData("{'x':{'val':7,'qc':3}}", "{'x':{'val':0,'qc':0}}")]
    [InlineData("{'x':{'v':7,'q':192}}", "{'x':{'v':0,'q':24}}")]
    [InlineData("{'x':{'Value':7}}", "{'x':{'Value':0,'Status':2150694912}}")]
    [InlineData("{'x':{'Value':7,'StatusCode':1073741824}}", "{'x':{'StatusCode':{'Code':2147483648}}}")]
    [InlineData("{'x':{'code':200,'data':'7'}}", "{'x':{'code':503}}")]
    [InlineData("{'x':7,'errors':{}}", "{'errors':{'x':3008}}")]
    public void A_bad_value_is_missing(string good, string bad)
    {
        var intake = new PlayedIntake($"{Each}'fields':['x']");

        intake.Send("s", good);
        intake.Send("s", bad);

        Assert.Equal([7], intake.Firsts);
        Assert.Equal(new(0, 1), intake.Heard[^1].Signs);
        Assert.Equal("failed read 1", intake.Dropped);
    }

    [Theory]
    [InlineData("'format':'csv','columns':['x','q']", "7,192", "0,24")]
    [InlineData("'format':'csv','columns':['q','x']", "Good;7", "BadSensorFailure;####")]
    [InlineData("'format':'influx'", "m x=7,q=192i", "m x=0,q=0i")]
    [InlineData("'format':'influx'", "m,q=Good x=7", "m,q=Bad x=0")]
    public void The_same_rule_of_quality_serves_lines_of_text(string format, string good, string bad)
    {
        var intake = new PlayedIntake($"{Each}'fields':['x'],'qualityField':'q',{format}");

        intake.Send("s", good);
        intake.Send("s", bad);

        Assert.Equal([7], intake.Firsts);
        Assert.Equal("failed read 1", intake.Dropped);
        Assert.DoesNotContain(intake.Log, static line => line.Contains("mixes", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(",'qualityField':'q'", 0)]
    public void A_low_number_is_bad_only_where_the_codes_of_OPC_are_used(string keys, int windows)
    {
        var intake = new PlayedIntake($"{Each}'fields':['x']{keys}");

        intake.Send("s", "{'x':{'v':7,'q':0}}");

        Assert.Equal(windows, intake.Windows.Count);
    }

    [Theory]
    [InlineData("{'hex':true}", "{'x':'01E9'}", 489)]
    [InlineData("{'hex':true,'bits':[2,15],'type':'signed','scale':0.5}", "{'x':'FFD9'}", -5)]
    [InlineData("{'from':'pd','hex':true,'bits':[48,63]}", "{'pd':'0x0102030405060708'}", 258)]
    [InlineData("{'from':['1','0'],'type':'float'}", "[0,16416]", 2.5)]
    [InlineData("{'from':['r.0','r.1']}", "{'r':'[1,-1]'}", 131_071)]
    [InlineData("{'type':'signed','scale':0.25,'offset':1}", "{'x':65532}", 0)]
    [InlineData("{'bits':[3,3]}", "{'x':[8]}", 1)]
    public void People_say_which_bits_are_the_value(string decode, string message, float value)
    {
        var intake = new PlayedIntake($"{Each}'fields':['x'],'decode':{{'x':{decode}}}");

        intake.Send("s", message);

        Assert.Equal([value], intake.Firsts);
    }

    [Theory]
    [InlineData("'decode':{'y':{}}", "decode.y")]
    [InlineData("'decode':{'x':{'bits':[0,64],'hex':true}}", "decode.x.bits")]
    [InlineData("'decode':{'x':{'bits':[0,15],'type':'float'}}", "decode.x.type")]
    [InlineData("'format':'csv','columns':['x'],'qualityField':'q'", "qualityField")]
    [InlineData("'alarmTopic':'a/+'", "alarmTopic")]
    [InlineData("'offlineWhen':{'a':{'topic':'g','is':[]}}", "offlineWhen.a.is")]
    public void A_wrong_key_is_refused_by_name(string keys, string key) =>
        Assert.EndsWith(key, Assert.Single(PlayedIntake.Read($"{Each}'fields':['x'],{keys}").Refused).Key, StringComparison.Ordinal);

    [Fact]
    public void A_configured_field_keeps_its_decimal_reading_and_gets_a_warning()
    {
        var intake = new PlayedIntake($"{Each}'fields':['x']");

        intake.Send("s", "{'x':'01E3'}");

        Assert.Equal([1000], intake.Firsts);
        Assert.Contains("hexadecimal", Assert.Single(intake.Log), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("01E3", true)]
    [InlineData("12E3 12E4", true)]
    [InlineData("1E3 1DF", true)]
    [InlineData("1E3 2E3", false)]
    [InlineData("1.5E3 0120", false)]
    [InlineData("0123 0124", false)]
    public void Several_texts_show_whether_a_field_is_hexadecimal(string texts, bool isHex) =>
        Assert.Equal(isHex, HexText.AreHex(texts.Split(' ')));

    [Fact]
    public void Any_bits_of_a_hexadecimal_text_are_those_of_its_number() =>
        Gen.Select(Gen.ULong, Gen.Int[0, 63], Gen.Int[1, 40])
            .Sample(
                static (number, low, width) =>
                {
                    var count = Math.Min(width, 64 - low);
                    var decoder = new FieldDecoder(new() { Hex = true, Bits = [low, low + count - 1] });

                    Assert.Equal(
                        (number >> low) & ((1UL << count) - 1),
                        decoder.Read(number.ToString("X16", CultureInfo.InvariantCulture))
                    );
                },
                seed: Seed,
                threads: 1
            );

    [Fact]
    public void The_items_of_a_batch_take_their_device_from_the_message_around_them()
    {
        var intake = new PlayedIntake($"{Each}'fields':['a','b.1'],'readingsIn':'rows','deviceField':'unit'");

        intake.Send("s", "{'unit':7,'rows':[{'name':'a','data':'[2.5]'},{'name':'b','data':'[1,4]'},{'unit':8,'name':'a','data':'9'}]}");

        Assert.Equal(
            [
                [2.5f, 4],
                [9, float.NaN],
            ],
            intake.Windows
        );
        Assert.Equal(["7", "8"], intake.Heard.Select(static one => one.Device));
    }

    [Fact]
    public void The_items_of_a_batch_take_their_time_from_the_message_around_them()
    {
        var intake = new PlayedIntake($"{Each}'fields':['a'],'readingsIn':'rows','timeField':'t'");

        intake.Send("s", "{'t':1772409600,'rows':[{'a':2},{'t':1772409590,'a':1},{'t':1772409610,'a':3}]}");

        Assert.Equal([1, 2, 3], intake.Firsts);
    }

    [Theory]
    [InlineData(65_536, false)]
    [InlineData(65_537, true)]
    public void A_batch_with_too_many_items_is_reported(int count, bool isReported)
    {
        var intake = new PlayedIntake($"{Each}'fields':['a','b'],'readingsIn':'rows'");

        intake.Send(
            "s",
            $"{{'rows':[{string.Join(',', Enumerable.Range(0, count).Select(static at => at % 2 == 0 ? "{'a':1}" : "{'b':2}"))}]}}"
        );

        Assert.Equal(isReported, intake.Log.Exists(static line => line.Contains("more than 65536 samples", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_number_in_CBOR_is_the_same_number() =>
        Gen.Float[-1e9f, 1e9f]
            .Sample(
                static value =>
                {
                    var writer = new CborWriter();
                    writer.WriteStartMap(1);
                    writer.WriteTextString("x");
                    writer.WriteSingle(value);
                    writer.WriteEndMap();
                    var intake = new PlayedIntake($"{Each}'fields':['x']");

                    intake.Intake.Take(new("s", writer.Encode()));

                    Assert.Equal([value], intake.Firsts);
                },
                seed: Seed,
                threads: 1
            );

    [Fact]
    public void SenML_in_CBOR_has_numbers_as_keys() =>
        Assert.Equal("""[{"bn":"a","n":"x","v":-2}]"""u8.ToArray(), CborText.ToJson(Convert.FromHexString("81A32161610061780221")));

    [Theory]
    [InlineData("C4822119084A", "21.22")]
    [InlineData("C4820224", "-500")]
    [InlineData("C5822003", "1.5")]
    [InlineData("C48220C2420100", "25.6")]
    [InlineData("C3420100", "-257")]
    [InlineData("C482197FFF01", "null")]
    [InlineData("C11903E8", "1000")]
    public void A_fraction_or_a_big_number_of_CBOR_is_one_number(string value, string number) =>
        Assert.Equal($"[{number}]", System.Text.Encoding.UTF8.GetString(CborText.ToJson(Convert.FromHexString($"81{value}")) ?? []));

    [Fact]
    public void Any_bytes_give_JSON_or_nothing() =>
        Gen.Select(Gen.Byte[0x80, 0xBF], Gen.Byte.Array[0, 12])
            .Sample(
                static (first, rest) =>
                    CborText.ToJson([first, .. rest]) is not { } json
                    || JsonElement.Parse(json).ValueKind is JsonValueKind.Array or JsonValueKind.Object,
                seed: Seed,
                iter: 3000,
                threads: 1
            );
}
