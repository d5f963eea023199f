using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Each file has 1000 rows whose heat is 50 to 59, with a deviation of 2.87, and then the rows of the test.</summary>
public sealed class FailedCellsTests : TemporaryFiles
{
    [Theory]
    [InlineData("4294967295", 1)]
    [InlineData("4294967295", 300)]
    [InlineData("-9999", 20)]
    [InlineData("-127", 20)]
    [InlineData("3276.7", 20)]
    [InlineData("1e30", 20)]
    [InlineData("5000", 4)]
    [InlineData("65535 -999", 10)]
    public void Failed_reads_leave_the_scale_as_it_is(string cells, int times)
    {
        var dataset = Dataset(cells, times);

        var description = Describe(dataset);
        var rows = new DatasetLoader().Load(dataset, description).Rows.Features.ToArray();

        Assert.InRange(description.Features[0].Deviation![0], 2.8, 3.2);
        Assert.All(rows[1000..], static value => Assert.Equal(8, Math.Abs(value), tolerance: 1e-4));
        Assert.InRange(rows[9] - rows[0], 2.8, 3.3);
    }

    [Theory]
    [InlineData("5000 5100 5200 5300 5400", 1)]
    [InlineData("2000 9000", 5)]
    [InlineData("-400", 20)]
    [InlineData("999", 2300)]
    [InlineData("100 300 1000 4000 20000", 1)]
    [InlineData("1e6 2e6 3e6", 2)]
    public void Real_extremes_count_as_they_are(string cells, int times)
    {
        var dataset = Dataset(cells, times);
        var values = new DatasetLoader().Load(dataset with { Standardize = new() }).Features.ToArray();
        var mean = values.Average(static value => (double)value);
        var deviation = Math.Sqrt(values.Average(value => (value - mean) * (value - mean)));

        var rows = new DatasetLoader().Load(dataset, Describe(dataset)).Rows;

        Assert.Equal((values[^1] - mean) / deviation, rows.Features.Span[^1], tolerance: 1e-4);
        Assert.Equal((values[0] - mean) / deviation, rows.Features.Span[0], tolerance: 1e-4);
    }

    [Theory]
    [InlineData("200 210 260", "2", false)]
    [InlineData("200", "2", false)]
    [InlineData("200 210 260", "1", true)]
    [InlineData("5000", "2", true)]
    [InlineData("-99", "2", true)]
    public void The_extremes_of_a_small_class_are_real_unless_they_flatten_the_column(string cells, string label, bool isFailed)
    {
        var dataset = Dataset(cells, 1, label: label);

        var description = Describe(dataset);
        var rows = new DatasetLoader().Load(dataset, description).Rows.Features.ToArray();

        Assert.Equal(isFailed, description.HasFailedReads);
        Assert.All(rows[1000..], value => Assert.InRange(Math.Abs(value), isFailed ? 8 : 12, isFailed ? 8 : 30));
    }

    // Each of these sites has at most three windows of a bearing fault.
    [Theory]
    [InlineData(1, 0, 400)]
    [InlineData(1, 9, 200)]
    [InlineData(2, 0, 200)]
    public void Generated_vibration_has_none(int seed, int site, int windows)
    {
        var generator = new Dictionary<string, double>
        {
            ["seed"] = seed,
            ["site"] = site,
            ["windows"] = windows,
        };
        var source = new SourceSpec { Format = "vibration", Generator = generator };

        Assert.False(Describe(Pooled(source)).HasFailedReads);
    }

    [Fact]
    public void Given_figures_set_no_limit()
    {
        var dataset = Dataset("5000", 1) with
        {
            Standardize = new()
            {
                Kind = "given",
                Mean = [0],
                Deviation = [2],
            },
            ReportsSums = false,
        };

        Assert.Equal(2500, new DatasetLoader().Load(dataset, Describe(dataset)).Rows.Features.Span[^1]);
    }

    [Theory]
    [InlineData("1", 1, 0.0316)]
    [InlineData("5000", 3, 273)]
    [InlineData("65535", 10, 6489)]
    [InlineData("4294967295", 1, 1)]
    public void A_column_of_zeros_may_be_a_switch(string cell, int times, double deviation) =>
        Assert.Equal(deviation, Describe(Dataset(cell, times, static _ => 0)).Features[0].Deviation![0], tolerance: deviation / 100);

    [Fact]
    public void Each_way_to_a_scale_skips_them()
    {
        var pooled = Dataset("4294967295", 1);
        var local = pooled with { Standardize = new() { Kind = "local" } };

        foreach (var dataset in new[] { local, pooled with { ReportsSums = false } })
        {
            Assert.Equal(-1.57, new DatasetLoader().Load(dataset).Features.Span[0], tolerance: 0.01);
        }
    }

    [Theory]
    [InlineData("4294967295", 1, 1)]
    [InlineData("-9999", 30, 30)]
    [InlineData("3e38", 1, 1)]
    [InlineData("54500", 1, 1, "sums up other rows")]
    [InlineData("5000", 1, 0)]
    [InlineData("90000", 3, 0)]
    [InlineData("480", 30, 0)]
    [InlineData("999", 30, 30)]
    [InlineData("999", 500, 0)]
    [InlineData("65535", 500, 500)]
    public void Only_a_label_that_surely_failed_costs_its_row(string cell, int times, int lost, string note = "failed read")
    {
        var dataset = OfNumbers(Dataset(cell, times));

        var report = new DatasetLoader().Survey(dataset);
        var description = Describe(dataset);

        Assert.Equal(1000 + times - lost, new DatasetLoader().Load(dataset, description).Rows.Count);
        Assert.Equal(lost > 0, description.Measured![0].Deviation < 3);
        Assert.Equal(lost > 0, report.Warnings.Any(line => line.Contains(note, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(true, double.NaN)]
    [InlineData(false, 65535)] // A predictor of release 0.5.0.
    public void A_file_to_predict_has_a_gap_for_a_failed_label(bool skips, double expected)
    {
        var dataset = OfNumbers(Dataset("65535", 1));
        var description = Describe(dataset) with { SkipsFailedReads = skips, Features = [new() { Column = "heat" }] };

        var file = MeasuredFile.Read(dataset.Source!.Paths[0], description);

        Assert.Equal([59, (float)expected], file.Rows(999, 2).Numbers);
        Assert.Equal([59, expected], file.Measured!.Values.Span[999..].ToArray());
        Assert.Equal(
            skips,
            file.Warnings.Any(static line => line.Contains(":1002: column 'heat' holds the failed read 65535", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void A_run_of_an_older_release_keeps_its_rows()
    {
        var dataset = Dataset("65535", 1);
        var numbers = OfNumbers(dataset);

        var rows = new DatasetLoader().Load(dataset, Describe(dataset) with { SkipsFailedReads = false }).Rows;
        var labels = new DatasetLoader().Load(numbers, Describe(numbers) with { SkipsFailedReads = false }).Rows;

        Assert.InRange(rows.Features.Span[^1], 20_000, 25_000);
        Assert.Equal(1001, labels.Count);
    }

    [Theory]
    [InlineData("total,54500,1")]
    [InlineData(",54500,1")]
    public void A_resumed_run_treats_a_line_of_totals_as_it_did_at_its_start(string line)
    {
        var rows = Enumerable.Range(0, 1000).Select(static row => $"{row},{50 + (row % 10)},{row % 2}\n");
        var path = Write("totals.csv", $"part,heat,state\n{string.Concat(rows)}{line}\n");
        var dataset = Pooled(
            new()
            {
                Format = "csv",
                Paths = [path],
                Label = "state",
                Ignore = ["part"],
            }
        );
        var stored = DescriptionText.ReadDescription(DescriptionText.Write(Describe(dataset)));
        var loader = new DatasetLoader();

        Assert.Equal(1000, loader.Load(dataset, stored).Rows.Count);
        Assert.Equal(1001, loader.Load(dataset, stored with { SkipsFailedReads = false }).Rows.Count);
    }

    private static DataDescription Describe(DatasetSpec dataset) => DataDescription.Of([new DatasetLoader().Survey(dataset)]);

    private static DatasetSpec Pooled(SourceSpec source) =>
        new()
        {
            Id = new("log"),
            Source = source,
            Standardize = new() { Kind = "pooled", Pool = [source] },
            ReportsSums = true,
        };

    private static DatasetSpec OfNumbers(DatasetSpec dataset) =>
        (dataset with { Source = dataset.Source! with { Label = "heat", Features = [new() { Column = "state" }] } }).For(
            PredictionKind.Number
        );

    private DatasetSpec Dataset(string cells, int times, Func<int, int>? usual = null, string label = "1")
    {
        var lines = Enumerable
            .Range(0, 1000)
            .Select(row => $"{usual?.Invoke(row) ?? 50 + (row % 10)},{row % 2}\n")
            .Concat(Enumerable.Repeat(cells.Split(' '), times).SelectMany(static some => some).Select(cell => $"{cell},{label}\n"));
        var source = new SourceSpec
        {
            Format = "csv",
            Paths = [Write("log.csv", $"heat,state\n{string.Concat(lines)}")],
            Label = "state",
        };
        return Pooled(source);
    }
}
