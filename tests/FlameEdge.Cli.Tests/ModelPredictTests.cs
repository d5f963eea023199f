using System.Text.Json;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests;

/// <summary>New rows of a file through a learned model whose answers are known: what is more than 60 °C warm is worn.</summary>
public class ModelPredictTests : Tool
{
    private static readonly DataDescription s_press = new()
    {
        Label = "state",
        Classes = ["healthy", "worn"],
        Standardize = "pooled",
        Features =
        [
            new()
            {
                Column = "temperature",
                Mean = [60],
                Deviation = [5],
            },
            new()
            {
                Column = "pressure",
                Mean = [1000],
                Deviation = [40],
            },
        ],
    };

    [Fact]
    public async Task Rows_are_written_with_class_and_confidence()
    {
        // A spreadsheet's file: other order and capitals, semicolons, decimal commas, a column that nobody learned from.
        var rows = Write(
            "new.csv",
            """
            note;Pressure;Temperature
            "a;b";1000,5;62,5
            =1+1;990,5;50,5

            -5;;61,5
            """
        );

        var (exit, output, error) = await RunAsync("model", "predict", PredictorOf(s_press), rows);

        Assert.True(exit == ExitCode.Ok, error);
        Assert.Equal(
            """
            note;Pressure;Temperature;class;confidence
            "a;b";1000,5;62,5;worn;0,7311
            '=1+1;990,5;50,5;healthy;0,9781
            -5;;61,5;worn;0,6457

            """.ReplaceLineEndings("\n"),
            output
        );
        Assert.Empty(error);
    }

    [Theory]
    [InlineData("65535")]
    [InlineData("-9999")]
    [InlineData("999.9")]
    [InlineData("3276.7")]
    [InlineData("3E+20")]
    public async Task A_row_with_a_failed_read_gets_no_class_and_is_named(string code)
    {
        var rows = Write("new.csv", $"temperature,pressure\n62.5,999\n{code},1000\n{code},1000\n");

        var (_, output, error) = await RunAsync("model", "predict", PredictorOf(s_press), rows);

        Assert.Equal(["62.5,999,worn,0.7311", $"{code},1000,,", $"{code},1000,,"], output.TrimEnd().Split('\n')[1..]);
        Assert.Equal(
            $"warning: rows get no class if it depends on an unknown cell: 'temperature' in 2 rows, first at {rows}:3 with {code}. "
                + "Fill in these values.",
            error.TrimEnd()
        );
    }

    [Theory]
    [InlineData("412", false, 0)] // No logger's code.
    [InlineData("65535", true, 0)] // A stored model that lists no failed reads may know it as a class.
    [InlineData("999", false, 1_000_000)] // Five of the learned rows may have had it.
    public async Task A_far_value_that_may_be_real_gets_a_class_and_is_named(string value, bool hasFailedReads, long learned)
    {
        var rows = Write("new.csv", $"temperature,pressure\n62.5,999\n{value},1000\n");
        var model = PredictorOf(s_press with { HasFailedReads = hasFailedReads, Rows = learned });

        var (_, output, error) = await RunAsync("model", "predict", model, rows);

        Assert.Contains($"{value},1000,worn,", output, StringComparison.Ordinal);
        Assert.Contains($"usual for the model: 'temperature' at {rows}:3 with {value}.", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_library_names_no_class_for_a_failed_read_and_a_monitor_keeps_a_saturated_value()
    {
        var token = TestContext.Current.CancellationToken;
        var path = PredictorOf(s_press);
        using var model = FlameEdgeModel.Open(path);
        using var predictor = Predictor.Open(path);
        using var live = LiveClassifier.OpenerWith([])(await File.ReadAllBytesAsync(path, token), "m", ["temperature", "pressure"], []);

        var ofFile = await model.PredictAsync(Write("new.csv", "temperature,pressure\n65535,1000\n"), token).SingleAsync(token);

        Assert.Null(ofFile.Class);
        Assert.Null(
            model.Predict(new Dictionary<string, object?>(StringComparer.Ordinal) { ["temperature"] = 65535, ["pressure"] = 1000 }).Class
        );
        Assert.Equal([1, -1, 0], predictor.Predict(new(3, [70, 1000, 65535, 1000, 50, 1000], [])).Select(static one => one.Index));
        Assert.Equal("worn", live.Classify([32767, 1000])?.Class);
    }

    [Fact]
    public async Task A_file_with_labels_is_scored_class_by_class()
    {
        var rows = Write(
            "new.csv",
            """
            temperature,pressure,state,class
            70,1000,worn,A
            50,1000,healthy,B
            55,1000,Worn,A
            65,1000,cracked,A
            51,1000,,B
            """
        );

        var (exit, output, error) = await RunAsync("model", "predict", PredictorOf(s_press), rows, "--format", "json");

        Assert.True(exit == ExitCode.Ok, error);
        var result = JsonElement.Parse(output);
        var first = result.GetProperty("rows")[0];
        Assert.Equal(
            (70, "A", "worn"),
            (
                first.GetProperty("temperature").GetDouble(),
                first.GetProperty("class").GetString(),
                first.GetProperty("predicted class").GetString()
            )
        );
        Assert.Equal(0.982, first.GetProperty("confidence").GetDouble(), 1e-3);
        Assert.Equal(
            ["[1,0]", "[1,1]"],
            result.GetProperty("matrix").GetProperty("counts").EnumerateArray().Select(row => row.GetRawText())
        );
        Assert.Contains("accuracy 0.6667 on 3 rows", error, StringComparison.Ordinal);
        Assert.Contains("1 rows of 'cracked' are not scored", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "new.json",
        """[{"pressure": 1000, "Temperature": 70, "state": "worn"}, {"Temperature": 50, "note": "a,\"b\""}, {"Temperature": "?", "state": "Healthy"}]"""
    )]
    [InlineData(
        "new.jsonl",
        """
            {"pressure": 1000.0, "Temperature": 7e1, "state": "worn"}
            {"Temperature": "50", "pressure": null, "note": "a,\"b\""}

            {"state": "Healthy"}
            """
    )]
    public async Task Rows_of_json_are_read_like_those_of_csv(string name, string text)
    {
        var (exit, output, error) = await RunAsync("model", "predict", PredictorOf(s_press), Write(name, text));

        Assert.True(exit == ExitCode.Ok, error);
        var rows = output.Trim().Split('\n');
        Assert.Equal("pressure,Temperature,state,note,class,confidence", rows[0]);
        Assert.Equal(["worn,0.9820", "healthy,0.9820", ","], rows.Skip(1).Select(row => string.Join(',', row.Split(',')[^2..])));
        Assert.Contains(",\"a,\"\"b\"\"\",", rows[2], StringComparison.Ordinal);
        Assert.Contains("accuracy 1.0000 on 1 rows", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("new.csv", "temperature,pressure\n70,1000\n65\n", "new.csv:3", "1 fields", "2")]
    [InlineData("new.csv", "temperature,pressure\n70,\"1000\n65,1\n", "new.csv:2", "quote")]
    [InlineData("new.json", "[{\"temperature\": 70},\n {\"temperature\": 7O}]", "new.json:2:19", "malformed JSON")]
    [InlineData("new.json", "[{\"temperature\": 70},\n 65]", "new.json:2:2", "a row is expected")]
    [InlineData("new.json", "[{\"temperature\": 70,\n \"pressure\": [1, 2]}]", "new.json:2:14", "'pressure'")]
    [InlineData("new.json", "[]", "new.json", "no rows")]
    [InlineData("none.csv", null, "none.csv", "no such file")]
    public async Task A_wrong_file_is_refused_with_the_place(string name, string? text, params string[] named)
    {
        var path = text is null ? Path.Combine(Folder, name) : Write(name, text);

        (await Outcome.OfAsync("model", "predict", PredictorOf(s_press), path)).IsRefusal(ExitCode.BadData, named);
    }

    [Fact]
    public async Task A_missing_column_is_refused_and_an_empty_one_is_named()
    {
        var half = Write("half.csv", "temperature,pressure\n70,\n");
        var none = Write("none.csv", "temperature,presure\n70,1000\n");
        var empty = Write("empty.csv", "temperature,pressure\n");

        var (exit, output, error) = await RunAsync("model", "predict", PredictorOf(s_press), half);

        Assert.True(exit == ExitCode.Ok, error);
        Assert.EndsWith("70,,worn,0.9820\n", output, StringComparison.Ordinal);
        Assert.Contains("half.csv: column 'pressure' has no values", error, StringComparison.Ordinal);
        Assert.Contains("no rows", (await RunAsync("model", "predict", PredictorOf(s_press), empty)).Error, StringComparison.Ordinal);
        (await Outcome.OfAsync("model", "predict", PredictorOf(s_press), none)).IsRefusal(
            ExitCode.BadData,
            "none.csv",
            "has no 'pressure'",
            "does not use 'presure'"
        );
    }

    [Fact]
    public async Task A_model_of_images_refuses_a_file_of_columns()
    {
        var images = PredictorOf(new() { Classes = ["0", "1"], Shape = [1, 1, 2] });

        (await Outcome.OfAsync("model", "predict", images, Write("new.csv", "a,b\n1,2\n"))).IsRefusal(
            ExitCode.BadData,
            "new.csv",
            "images of 1 x 1 x 2"
        );
    }

    [Fact]
    public async Task Without_standardization_a_gap_is_named_and_the_row_gets_no_class()
    {
        var plain = s_press with { Standardize = "none", Features = [new() { Column = "temperature" }, new() { Column = "pressure" }] };
        var rows = Write("new.csv", "temperature,pressure\n1.5,1\n2.5,\n-1.5,1\n");

        var (exit, output, error) = await RunAsync("model", "predict", PredictorOf(plain), rows);

        Assert.True(exit == ExitCode.Ok, error);
        Assert.Equal(["worn", "", "healthy"], output.Trim().Split('\n').Skip(1).Select(line => line.Split(',')[2]));
        Assert.Contains("new.csv:3: column 'pressure' is empty", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_machine_that_standardizes_for_itself_names_its_own_rows()
    {
        var local = PredictorOf(
            s_press with
            {
                Standardize = "local",
                Features = [new() { Column = "temperature" }, new() { Column = "pressure" }],
            }
        );
        var known = Write("press-1.csv", "temperature,pressure\n30,1\n40,2\n50,3\n");
        var rows = Write("new.csv", "temperature,pressure\n44,2\n");

        // Mean 40, deviation √(200/3): 44 is above. Alone it would be its own mean.
        Assert.EndsWith(
            "44,2,worn,0.7271\n",
            (await RunAsync("model", "predict", local, rows, "--like", known)).Output,
            StringComparison.Ordinal
        );
        (await Outcome.OfAsync("model", "predict", local, rows)).IsRefusal(ExitCode.BadData, "new.csv", "fewer than 5 rows", "--like");
        var five = Write("five.csv", "temperature,pressure\n30,1\n40,2\n50,3\n30,1\n40,2\n");
        Assert.Contains("may be wrong", (await RunAsync("model", "predict", local, five)).Error, StringComparison.Ordinal);
        (await Outcome.OfAsync("model", "predict", PredictorOf(s_press), rows, "--like", known)).IsRefusal(ExitCode.BadData, "--like");
    }

    [Fact]
    public async Task Numbers_with_two_readings_are_refused_until_the_mark_is_named()
    {
        var rows = Write("new.csv", "temperature;pressure\n65;1,015\n62;1,001\n");

        (await Outcome.OfAsync("model", "predict", PredictorOf(s_press), rows)).IsRefusal(
            ExitCode.BadData,
            "new.csv:2",
            "'pressure'",
            "--decimal"
        );
        Assert.Equal(ExitCode.Ok, (await RunAsync("model", "predict", PredictorOf(s_press), rows, "--decimal", ",")).Exit);
    }

    // The logits are minus and plus the standardized temperature.
    private string PredictorOf(DataDescription description)
    {
        using var trainer = new OnnxEngine().Open(new ModelSpec { Kind = "softmax" }, [2], 2, new TrainingSpec());
        trainer.Load([.. trainer.Layout.Entries.SelectMany(entry => entry.Shape.Count == 2 ? new float[] { -1, 0, 1, 0 } : [0, 0])]);
        var path = Path.Combine(Folder, "predictor.onnx");
        ((IModelExporter)trainer).Export(path);
        File.WriteAllBytes(
            path,
            PredictorModel.Of(File.ReadAllBytes(path), description, LossKind.CrossEntropy, new("presses", 20, "0af3"))
        );
        return path;
    }
}
