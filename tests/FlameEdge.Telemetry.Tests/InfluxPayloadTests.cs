using System.Globalization;
using CsCheck;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Influx line protocol, as Telegraf and loggers write it.</summary>
public sealed class InfluxPayloadTests
{
    private const string Seed = "0000KOIPe402";
    private const string Influx = "\"format\":\"influx\"";

    [Theory]
    [InlineData("pump bar=-1.5e1", "-15")]
    [InlineData("pump bar=-42i", "-42")]
    [InlineData("pump bar=42u\r\n", "42")]
    [InlineData("pump bar=T", "1")]
    [InlineData("pump bar=false", "0")]
    [InlineData("pump bar=\"2.5\"", "2.5")]
    [InlineData("# a comment, bar=9\n\npump bar=3 1800000000500000000", "@1800000000.5: 3")]
    [InlineData("pump  bar=3  1800000000", "@1800000000: 3")]
    [InlineData("my\\ pump\\,2,bar=9,a\\ b=c\\=d note=\"a \\\"bar=7\\\", \n\\\\\",bar=3,x\\,bar=8", "3")]
    public void A_line_gives_its_value_and_time(string payload, string sample)
    {
        var reader = PlayedReader.Of($$"""{{Influx}}, "fields":["bar"]""");

        Assert.Equal([sample], reader.Show(payload));
        Assert.Empty(reader.Last.All);
    }

    [Fact]
    public void Lines_are_sorted_into_devices_and_moments()
    {
        var reader = PlayedReader.Of($$"""{{Influx}}, "fields":["motor.heat","amps"], "deviceField":["site","unit"]""");

        var samples = reader.Show(
            """
            motor,site=Hall\ 2,unit=a heat=61 1800000010
            motor,site=Hall\ 2,unit=a heat=60 1800000000
            cpu,host=gateway heat=45 1800000000
            motor,unit=b,site=yard heat=20 1800000000
            supply,site=Hall\ 2,unit=a amps=7i 1800000000
            """
        );

        Assert.Equal(["Hall 2/a@1800000000: 60 7", "yard/b@1800000000: 20 -", "Hall 2/a@1800000010: 61 -"], samples);
        Assert.Empty(reader.Last.All);
        Assert.Empty(reader.Warnings);
    }

    [Fact]
    public void The_measurement_may_name_the_device_and_a_tag_the_class()
    {
        var reader = PlayedReader.Of(
            $$"""
            {{Influx}}, "fields":["rpm"], "deviceField":"_measurement", "classes":["on","off"], "label":{"field":"mode"}
            """
        );

        var samples = reader.Read("fan,mode=on rpm=900\nfan,mode=off rpm=0");

        Assert.Equal(["fan on", "fan off"], samples.Select(static found => $"{found.Device} {found.Label}"));
        Assert.Empty(reader.Warnings);
    }

    [Fact]
    public void Series_with_other_tags_in_one_field_get_a_warning()
    {
        var reader = PlayedReader.Of($$"""{{Influx}}, "fields":["used"]""");

        reader.Read("disk,path=/,host=a used=1\ndisk,host=a,path=/ used=1");
        Assert.Empty(reader.Warnings);

        reader.Read("disk,host=a,path=/var used=9");
        Assert.Contains("'disk,host=a,path=/' and 'disk,host=a,path=/var'", Assert.Single(reader.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pump")]
    [InlineData("pump,bar=1")]
    [InlineData("pump bar")]
    [InlineData("pump bar=1 soon")]
    [InlineData("pump bar=1,")]
    [InlineData("pump note=\"open,bar=1")]
    public void A_broken_line_is_counted_and_leaves_the_next(string line)
    {
        var reader = PlayedReader.Of($$"""{{Influx}}, "fields":["bar"]""");

        Assert.Equal(["2"], reader.Show($"{line}\npump bar=2"));
        Assert.Contains("not Influx line protocol at 'pump", reader.Fault.Why, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a Bar=1\nb x=1\nc y=1", 0, "did you mean 'Bar'?")]
    [InlineData("a bar=\"stuck\"\nb x=1", 1, "holds 'stuck'")]
    [InlineData("a bar=1e39", 1, "not a number")]
    public void A_message_without_a_value_is_one_fault(string payload, ulong missing, string why)
    {
        var reader = PlayedReader.Of($$"""{{Influx}}, "fields":["bar"], "deviceLevel":0""");

        Assert.Empty(reader.Read(payload));
        Assert.Contains(why, reader.Fault.Why, StringComparison.Ordinal);
        Assert.Equal([("a", new FieldSigns(0, missing))], reader.Last.WithoutSamples);
    }

    [Theory]
    [InlineData("\"fields\":[\"bar\"]", "pump,id=1 bar=1", "influx")]
    [InlineData("\"fields\":[\"bar\",\"rpm\"]", "temp bar=1,rpm=2i 17", "influx")]
    [InlineData("\"fields\":[\"bar\"],\"format\":\"csv\",\"columns\":[\"n\",\"bar\"]", "pump,id=1 bar=1", "influx")]
    [InlineData("\"fields\":[\"bar\"],\"format\":\"influx\"", "{\"bar\":1}", "json")]
    public void The_warning_names_the_format_that_came(string keys, string payload, string format)
    {
        var reader = PlayedReader.Of(keys);

        Assert.Empty(reader.Read(payload));
        Assert.EndsWith($"set 'format' to {format}", reader.Fault.Why, StringComparison.Ordinal);
    }

    [Fact]
    public void What_was_written_with_escapes_comes_back()
    {
        var names = Gen.String[Gen.Char["ab ,=\\\"ü"], 1, 6].Select(static name => $"k{name}z");
        Gen.Select(names, names, names, Gen.Double[-1e30, 1e30])
            .Seeded()
            .Sample(
                (measurement, key, device, value) =>
                {
                    var reader = new PlayedReader(
                        new()
                        {
                            Format = "influx",
                            Fields = [key],
                            DeviceFields = ["id"],
                        }
                    );
                    var note = device.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal);
                    var number = value.ToString("R", CultureInfo.InvariantCulture);
                    var line = $"{Escaped(measurement)},id={Escaped(device)} note=\"{note}\",{Escaped(key)}={number}";

                    var found = Assert.Single(reader.Read(line));

                    Assert.Equal((device, value), (found.Device, found.Fields[0][0]));
                },
                seed: Seed,
                iter: 500,
                threads: 1
            );

        static string Escaped(string name) =>
            string.Concat(name.Select(static one => one is ' ' or ',' or '=' or '\\' ? $"\\{one}" : $"{one}"));
    }

    [Fact]
    public void Any_other_text_makes_finite_samples_or_a_fault() =>
        Gen.OneOf<string>("m", "x", "x=", "m x=1", ",", " ", "=", "\"", "\\", "\n", "#", "1", "i", "1e99", "\0")
            .Array[0, 20]
            .Seeded()
            .Sample(
                parts =>
                {
                    var reader = new PlayedReader(new() { Format = "influx", Fields = ["x"] });

                    var samples = reader.Read(string.Concat(parts));

                    Assert.True(samples.Count > 0 || reader.Last.All.Any());
                    Assert.All(samples, static found => Assert.InRange(found.Fields[0][0], float.MinValue, float.MaxValue));
                    Assert.All(reader.Last.All, static fault => Assert.DoesNotContain(fault.Why, char.IsControl));
                },
                seed: Seed,
                iter: 3000,
                threads: 1
            );

    [Fact]
    public void A_message_brings_no_more_samples_than_its_bound()
    {
        var reader = PlayedReader.Of($$"""{{Influx}}, "fields":["x"]""");

        Assert.Equal(PayloadReader.MaxSamples, reader.Read(string.Concat(Enumerable.Repeat("m x=1\n", 70_000))).Count);
        Assert.Contains("more than 65536", reader.Fault.Why, StringComparison.Ordinal);
    }
}
