using System.Globalization;
using CsCheck;
using FlameEdge.Data.Csv.Windows;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>A model of windows knows the rate of its files, and refuses a recording at another one.</summary>
public sealed class SampleRateTests : TemporaryFiles
{
    private static readonly DateTime s_start = new(2025, 3, 30, 1, 59, 59, 700, DateTimeKind.Unspecified);

    private int _files;

    public static TheoryData<string> Forms =>
        [
            "seconds",
            "milliseconds",
            "rounded",
            "jitter",
            "lost rows",
            "pauses",
            "restarts",
            "newest first",
            "unix",
            "iso",
            "whole seconds",
            "summer time",
            "german",
            "date and time",
        ];

    [Theory]
    [MemberData(nameof(Forms))]
    public void A_file_is_refused_only_at_another_rate_however_it_writes_its_times(string form)
    {
        var same = FileOf(form, 200);
        var other = FileOf(form, 230);
        var plain = Learned(FileOf("iso", 200));

        Assert.All([plain, Learned(same)], model =>
        {
            Assert.NotEqual(0, MeasuredFile.Read(same, model).Count);
            Assert.NotEqual(0, MeasuredFile.Read(FileOf("seconds", 202), model).Count);
            Assert.Contains("samples a second", Refusal(other, model), StringComparison.Ordinal);
        });
    }

    // Times of 800 Hz that are rounded to milliseconds look like those of 1000 Hz with lost rows.
    [Theory]
    [InlineData(800, 1000, "800 to 1000")]
    [InlineData(798, 802, "800")]
    public void An_unclear_rate_is_named_as_a_range(double least, double most, string text) =>
        Assert.Equal(text, new SampleRate(least, most).Text);

    [Fact]
    public void The_refusal_names_the_column_and_both_rates()
    {
        var model = Learned(FileOf("iso", 200), FileOf("iso", 50));

        Assert.NotEqual(0, MeasuredFile.Read(FileOf("iso", 50), model).Count);
        Assert.Contains(
            "the times in 'time' show 100 samples a second, but the model has learned from 50 or 200; record at that rate",
            Refusal(FileOf("iso", 100), model),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("none")]
    [InlineData("measured")]
    [InlineData("bursts")]
    [InlineData("batches")]
    [InlineData("row numbers")]
    public void Times_that_show_no_rate_refuse_nothing(string form)
    {
        Assert.NotEqual(0, MeasuredFile.Read(FileOf(form, 500), Learned(FileOf("iso", 200))).Count);
        Assert.NotEqual(0, MeasuredFile.Read(FileOf("iso", 500), Learned(FileOf(form, 200))).Count);
    }

    [Fact]
    public void Machines_that_take_turns_have_the_rate_of_one()
    {
        var rows = Enumerable.Range(0, 3000).Select(static row => $"{Iso(row / 3 / 200.0)},{row % 7},m{row % 3},ok");
        var dataset = DatasetOf(Write("mixed.csv", $"time,x,machine,state\n{string.Join('\n', rows)}\n"));
        var source = dataset.Source! with { Rows = new() { Where = new Dictionary<string, string> { ["machine"] = "m1" } } };
        var parted = dataset with
        {
            Part = new()
            {
                Kind = "column",
                Column = "machine",
                Value = "m1",
            },
        };

        Assert.All([parted, dataset with { Source = source }], static one =>
            Assert.Equal([new(200, 200)], new DatasetLoader().Survey(one).Window!.FileRates!)
        );
    }

    [Fact]
    public void A_model_of_telemetry_compares_with_its_stated_rate()
    {
        var model = Learned(FileOf("none", 0)) with { Window = new(16, 200) };

        Assert.NotEqual(0, MeasuredFile.Read(FileOf("jitter", 200), model).Count);
        Assert.Contains("learned from 200", Refusal(FileOf("jitter", 400), model), StringComparison.Ordinal);
    }

    [Fact]
    public void Any_times_give_a_valid_rate_or_none() =>
        Gen.OneOf(Gen.Double[-1e300, 1e300], Gen.Double[0, 2], Gen.Const(1.0), Gen.Const(1.0), Gen.Const(0.0))
            .Array[0, 60]
            .Seeded()
            .Sample(
                static steps => TickRate.Of([.. steps.Select((_, row) => (row, steps.Take(row).Sum()))]) is null or { IsValid: true },
                iter: 2000,
                threads: 1
            );

    [Fact]
    public void Rounding_and_jitter_never_make_the_true_rate_differ() =>
        Gen.Select(Gen.Double[1, 20_000], Gen.Double[0, 0.45], Gen.Int[0, 6], Gen.Int)
            .Seeded()
            .Sample(
                static (rate, jitter, decimals, seed) =>
                {
                    var random = new Random(seed);
                    var times = Enumerable
                        .Range(0, 8000)
                        .Select(row => Math.Round((row + (jitter * ((2 * random.NextDouble()) - 1))) / rate, decimals));
                    var ticks = times.Index().DistinctBy(static tick => tick.Item).Take(513);
                    return TickRate.Of([.. ticks])?.Against(new(16, rate)) is null;
                },
                iter: 500,
                threads: 1
            );

    private static string Iso(double seconds) => Written(seconds, "yyyy-MM-dd'T'HH:mm:ss.ffffff");

    private static string Written(double seconds, string format) =>
        s_start.AddSeconds(seconds).ToString(format, CultureInfo.InvariantCulture);

    private static string Number(double value, string format = "F6") => value.ToString(format, CultureInfo.InvariantCulture);

    private static string TimeOf(string form, int row, double rate, Random random) =>
        form switch
        {
            "seconds" => Number(row / rate),
            "milliseconds" => Number(1000 * row / rate, "F2"),
            "rounded" => Number(row / rate, "F2"),
            "jitter" => Iso((row + (0.6 * random.NextDouble())) / rate),
            "lost rows" => Iso((row + (row / 30)) / rate),
            "pauses" => Iso((row / rate) + (row / 100 * 600)),
            "restarts" => Number(row % 150 / rate),
            "newest first" => Iso(-row / rate),
            "unix" => Number(1.7e12 + (1000 * row / rate), "F0"),
            "whole seconds" => Written(row / rate, "M/d/yyyy h:mm:ss tt"),
            "summer time" => row / rate < 0.3 ? $"{Iso(row / rate)}+01:00" : $"{Iso((row / rate) + 3600)}+02:00",
            "german" => Written(row / rate, "dd.MM.yyyy HH:mm:ss.fff"),
            "date and time" => Written(row / rate, "dd/MM/yyyy';'HH:mm:ss.fff"),
            "none" => string.Empty,
            "measured" => Number(random.NextDouble()),
            "bursts" => Iso(row / 64 * 600),
            "batches" => Iso((row / 20 * 20 / rate) + (((row % 20) + (0.9 * random.NextDouble())) * 1e-5)),
            "row numbers" => Number(row, "F0"),
            _ => Iso(row / rate),
        };

    private static DatasetSpec DatasetOf(params string[] paths) =>
        new()
        {
            Id = new("pump"),
            Source = new()
            {
                Format = "csv",
                Paths = paths,
                Label = "state",
                Features = [new() { Column = "x" }],
                Window = new() { Samples = 16, Features = ["mean", "std"] },
            },
        };

    private static DataDescription Learned(params string[] paths) =>
        DescriptionText.ReadDescription(DescriptionText.Write(DataDescription.Of([new DatasetLoader().Survey(DatasetOf(paths))])));

    private static string Refusal(string path, DataDescription model) =>
        Assert.Throws<DatasetException>(() => MeasuredFile.Read(path, model)).Message;

    private string FileOf(string form, double rate)
    {
        var random = new Random(1);
        var rows = Enumerable
            .Range(0, form == "whole seconds" ? 6000 : 1500)
            .Select(row => $"{TimeOf(form, row, rate, random)};{row % 7};ok\n");
        return Write($"pump-{_files++}.csv", $"{(form == "date and time" ? "date;" : "")}time;x;state\n{string.Concat(rows)}");
    }
}
