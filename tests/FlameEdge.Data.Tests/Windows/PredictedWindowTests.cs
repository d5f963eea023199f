using FlameEdge.Data;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Tests.Data.Windows;

/// <summary>Files that a model of windows is applied to.</summary>
public sealed class PredictedWindowTests : SignalFiles
{
    private DataDescription Model => ModelOf(Dataset(Source(Counting("aaabbb"), samples: 3, step: 2)));

    [Fact]
    public void A_window_has_the_cells_and_the_class_of_its_last_row()
    {
        var file = WindowsOf(FileOf(Counting("aaaabbbbb  ccc")), Model);

        Assert.Equal([0f, 2, 4, 6, 6, 8, 11, 13], file.Rows(0, file.Count).Numbers);
        Assert.Equal(["2 a", "6 b", "8 b", "13 c"], file.Cells().Select(static cells => string.Join(' ', cells)));
        Assert.Equal([0, 1, 1, -1], Enumerable.Range(0, file.Count).Select(file.LabelOf));
        Assert.Equal(6, file.NumberOf(1, "x"));
        Assert.Contains(file.Warnings, static line => line.Contains("3 of 14 rows give no window", StringComparison.Ordinal));
    }

    [Fact]
    public void A_file_without_labels_is_one_signal()
    {
        var file = WindowsOf(FileOf(Counting("aabbb"), "X,note"), Model);

        Assert.Equal([0f, 2, 2, 4], file.Rows(0, file.Count).Numbers);
    }

    [Fact]
    public void Objects_of_JSON_are_samples_too()
    {
        var file = WindowsOf(Write("new.json", """[{ "x": 4 }, { "x": 6 }, { "x": 5 }, { "x": 9 }]"""), Model);

        Assert.Equal([4f, 6], file.Rows(0, file.Count).Numbers);
        Assert.Equal(["5"], Assert.Single(file.Cells()));
    }

    [Fact]
    public void A_raw_column_may_have_the_name_of_a_feature()
    {
        var source = Source(["1,5,a", "3,7,a"], samples: 2, header: "x,x max,state") with { Features = [] };
        source = source with
        {
            Window = new() { Samples = 2, Features = ["max"] },
        };

        Assert.Equal([3f, 7], WindowsOf(source.Paths[0], ModelOf(Dataset(source))).Rows(0, 1).Numbers);
    }

    [Fact]
    public void A_file_of_finished_windows_is_not_cut() =>
        Assert.Equal([1f, 7], WindowsOf(FileOf(["7,1"], "x max,x min"), Model).Rows(0, 1).Numbers);

    [Theory]
    [InlineData("x,state", "the longest stretch has 2")]
    [InlineData("y,state", "has no 'x'")]
    public void A_file_without_a_window_is_refused(string header, string reason) =>
        Assert.Contains(
            reason,
            Assert.Throws<DatasetException>(() => WindowsOf(FileOf(Counting("aab"), header), Model)).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void The_parts_of_a_column_are_cut_apart_and_keep_the_order_of_the_file()
    {
        var rows = Enumerable.Range(0, 8).Select(static row => $"{row},a,{"pq"[row % 2]}");
        var source = Source(rows, samples: 2, header: "x,state,machine");

        var file = WindowsOf(
            source.Paths[0],
            ModelOf(
                Dataset(
                    source,
                    new()
                    {
                        Kind = "column",
                        Column = "machine",
                        Value = "p",
                    }
                )
            )
        );

        Assert.Equal([0f, 2, 1, 3, 4, 6, 5, 7], file.Rows(0, file.Count).Numbers);
        Assert.Equal(["2", "3", "6", "7"], file.Cells().Select(static cells => cells[0]));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(10)]
    public void A_long_file_of_mixed_signals_is_cut_while_it_is_read(int step)
    {
        // Each machine changes its class after 1003 of its rows, and its value counts its rows.
        var rows = Enumerable.Range(0, 30_000).Select(static row => $"{row / 2},{"ab"[row / 2 / 1003 % 2]},{"pq"[row % 2]}");
        var source = Source(rows, samples: 10, step: step, header: "x,state,machine");
        var model = ModelOf(
            Dataset(
                source,
                new()
                {
                    Kind = "column",
                    Column = "machine",
                    Value = "p",
                }
            )
        );
        int[] ends = [.. Enumerable.Range(0, 30_000).Where(row => row / 2 % 1003 is >= 9 and var at && (at - 9) % step == 0)];

        var file = MeasuredFile.Read(source.Paths[0], model);

        var parts = file.Parts(500).ToList();
        Assert.Equal((ends.Length, 500), (file.Count, parts[0].Count));
        Assert.Equal(
            ends.SelectMany(static row => new float[] { (row / 2) - 9, row / 2 }),
            parts.SelectMany(static part => part.Rows(0, part.Count).Numbers)
        );
        Assert.Equal(
            ends.Select(static row => $"{"pq"[row % 2]}"),
            parts.SelectMany(static part => part.Cells()).Select(static cells => cells[2])
        );
        Assert.EndsWith($":{ends[^1] + 2}", parts[^1].Place(parts[^1].Count - 1), StringComparison.Ordinal);
    }

    [Fact]
    public void A_measured_label_is_scored_by_its_mean()
    {
        var source = Source(["0,1", "1,2", "2,4", "3,8"], samples: 2) with { PredictsNumbers = true };

        Assert.Equal([1.5, 6], WindowsOf(source.Paths[0], ModelOf(Dataset(source))).Measured!.Values.ToArray());
    }

    [Fact]
    public void A_model_of_telemetry_cuts_a_file_with_its_bands()
    {
        var settings = new TelemetrySettings
        {
            Fields = ["motor x"],
            Features = ["rms", "envelope"],
            RateHz = 64,
            Bands = [0.5, 8, 32],
        };
        double[] samples = [.. Enumerable.Range(0, 32).Select(static at => (double)(at * at % 11))];
        var model = new DataDescription
        {
            Classes = ["a"],
            Window = new(32, 64),
            Features = [.. WindowFeatures.NamesOf(settings).Select(static name => new DescribedFeature { Column = name })],
        };

        var file = WindowsOf(FileOf(samples.Select(static sample => $"{sample},a"), "motor x,note"), model);

        Assert.Equal(WindowFeatures.Of(settings, [samples]), file.Rows(0, file.Count).Numbers);
    }

    private static IMeasuredRows WindowsOf(string path, DataDescription model) => Assert.Single(MeasuredFile.Read(path, model).Parts(100));
}
