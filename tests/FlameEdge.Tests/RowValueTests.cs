using System.Globalization;
using System.Numerics;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using CsCheck;
using FlameEdge.Models.Description;
using FlameEdge.Testing;

namespace FlameEdge.Tests;

/// <summary>A value in <c>Predict</c> means what its cell means in a file, or is refused with its column's name.</summary>
public sealed class RowValueTests : IDisposable
{
    private static readonly Guid s_id = new("0f8fad5b-d9cb-469f-a165-70867728950e");
    private static readonly DateTime s_time = new(2025, 1, 31, 14, 5, 0, DateTimeKind.Unspecified);

    // Each is a value, and its cell as a person would write it.
    private static readonly (object? Value, string Cell)[] s_levels =
    [
        .. Same("58.2", "58,2", " 58,2 ", "1.234", "0,234", "1,234.5", "1.234,5", "1 234,5", "1'234", "1,234,567", "5e1", "5,5e1"),
        .. Same(
            "(12.5)",
            "\u221212",
            "\uFF15\uFF18\uFF0C\uFF12",
            "21,5 \u00B0C",
            "12%",
            "",
            " ",
            "n/a",
            "NaN",
            "Bad Input",
            "-",
            "-9999.9"
        ),
        (58.2, "58.2"),
        (-58.2f, "-58.2"),
        (1.234m, "1.234"),
        ((Half)58.25, "58.25"),
        ((byte)58, "58"),
        (-58L, "-58"),
        ((Int128)58, "58"),
        (new BigInteger(-58), "-58"),
        ('7', "7"),
        (-9999.9, ""),
        (-9999.9f, ""),
        (null, ""),
        (DBNull.Value, ""),
        (double.NaN, ""),
        (float.NaN, ""),
        (Half.NaN, ""),
        (Mode.Unknown, "0"),
        (Mode.On, "1"),
        (DayOfWeek.Friday, "5"),
        ((Mode)(-3), "-3"),
        (Json("1.234"), "1.234"),
        (Json("\"58,2\""), "58,2"),
        (Json("null"), ""),
        (JsonNode.Parse("58.2"), "58.2"),
        (JsonSerializer.Deserialize<JsonNode>("\"58,2\""), "58,2"),
        (JsonSerializer.Deserialize<JsonValue>("58.2"), "58.2"),
        (JsonValue.Create(58.2m), "58.2"),
    ];

    private static readonly (object? Value, string Cell)[] s_switches =
    [
        .. Same("yes", "No", "TRUE", "off", "y", "F", "1"),
        (true, "true"),
        (false, "false"),
        ('n', "n"),
        (Mode.On, "On"),
        (Mode.Unknown, "Unknown"),
        (Mode.Off, "Off"),
        (Mode.Boost, "3"),
        (FileShare.None, "0"),
        (Json("true"), "true"),
        (JsonNode.Parse("false"), "false"),
        (JsonValue.Create(true), "true"),
    ];

    private static readonly (object? Value, string Cell)[] s_kinds =
    [
        .. Same("On", " On ", "on", "other", "n/a", "-", "", "O\u0308l"),
        (null, ""),
        (DBNull.Value, ""),
        (double.NaN, ""),
        (Mode.On, "On"),
        (false, "false"),
        (true, "True"),
        (-2.5, "-2.5"),
        (-2.5m, "-2.5"),
        (3, "3"),
        ('3', "3"),
        (s_id, "0f8fad5b-d9cb-469f-a165-70867728950e"),
        (DateOnly.FromDateTime(s_time), "2025-01-31"),
        (s_time, "2025-01-31T14:05:00"),
        (TimeOnly.FromDateTime(s_time), "14:05:00"),
        (TimeSpan.FromMinutes(5), "00:05:00"),
        (Json("-2.5"), "-2.5"),
        (Json("\"On\""), "On"),
        (new StringBuilder("On"), "On"),
    ];

    private static readonly object[] s_noCells =
    [
        new double[1],
        new List<string>(),
        new object(),
        Json("[1]"),
        Json("{}"),
        new JsonArray(),
        new JsonObject(),
        Disposed(),
    ];

    private static readonly DataDescription s_rows = new()
    {
        Classes = ["good", "worn", "broken"],
        Standardize = "pooled",
        Missing = ["-9999.9"],
        Features =
        [
            Number("level", 50, 1000),
            Number("flow", 50, 1000),
            Number("pump", 0.3, 0.5),
            new()
            {
                Column = "kind",
                Kind = "category",
                Values =
                [
                    .. s_kinds
                        .Select(static kind => kind.Cell)
                        .Where(static cell => cell is [not ' ', ..] and not ("on" or "other"))
                        .Distinct(),
                ],
            },
            new()
            {
                Column = "wind",
                Kind = "compass",
                Mean = [0, 0],
                Deviation = [1, 1],
            },
        ],
    };

    private readonly MadeModel _model = new(s_rows);

    private enum Mode
    {
        Unknown,
        On,
        Off,
        Boost,
    }

    public void Dispose() => _model.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_value_means_what_its_cell_means_in_every_culture(bool hasDecimalComma)
    {
        // The culture belongs to this asynchronous method, and ends with it.
        CultureInfo.CurrentCulture = hasDecimalComma ? WithDecimalComma() : CultureInfo.InvariantCulture;
        (string, (object? Value, string Cell)[])[] columns =
        [
            ("level", s_levels),
            ("pump", s_switches),
            ("kind", s_kinds),
            ("wind", Same("nne", "SW", "n/a", "calm")),
        ];

        foreach (var (column, values) in columns)
        {
            foreach (var (value, cell) in values)
            {
                var ofFile = await _model.OfFileAsync(Cells((column, cell)));
                Assert.True(ofFile.SequenceEqual(_model.OfRow(Row((column, value)))), $"{column}: {value?.GetType().Name} '{cell}'");
            }
        }
    }

    [Fact]
    public void A_decimal_comma_gives_the_number_and_not_its_digits()
    {
        Assert.Equal(_model.OfRow(Row(("level", 58.2))), _model.OfRow(Row(("level", "58,2"))));
        Assert.NotEqual(_model.OfRow(Row(("level", 58.2))), _model.OfRow(Row(("level", 58.21))));
    }

    [Fact]
    public void A_value_that_is_no_clear_number_is_refused_by_its_column()
    {
        object[] texts = ["1,234", "high", "5k", "1.2.3", "Infinity", "1e39", "off", 'x'];
        object[] large =
        [
            double.PositiveInfinity,
            float.NegativeInfinity,
            Half.PositiveInfinity,
            1e39,
            BigInteger.Pow(10, 60),
            Json("1e999"),
        ];
        object[] times = [s_time, new DateTimeOffset(s_time, TimeSpan.Zero), DateOnly.MinValue, TimeOnly.MinValue, TimeSpan.FromDays(1.5)];
        object[] others = [.. texts, .. large, .. times, true, s_id, .. s_noCells];

        Assert.All(others, value => AssertRefused("level", () => _model.OfRow(Row(("level", value)))));
    }

    [Fact]
    public void A_value_that_no_cell_can_hold_is_refused_for_a_text_too() =>
        Assert.All(s_noCells, value => AssertRefused("kind", () => _model.OfRow(Row(("kind", value)))));

    [Fact]
    public async Task Other_texts_of_the_row_or_the_job_decide_an_unclear_decimal_mark()
    {
        using var stated = new MadeModel(s_rows with { Csv = new(DecimalMark: ',') });
        var small = _model.OfRow(Row(("level", 1.234), ("flow", 2.5)));
        var large = _model.OfRow(Row(("level", 1234), ("flow", 2.5)));

        Assert.Equal(small, _model.OfRow(Row(("level", "1,234"), ("flow", "2,5"))));
        Assert.Equal(large, _model.OfRow(Row(("level", "1,234"), ("flow", "2.5"))));
        Assert.Equal(large, _model.OfRow(Row(("level", "1.234"), ("flow", "2,5"))));
        Assert.Equal(small, _model.OfRow(Row(("level", 1.234), ("flow", "2,5"))));
        AssertRefused("level", () => _model.OfRow(Row(("level", "1,234"), ("flow", 2.5))));
        Assert.Equal(stated.OfRow(Row(("level", 1.234))), stated.OfRow(Row(("level", "1,234"))));
        Assert.Equal(await stated.OfFileAsync(Cells(("level", "1,234"))), stated.OfRow(Row(("level", "1,234"))));
    }

    [Fact]
    public async Task Any_texts_are_read_as_in_a_file_or_refused()
    {
        var piece = Gen.OneOf("1", "12", "234", "0", "58", ",", ",", ".", ".", " ", "-", "e", "'", "%", "kW", "na", "on", "(", ")");
        var number = Gen.Select(Gen.Int[-99, 999], Gen.OneOf(",", "."), Gen.OneOf("5", "25", "234", "050", "2345"))
            .Select(static (a, mark, b) => $"{a}{mark}{b}");
        var text = Gen.OneOf(number, number, piece.Array[0, 4].Select(static pieces => string.Concat(pieces)));
        var accepted = 0;

        await Gen.Select(text, text)
            .Seeded()
            .SampleAsync(
                async (level, flow) =>
                {
                    double[]? found = null;
                    if (Record.Exception(() => found = _model.OfRow(Row(("level", level), ("flow", flow)))) is { } refusal)
                    {
                        Assert.Matches("^'(level|flow)' is ", Assert.IsType<ArgumentException>(refusal).Message);
                        return;
                    }

                    accepted++;
                    Assert.Equal(await _model.OfFileAsync(Cells(("level", level), ("flow", flow))), found);
                },
                iter: 600,
                threads: 1
            );

        Assert.InRange(accepted, 200, 590);
    }

    [Theory]
    [InlineData("time")]
    [InlineData("day", "clock")]
    public async Task A_time_gives_the_hour_and_the_weekday_of_its_cells(params string[] columns)
    {
        using var model = new MadeModel(Forecast(columns));
        (object? Value, string Cell)[][] whole =
        [
            .. Same("2025-01-31 14:05", "31.01.2025 14:05", "1/31/2025 2:05 PM", "20250131T140500", "2025-01-31 14:05 CET")
                .Append((s_time, "2025-01-31 14:05"))
                .Append((new DateTimeOffset(s_time, TimeSpan.FromHours(9)), "2025-01-31T14:05+09:00"))
                .Append((Json("\"2025-01-31T14:05:00Z\""), "2025-01-31T14:05:00Z"))
                .Append((1_738_332_300L, "1738332300"))
                .Select(static time => new[] { time }),
        ];
        (object? Value, string Cell)[][] parts =
        [
            [(DateOnly.FromDateTime(s_time), "2025-01-31"), (TimeOnly.FromDateTime(s_time), "14:05")],
            [("31.01.2025", "31.01.2025"), (s_time.TimeOfDay, "14:05")],
        ];
        var friday = model.OfRow(("level", 3), ("calendar hour", 14 + (5 / 60.0)), ("calendar weekday", DayOfWeek.Friday));

        foreach (var time in columns.Length == 1 ? whole : parts)
        {
            Assert.Equal(friday, model.OfRow([("level", 3), .. columns.Zip(time.Select(static part => part.Value))]));
            Assert.Equal(friday, await model.OfFileAsync([("level", "3"), .. columns.Zip(time.Select(static part => part.Cell))]));
        }
    }

    [Fact]
    public async Task A_time_on_another_clock_is_refused_until_it_is_converted()
    {
        using var model = new MadeModel(Forecast(["time"]) with { UtcOffsets = [-360] });
        using var folder = new TemporaryFolder();
        var token = TestContext.Current.CancellationToken;
        var zone = TimeZoneInfo.FindSystemTimeZoneById("America/Chicago");
        var utc = new DateTimeOffset(s_time.AddHours(6), TimeSpan.Zero);
        object[] others =
        [
            utc,
            utc.UtcDateTime,
            "2025-01-31T20:05Z",
            "2025-01-31T21:05+01:00",
            "31.01.2025 21:05 CET",
            utc.ToUnixTimeSeconds(),
        ];
        await File.WriteAllTextAsync(folder["new.csv"], "time,level\n2025-01-31T20:05Z,3\n", token);
        var local = model.OfRow(("level", 3), ("time", s_time));

        Assert.All(others, time => AssertRefused("time", () => model.OfRow(("level", 3), ("time", time))));
        await Assert.ThrowsAsync<Diagnostics.DatasetException>(() => model.OfFileAsync(("level", "3"), ("time", "2025-01-31T20:05Z")));
        Assert.Equal(local, model.OfRow(("level", 3), ("time", TimeZoneInfo.ConvertTime(utc, zone))));
        Assert.Equal(local, (await model.Model.PredictAsync(folder["new.csv"], null, zone, token).SingleAsync(token)).Values.Values);
    }

    [Fact]
    public void An_unclear_time_is_refused_and_a_missing_one_gives_no_value()
    {
        using var model = new MadeModel(Forecast(["time"]));
        using var dayFirst = new MadeModel(Forecast(["time"], dateOrder: "DayFirst"));
        object[] unclear = ["03/04/2025 14:05", "14:05", TimeOnly.MinValue, "soon", 17, true, new object()];

        Assert.All(unclear, time => AssertRefused("time", () => model.OfRow(("level", 3), ("time", time))));
        AssertRefused("time", () => model.OfRow(("level", 3)));
        Assert.Equal([double.NaN], model.OfRow(("level", 3), ("time", DBNull.Value)));
        Assert.Equal(
            dayFirst.OfRow(("level", 3), ("time", new DateOnly(2025, 4, 3))),
            dayFirst.OfRow(("level", 3), ("time", "03/04/2025"))
        );
    }

    [Theory]
    [InlineData("exact keys")]
    [InlineData("other keys")]
    [InlineData("JSON")]
    [InlineData("forecast")]
    public void A_prediction_allocates_at_most_a_kilobyte(string kind)
    {
        const int Calls = 100;
        using var model = new MadeModel(kind == "forecast" ? Forecast(["time"]) : s_rows);
        var row = Row(("level", 58.2m), ("flow", "2.5"), ("time", s_time))
            .ToDictionary(value => kind == "other keys" ? value.Column.ToUpperInvariant() : value.Column, static value => value.Value);
        row = kind == "JSON" ? JsonSerializer.Deserialize<Dictionary<string, object?>>(JsonSerializer.Serialize(row)) ?? [] : row;
        model.Model.Predict(row);
        var before = GC.GetAllocatedBytesForCurrentThread();

        for (var call = 0; call < Calls; call++)
        {
            model.Model.Predict(row);
        }

        Assert.InRange((GC.GetAllocatedBytesForCurrentThread() - before) / Calls, 1, 1000);
    }

    private static void AssertRefused(string column, Func<object> predict) =>
        Assert.Contains($"'{column}'", Assert.Throws<ArgumentException>(predict).Message, StringComparison.Ordinal);

    private static (string Column, string Cell)[] Cells(params (string Column, string Cell)[] changed)
    {
        (string Column, string Cell)[] usual = [("level", "40"), ("flow", "7"), ("pump", "1"), ("kind", "3"), ("wind", "N")];
        return [.. changed.UnionBy(usual, static cell => cell.Column)];
    }

    private static (string Column, object? Value)[] Row(params (string Column, object? Value)[] changed) =>
        [.. changed.UnionBy(Cells().Select(static cell => (cell.Column, (object?)cell.Cell)), static value => value.Item1)];

    private static (object? Value, string Cell)[] Same(params string[] texts) => [.. texts.Select(static text => ((object?)text, text))];

    private static JsonElement Json(string text) => JsonSerializer.Deserialize<JsonElement>(text);

    private static JsonElement Disposed()
    {
        using var document = JsonDocument.Parse("1");
        return document.RootElement;
    }

    private static DescribedFeature Number(string column, double mean, double deviation) =>
        new()
        {
            Column = column,
            Mean = [mean],
            Deviation = [deviation],
        };

    private static DataDescription Forecast(string[] time, string? dateOrder = null) =>
        new()
        {
            Classes = [],
            Labels = LabelKind.Measured,
            Measured =
            [
                new()
                {
                    Column = "level",
                    Mean = 0,
                    Deviation = 1,
                },
            ],
            Ahead = 3600,
            Standardize = "pooled",
            Time = time,
            Features =
            [
                Number("level", 2, 5),
                Number(CalendarFeatures.Hour, 12, 7) with
                {
                    Kind = CalendarFeatures.Kind,
                    DateOrder = dateOrder,
                },
                Number(CalendarFeatures.Weekday, 3, 2) with
                {
                    Kind = CalendarFeatures.Kind,
                    DateOrder = dateOrder,
                },
            ],
        };

    private static CultureInfo WithDecimalComma()
    {
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.NumberFormat.NumberDecimalSeparator = ",";
        culture.NumberFormat.NumberGroupSeparator = ".";
        culture.NumberFormat.NegativeSign = "\u2212";
        culture.DateTimeFormat.ShortDatePattern = "dd.MM.yyyy";
        culture.DateTimeFormat.TimeSeparator = ".";
        return culture;
    }
}
