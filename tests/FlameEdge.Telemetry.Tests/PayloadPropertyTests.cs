using System.Globalization;
using System.Text;
using CsCheck;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry;

/// <summary>Whatever a device sends: what was written comes back, and anything else is counted and bounded.</summary>
public sealed class PayloadPropertyTests
{
    private const string Seed = "0000KOIPe402";
    private static readonly string[] s_parts =
    [
        "{",
        "}",
        "[",
        "]",
        ",",
        ":",
        "\"x\"",
        "\"y\"",
        "1",
        "-2.5",
        "null",
        "true",
        "\"3\"",
        "\n",
        "1e999",
        "\"",
        "\\u00",
        "NaN",
        "\0",
    ];
    private static readonly Gen<double> s_numbers = Gen.Frequency((9, Gen.Double[-1e30, 1e30]), (1, Gen.Const(double.NaN)));

    // How one value may be written, and what it is: NaN where it is missing, null where it is unreadable.
    private static readonly Gen<(string Json, double? Value)> s_sound = Gen.OneOf<(string, double?)>(
        ("1", 1),
        ("-0.0", 0),
        ("2.5e1", 25),
        ("1e-400", 0),
        ("3.4e38", 3.4e38),
        ("123456789012345678901234567890", 123456789012345678901234567890.0),
        ("\"7\"", 7),
        ("true", 1),
        ("false", 0),
        ("null", double.NaN),
        ("NaN", double.NaN),
        ("\"\"", double.NaN),
        ("\"NaN\"", double.NaN)
    );

    private static readonly Gen<(string Json, double? Value)> s_faulty = Gen.OneOf<(string, double?)>(
        ("3.5e38", null),
        ("1e999", null),
        ("-1e999", null),
        ("\"-Infinity\"", null),
        ("\"warm\"", null),
        ("\"1,5\"", null),
        ("{}", null),
        ("{\"x\":1}", null)
    );

    private static readonly Gen<(string Json, double? Value)> s_value = Gen.Frequency((6, s_sound), (1, s_faulty));

    private static readonly Gen<Member> s_members = Gen.Select(
        Gen.OneOf("x", "y", "x", "y", "z"),
        Gen.Bool,
        s_value.Array[0, 3],
        static (key, isArray, values) =>
            isArray || values.Length == 0
                ? new Member(key, $"[{string.Join(',', values.Select(static value => value.Json))}]", AllOf(values))
                : new Member(key, values[0].Json, AllOf(values[..1]))
    );

    private static readonly Gen<byte[]> s_texts = Gen.Int[0, s_parts.Length - 1]
        .Array[0, 60]
        .Select(parts => Encoding.UTF8.GetBytes(string.Concat(parts.Select(part => s_parts[part]))));

    [Fact]
    public void Json_that_was_written_in_any_form_comes_back() =>
        Gen.Select(s_numbers.Array[1, 20], Gen.Int[0, 3])
            .Seeded()
            .Sample(
                (values, form) =>
                {
                    var (samples, faults) = PayloadReaderTests.Read(new() { Fields = ["x", "y"] }, Json(values, form));

                    Assert.Empty(faults);
                    Assert.Equal(values, samples.SelectMany(found => found.Fields[0]));
                },
                seed: Seed,
                iter: 300,
                threads: 1
            );

    [Fact]
    [Trait("group", "all")]
    public void Any_value_in_any_place_is_a_number_a_missing_one_or_a_fault_of_its_field() =>
        s_members
            .Array[0, 5]
            .Array[1, 4]
            .Seeded()
            .Sample(
                objects =>
                {
                    var texts = objects
                        .Select(static members =>
                            $"{{{string.Join(',', members.Select(static member => $"\"{member.Key}\":{member.Json}"))}}}"
                        )
                        .ToList();
                    var expected = objects.Select(ExpectedOf).ToList();
                    foreach (var payload in new[] { string.Concat(texts), $"[{string.Join(',', texts)}]" })
                    {
                        var (samples, faults) = PayloadReaderTests.Read(new() { Fields = ["x", "y"] }, payload);

                        Assert.Equal(expected.OfType<double[][]>(), samples.Select(static found => found.Fields));
                        Assert.Equal(expected.Count(static found => found is null), faults.Values.Sum(static fault => fault.Count));
                        Assert.DoesNotContain("", faults.Keys);
                    }
                },
                seed: Seed,
                iter: 2000,
                threads: 1
            );

    [Fact]
    public void Csv_that_was_written_comes_back() =>
        s_numbers
            .Array[1, 20]
            .Where(static values => !values.All(double.IsNaN))
            .Seeded()
            .Sample(
                values =>
                {
                    var (samples, faults) = PayloadReaderTests.Read(
                        new()
                        {
                            Format = "csv",
                            Columns = ["y", "x"],
                            Fields = ["x"],
                        },
                        string.Join('\n', values.Select(value => $"text,{(double.IsNaN(value) ? string.Empty : Text(value))}"))
                    );

                    Assert.Empty(faults);
                    Assert.Equal(values, samples.SelectMany(found => found.Fields[0]));
                },
                seed: Seed,
                iter: 300,
                threads: 1
            );

    [Fact]
    public void Any_other_bytes_make_bounded_samples_of_finite_numbers_or_a_fault() =>
        Gen.OneOf(s_texts, Gen.Byte.Array[0, 60])
            .Seeded()
            .Sample(
                payload =>
                {
                    foreach (
                        var settings in new TelemetrySettings[]
                        {
                            new() { Fields = ["x", "y.0"], TimeField = "y" },
                            new()
                            {
                                Fields = ["x"],
                                Classes = ["a", "b"],
                                Label = new() { Field = "y" },
                            },
                            new()
                            {
                                Fields = ["x"],
                                Label = new() { Field = "y" },
                            },
                            new()
                            {
                                Format = "csv",
                                Columns = ["x", "y"],
                                Fields = ["x"],
                                TimeField = "y",
                            },
                        }
                    )
                    {
                        var faults = new PayloadFaults();
                        var samples = new PayloadReader(settings).Read("a/b", payload, faults);

                        Assert.True(samples.Count > 0 || faults.All.Any());
                        Assert.All(samples.SelectMany(found => found.Fields).SelectMany(values => values), value =>
                            Assert.True(double.IsNaN(value) || Math.Abs(value) <= float.MaxValue)
                        );
                        Assert.All(samples, found => Assert.All(found.Fields, values => Assert.Equal(found.Count, values.Length)));
                        Assert.All(faults.All, fault => Assert.True(fault.Why.Length < 500 && !fault.Why.Any(char.IsControl)));
                    }
                },
                seed: Seed,
                iter: 3000,
                threads: 1
            );

    [Theory]
    [InlineData("[", "{\"x\":1}", ",", "]")]
    [InlineData("", "{\"x\":1}", "\n", "")]
    [InlineData("", "{}", "\n", "")]
    [InlineData("{\"x\":[", "1", ",", "]}")]
    public void A_message_brings_no_more_samples_than_its_bound(string before, string item, string between, string after)
    {
        var (samples, faults) = PayloadReaderTests.Read(
            new() { Fields = ["x"] },
            before + string.Join(between, Enumerable.Repeat(item, PayloadReader.MaxSamples + 1)) + after
        );

        Assert.InRange(samples.Sum(found => found.Count), 0, PayloadReader.MaxSamples);
        Assert.InRange(faults.Values.Sum(fault => fault.Count), 1, PayloadReader.MaxSamples + 2);
    }

    [Fact]
    public void A_message_above_the_largest_size_is_not_read() =>
        Assert.Contains(
            "6 MiB",
            PayloadReaderTests.Read(new() { Fields = ["x"] }, "{\"x\":1}" + new string(' ', PayloadReader.LargestBytes)).Faults[""].Why,
            StringComparison.Ordinal
        );

    // The last of repeated members counts, and one value stands beside an array. Null where the object has to be a fault.
    private static double[][]? ExpectedOf(Member[] members)
    {
        var x = members.LastOrDefault(static member => member.Key == "x")?.Values;
        var y = members.LastOrDefault(static member => member.Key == "y")?.Values;
        x = x ?? [double.NaN];
        y = y ?? [double.NaN];
        if ((x.Length > 1 && y.Length > 1 && x.Length != y.Length) || x.Concat(y).All(double.IsNaN))
        {
            return null;
        }

        var count = Math.Max(x.Length, y.Length);
        return [x.Length == count ? x : [.. Enumerable.Repeat(x[0], count)], y.Length == count ? y : [.. Enumerable.Repeat(y[0], count)]];
    }

    private static double[] AllOf((string Json, double? Value)[] values) =>
        values.Length == 0 ? [double.NaN] : [.. values.Select(static value => value.Value ?? double.NaN)];

    private static string Json(double[] values, int form)
    {
        var texts = values
            .Select(value =>
                double.IsNaN(value) ? "null"
                : form % 2 == 0 ? Text(value)
                : $"\"{Text(value)}\""
            )
            .ToList();
        return form switch
        {
            0 => $"{{\"y\":1,\"x\":[{string.Join(',', texts)}]}}",
            1 => string.Join('\n', texts.Select(text => $"{{\"x\":{text},\"y\":0}}")),
            _ => $"[{string.Join(", ", texts.Select(text => $"{{ \"x\": {text}, \"y\": true }}"))}]",
        };
    }

    private static string Text(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    /// <summary>A member of an object as it is written, and its samples.</summary>
    private sealed record Member(string Key, string Json, double[] Values);
}
