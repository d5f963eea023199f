using System.Text.Json;
using FlameEdge.Cli.Tests.BadInput;

namespace FlameEdge.Cli.Tests;

/// <summary>Models of a long file with <c>rows.where</c>. Series a, b and c have values from 0, 1000 and 2000.</summary>
public class PredictedSeriesTests
{
    private const int Steps = 40;

    private static readonly string[] s_series = ["a", "b", "c"];

    [Theory]
    [InlineData("pooled", "b")]
    [InlineData("local", "b", "b")]
    public async Task Rows_of_other_series_change_nothing_and_get_no_prediction(string standardize, params string[] chosen)
    {
        using var bench = new Bench();
        await LearnAsync(bench, "tag", standardize, chosen);
        bench.Write("one.csv", "time,value\n" + string.Concat(Enumerable.Range(0, Steps).Select(step => $"{Cells(step, 1)}\n")));

        var (all, score, error) = await PredictAsync(bench, "long.csv");
        var (own, ownScore, ownError) = await PredictAsync(bench, "one.csv");

        Assert.DoesNotContain("null", own);
        Assert.Equal(own.SelectMany(value => new[] { "null", value, "null" }), all);
        Assert.Equal(ownScore, score);
        Assert.Equal(
            "long.csv: 80 of 120 rows belong to other series and get no prediction. "
                + $"The model has learned only from rows whose 'tag' is \"b\".{Environment.NewLine}{ownError}",
            error
        );
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData("press", "a", "b")]
    [InlineData("machine", "a")]
    [InlineData("Device_ID", "c", "c")]
    public async Task A_model_of_machines_predicts_all_rows(string column, params string[] chosen)
    {
        using var bench = new Bench();
        await LearnAsync(bench, column, "pooled", chosen);

        var (all, _, error) = await PredictAsync(bench, "long.csv");

        Assert.Equal(3 * Steps, all.Count(value => value != "null"));
        Assert.DoesNotContain("other series", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_of_another_series_alone_is_predicted_with_a_warning()
    {
        using var bench = new Bench();
        await LearnAsync(bench, "press", "pooled", ["a"]);
        bench.Write("b.csv", "press,time,value\n" + string.Concat(Enumerable.Range(0, Steps).Select(step => $"b,{Cells(step, 1)}\n")));

        var (all, _, error) = await PredictAsync(bench, "b.csv");

        Assert.Equal(Steps, all.Count(value => value != "null"));
        Assert.Contains("b.csv: all rows belong to other series, but they get predictions anyway.", error, StringComparison.Ordinal);
    }

    private static string Cells(int step, int series) => $"2026-03-02 08:{step:00},{(1000 * series) + (step * 7 % 11)}";

    private static async Task LearnAsync(Bench bench, string column, string standardize, string[] chosen)
    {
        var rows =
            from step in Enumerable.Range(0, Steps)
            from series in s_series.Index()
            select $"{series.Item},{Cells(step, series.Index)}\n";
        var common = $"path: long.csv, label: {{ column: value, unit: kW }}, ahead: 1m, standardize: {standardize}";
        var datasets = chosen.Select((value, at) => $"{{ name: d{at}, {common}, rows: {{ where: {{ {column}: {value} }} }} }}");
        bench.Write("long.csv", $"{column},time,value\n{string.Concat(rows)}");
        bench.Write(
            "job.yaml",
            $$"""
            job: series
            predict: number
            backend: memory
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            model: { kind: mlp, hidden: [4] }
            rounds: { count: 1 }
            datasets: [{{string.Join(", ", datasets)}}]
            """
        );

        var run = await Outcome.OfAsync("run", bench["job.yaml"], "--out", bench.Out);

        Assert.True(run.Code == ExitCode.Ok, run.Error);
    }

    private static async Task<(string[] Values, string Score, string Error)> PredictAsync(Bench bench, string file)
    {
        var model = Path.Combine(bench.Out, "predictor.onnx");
        var predicted = await Outcome.OfAsync("model", "predict", model, bench[file], "--format", "json");
        Assert.True(predicted.Code == ExitCode.Ok, predicted.Error);
        using var json = JsonDocument.Parse(predicted.Output);
        var values = json.RootElement.GetProperty("rows").EnumerateArray().Select(row => row.EnumerateObject().Last().Value.GetRawText());
        return ([.. values], json.RootElement.GetProperty("numbers")[0].GetRawText(), predicted.Error);
    }
}
