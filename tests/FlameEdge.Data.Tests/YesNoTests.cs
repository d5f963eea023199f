using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Columns of yes and no are features of 1 and 0.</summary>
public class YesNoTests : TemporaryFiles
{
    private readonly DatasetLoader _loader = new();

    [Theory]
    [InlineData("Yes", "no", "YES")]
    [InlineData("True", "FALSE", "true")]
    [InlineData("on", " Off ", "\"ON\"")]
    [InlineData("Y", "N", "y")]
    [InlineData("t", "f", "\"T\"")]
    [InlineData("1", "false", "1.0")]
    public void The_words_are_ones_and_zeros(string first, string second, string third) =>
        Assert.Equal([5, 1, 6, 0, 7, 1], _loader.Load(Fan(first, second, third)).Features.ToArray());

    [Fact]
    public void A_named_feature_may_have_one_word_only()
    {
        var dataset = Fan("off", "off");

        var data = _loader.Load(dataset with { Source = dataset.Source! with { Features = [new() { Column = "fan" }] } });

        Assert.Equal([0, 0], data.Features.ToArray());
    }

    [Fact]
    public void Few_other_texts_count_as_missing()
    {
        var dataset = Fan([.. Enumerable.Repeat("on", 9), "unavailable"]) with { Standardize = new() { Kind = "local" } };

        var report = _loader.Survey(dataset);

        Assert.Equal(["heat", "fan"], report.Columns.Select(column => column.Column));
        Assert.StartsWith("fan.csv:11: column 'fan' holds \"unavailable\"; 1 of 10", Assert.Single(report.Warnings));
    }

    [Fact]
    public void A_switch_that_is_often_unavailable_stays_a_feature()
    {
        var dataset = Fan("on", "unavailable", "off", "unavailable") with { Standardize = new() { Kind = "local" } };

        Assert.Equal([1, 0, -1, 0], _loader.Load(dataset).Features.ToArray().Where((_, at) => at % 2 == 1));
        Assert.Contains("holds \"unavailable\"; 2 of 4", Assert.Single(_loader.Survey(dataset).Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void A_column_with_a_third_state_stays_text() => Assert.Equal("text", _loader.Survey(Fan("on", "off", "auto")).LeftOut["fan"]);

    [Theory]
    [InlineData("f", "f", "f")]
    [InlineData("f", "m", "m")]
    [InlineData("N", "N", "S")]
    [InlineData("N", "T", "T")]
    [InlineData("N", "Y", "X")]
    [InlineData("t", "f", "0")]
    public void Letters_that_may_mean_something_else_stay_text(string most, string second, string last)
    {
        var dataset = Fan([.. Enumerable.Repeat(most, 30), second, last]) with { Standardize = new() { Kind = "local" } };

        Assert.Equal(["heat"], _loader.Survey(dataset).Columns.Select(column => column.Column));
    }

    [Fact]
    public void A_model_reads_a_file_with_one_of_the_letters()
    {
        var model = DataDescription.Of([_loader.Survey(Fan("t", "f"))]);

        Assert.Equal([8, 0], MeasuredFile.Read(Write("new.csv", "fan,heat\nf,8\n"), model).Rows(0, 1).Numbers);
    }

    [Fact]
    public void A_run_with_the_former_rules_leaves_letters_out()
    {
        var dataset = Fan("Y", "N");

        Assert.True(_loader.Survey(dataset).DependsOnRules);
        Assert.Equal(
            ["heat"],
            _loader.Survey(dataset with { Rules = ReadingRules.OfSurvey(DataRules.Former) }).Columns.Select(column => column.Column)
        );
    }

    [Fact]
    public void Among_measured_values_off_is_a_missing_value()
    {
        var dataset = Fan([.. Enumerable.Repeat("1400", 9), "off"]) with { Standardize = new() { Kind = "local" } };

        // A missing value becomes the mean. A zero would lie three deviations below it.
        Assert.Equal(0, _loader.Load(dataset).Features.Span[^1]);
    }

    [Fact]
    public void A_label_of_yes_and_no_keeps_its_names()
    {
        var dataset = Fan("yes", "no");

        var report = _loader.Survey(dataset with { Source = dataset.Source! with { Label = "fan" } });

        Assert.Equal(["no", "yes"], report.Classes.Select(found => found.Name));
    }

    [Fact]
    public void A_job_that_could_not_run_with_the_column_runs_without_it()
    {
        var given = Fan("on", "off") with
        {
            Standardize = new()
            {
                Kind = "given",
                Mean = [5],
                Deviation = [1],
            },
        };

        Assert.Equal([0, 1], _loader.Load(given).Features.ToArray());
        Assert.Equal([5, 6], _loader.Load(Fan("on", "off") with { ModelInputs = 1 }).Features.ToArray());
        Assert.Equal([5, 1, 6, 0], _loader.Load(Fan("on", "off") with { ModelInputs = 2 }).Features.ToArray());
        Assert.Equal([5, 6, 7], _loader.Load(Fan("on", "", "off")).Features.ToArray());
        Assert.Contains("add 'standardize' or 'require'", Assert.Single(_loader.Survey(Fan("on", "", "off")).Warnings));
    }

    [Theory]
    [InlineData(""" "kind": "softmax" """, null)]
    [InlineData(""" "kind": "softmax", "input": [3] """, 3)]
    [InlineData(""" "kind": "onnx", "path": "own.onnx" """, 0)]
    public void A_dataset_knows_how_many_features_the_model_takes(string model, int? inputs)
    {
        var job = JobTexts.Sound(
            $$"""
            {
              "job": "fans", "model": { {{model}} },
              "topology": {
                "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" } ],
                "channels": [ { "name": "param", "pair": [ "trainer", "aggregator" ] } ]
              },
              "datasets": [ { "name": "fan", "path": "fan.csv", "label": "state" } ]
            }
            """
        );

        Assert.Equal(inputs, job.Datasets.Values.Single().ModelInputs);
    }

    [Theory]
    [InlineData("new.csv", "fan,heat\nTRUE,8\nno,9\n")]
    [InlineData("new.json", """[{ "fan": true, "heat": 8 }, { "fan": false, "heat": 9 }]""")]
    public void A_model_reads_the_words_too(string name, string text)
    {
        var model = DataDescription.Of([_loader.Survey(Fan("on", "off"))]);

        Assert.Equal([8, 1, 9, 0], MeasuredFile.Read(Write(name, text), model).Rows(0, 2).Numbers);
    }

    private DatasetSpec Fan(params string[] cells)
    {
        var rows = cells.Select((cell, row) => $"{5 + (row % 3)},{cell},{(row % 2 == 0 ? "hot" : "ok")}");
        var path = Write("fan.csv", $"heat,fan,state\n{string.Join('\n', rows)}\n");
        return new()
        {
            Id = new("fan"),
            Source = new()
            {
                Format = "csv",
                Paths = [path],
                Label = "state",
            },
        };
    }
}
