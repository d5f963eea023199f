using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;
using static FlameEdge.Cli.Tests.CExport.MadeModels;

namespace FlameEdge.Cli.Tests.CExport;

/// <summary>Compiled headers, with sanitizers, beside <c>model predict</c>.</summary>
[Trait("group", "all")]
public sealed class HeaderTests : Tool
{
    private static readonly float[] s_odd = [float.NaN, float.PositiveInfinity, float.NegativeInfinity, float.MaxValue, float.Epsilon, 0];

    [Fact]
    public async Task A_header_favors_the_rare_classes_of_its_predictor()
    {
        using var bench = new HeaderBench(Untrained(Folder, Press with { ClassWeights = [1, 1, 4] }, new() { Kind = "softmax" }));
        float[] rows = [3, 101_325, 4, 101_325];
        await bench.ExportAsync();
        await bench.CompileAsync();

        var found = await bench.RunAsync(rows);

        Assert.All(found, static row => Assert.Equal((2, true), (row.Result, row.Scores[2] < 0.5)));
        await bench.CompareAsync(rows, found);
    }

    [Fact]
    public async Task Trees_take_the_branches_of_the_predictor_on_each_limit_and_for_odd_values()
    {
        using var bench = new HeaderBench(await LearnAsync(Folder, Presses, "press-*.csv", "--label state --set model.trees=12"));
        var today = bench.Read(Path.Combine(Presses, "today.csv"));
        await bench.ExportAsync();
        var header = await File.ReadAllTextAsync(bench.Folder["model.h"], TestContext.Current.CancellationToken);
        var limits = header.Split("model_limits[] = {")[1].Split("f,\n}")[0].Split("f,");
        var edges = limits.Select(static text => float.Parse(text, CultureInfo.InvariantCulture)).ToList();
        float[] rows =
        [
            .. from edge in edges.Concat(edges.Select(MathF.BitIncrement)).Concat(s_odd)
            from column in Enumerable.Range(0, 4)
            from cell in today.Index()
            select cell.Index % 4 == column ? edge : cell.Item,
        ];

        // A header, like the graph, does not look for failed reads, and does not test whether a class depends on a missing value.
        bench.Model.TakesAllValues = true;
        var found = bench.Model.Predict(new(rows.Length / 4, rows, []), out var expected);
        Assert.All(found.Zip(rows.Chunk(4)), static row => Assert.True(row.First.Index >= 0 || row.Second.Any(float.IsNaN)));

        await bench.CompileAsync();
        var scores = (await bench.RunAsync(rows)).SelectMany(static row => row.Scores);
        Assert.Equal(expected, scores, static (one, other) => float.IsNaN(one) || Math.Abs(one - other) < 2e-6);
        await bench.CompareAsync(today, await bench.RunAsync(today));

        await CheckAsync(bench, today, "clang", "--leaves", "int16");
        Assert.True(new FileInfo(bench.Folder["model.h"]).Length < header.Length);
    }

    [Fact]
    public async Task Trees_for_a_number_give_its_value()
    {
        var learned = await LearnAsync(Folder, Presses, "press-*.csv", "--label current --ignore state --set model.trees=5");
        using var bench = new HeaderBench(learned);

        await CheckAsync(bench, bench.Read(Path.Combine(Presses, "today.csv")), "gcc", "--leaves", "int16");
    }

    [Fact]
    public async Task A_canoe_site_without_borrowed_help_agrees_with_the_tool()
    {
        var job = Write(
            "canoe.yaml",
            $$"""
            job: presses
            topology:
              roles: [{ name: site, isDataConsumer: true }]
              channels:
                - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            datasets: [{ name: presses, devices: [press-1, press-3], path: '{{Presses}}/{device}.csv', label: state, standardize: pooled }]
            model: { kind: mlp, hidden: [16, 8] }
            canoe: { classes: [normal, oil leak, overheating, worn bearing], collaborates: false }
            """
        );
        var (exit, _, error) = await RunAsync("run", job, "--simulate", "--out", Path.Combine(Folder, "out"));
        Assert.True(exit == Agent.ExitCode.Ok, error);
        using var bench = new HeaderBench(Path.Combine(Folder, "out", "site_0", "predictor.onnx"));

        await CheckAsync(bench, bench.Read(Path.Combine(Presses, "today.csv")), "gcc");
    }

    [Theory]
    [InlineData("mlp", "relu", LossKind.CrossEntropy, "clang")]
    [InlineData("mlp", "tanh", LossKind.BinaryCrossEntropy, "gcc")]
    [InlineData("mlp", "sigmoid", LossKind.MeanSquared, "gcc")]
    [InlineData("trees", "relu", LossKind.CrossEntropy, "gcc")]
    public async Task Networks_and_empty_trees_agree_with_the_tool(string kind, string activation, LossKind loss, string compiler)
    {
        var model = Network with { Kind = kind, Activation = activation };
        using var bench = new HeaderBench(Untrained(Folder, Press with { Scale = 0.5 }, model, loss));

        await CheckAsync(bench, Rows(200, 202_650), compiler);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)] // A predictor of release 0.5.0.
    public async Task A_predictor_and_its_header_have_the_limit_of_training(bool isLimited)
    {
        DescribedFeature[] features =
        [
            new()
            {
                Column = "a",
                Mean = [10],
                Deviation = [2],
            },
            new()
            {
                Column = "b",
                Mean = [0],
                Deviation = [1],
            },
        ];
        var description = Press with { Standardize = "pooled", Features = features, SkipsFailedReads = isLimited, HasFailedReads = true };
        using var bench = new HeaderBench(Untrained(Folder, description));
        float[] rows = [26, -8, 60, -30, 25, -7];
        await bench.ExportAsync();
        await bench.CompileAsync();

        var found = await bench.RunAsync(rows);

        Assert.Equal(isLimited, found[0].Scores.SequenceEqual(found[1].Scores));
        Assert.NotEqual(found[0].Scores, found[2].Scores);
        await bench.CompareAsync(rows, found);
    }

    [Fact]
    public async Task Without_standardization_a_missing_value_gives_no_class()
    {
        var plain = Press with { Standardize = "none", Features = [new() { Column = "a" }, new() { Column = "b" }] };
        using var bench = new HeaderBench(Untrained(Folder, plain));

        Assert.Equal(-1, (await CheckAsync(bench, Rows(50, 0), "gcc"))[0].Result);
    }

    [Fact]
    public async Task Two_numbers_come_from_a_cycle_and_an_older_value()
    {
        var cycle = Column("hour") with { Kind = "cycle", Period = 24, Offset = -1, Mean = [0.1, -0.2], Deviation = [0.7, 0.6] };
        var power = new DescribedLabel
        {
            Column = "power",
            Mean = 50,
            Deviation = 20,
        };
        var data = Press with
        {
            Label = "power",
            Classes = [],
            Labels = LabelKind.Measured,
            Measured = [power, power with { Column = "heat", Mean = -4 }],
            Features = [cycle, Column("hour"), Column("power") with { Kind = "lag", Offset = 3600 }],
        };
        using var bench = new HeaderBench(Untrained(Folder, data));
        float[] rows = [7, 0.5f, float.NaN, 1, 23.5f, -2];
        await bench.ExportAsync();
        await bench.CompileAsync("clang");

        var found = await bench.RunAsync([.. rows, 7, float.NaN, float.PositiveInfinity, float.NegativeInfinity]);

        Assert.Equal([0, 0, 0, -1, -1], found.Select(static row => row.Result));
        var values = found[..3].SelectMany(static row => row.Scores);
        Assert.Equal(bench.Model.PredictNumbers(new(3, rows, [])), values, static (one, other) => Math.Abs(one - other) < 0.001);
    }

    [Theory]
    [InlineData(256, false, "gcc")]
    [InlineData(60, true, "clang")]
    [InlineData(5, false, "gcc")]
    public async Task A_window_has_the_features_of_training(int samples, bool hasBands, string compiler)
    {
        var kinds = new WindowSpec { Samples = samples }.UsedFeatures;
        double[] bands = hasBands ? [0, 7, 25, 50] : [];
        var names = WindowNames.Of("a", kinds, bands).Concat(WindowNames.Of("b", kinds.Reverse(), bands));
        var data = Press with { Window = new(samples, 100), Features = [.. names.Select(static name => Column(name, 0, 300))] };
        using var bench = new HeaderBench(Untrained(Folder, data));
        var values = Rows(8 * samples, 1000);
        for (var at = 0; at < 2 * samples; at += 2)
        {
            (values[at], values[at + 1]) = (float.NaN, 230.1f);
        }

        var found = await CheckAsync(bench, values, compiler);

        Assert.Equal(
            MeasuredFile.Read(bench.WriteCsv(values), data).Parts(found.Length).First().Rows(0, found.Length).Numbers,
            found.SelectMany(static row => row.Features),
            static (one, other) => one.Equals(other) || Math.Abs(one - other) < 1e-5 * Math.Max(1, Math.Abs(one))
        );
    }

    [Fact]
    public async Task Odd_names_stay_text_and_two_models_link_into_one_program()
    {
        string[] names = ["a \"b\" */ /* c", "ends\\", "Öl 温度 é1", "??/ $_x @_Y %s", "two\nlines"];
        var odd = Untrained(Folder, Press with { Classes = names, Features = [.. names.Select(static name => Column(name))] });
        await CTools.ToolAsync("model", "export", odd, "--name", "odd", "--output", Path.Combine(Folder, "odd.h"));
        await CTools.ToolAsync("model", "export", Untrained(Folder, Press), "--output", Path.Combine(Folder, "model.h"));
        var main = Write(
            "main.c",
            """
            #include <stdio.h>
            #include "odd.h"
            #include "model.h"
            #include "odd.h"
            int main(void)
            {
                float row[ODD_FEATURES] = {0}, scores[ODD_CLASSES];
                for (int i = 0; i < ODD_CLASSES; i++) printf("%s|%s|", odd_class_names[i], odd_feature_names[i]);
                return odd_predict(row, scores) < 0 || model_predict(row, scores) < 0;
            }

            """
        );

        await CTools.RunAsync(
            "gcc",
            ["-std=c99", .. CTools.Warnings, $"-I{Folder}", main, CTools.Source("call.c"), "-lm", $"-o{main}.out"]
        );

        Assert.Equal(string.Concat(names.Select(static name => $"{name}|{name}|")), (await CTools.RunAsync($"{main}.out")).TrimEnd());
    }

    // Two columns with gaps. Sixteenths are the same numbers as float and as text.
    private static float[] Rows(int count, float secondMean)
    {
        var random = new Random(1);
        return
        [
            .. Enumerable
                .Range(0, 2 * count)
                .Select(at => at % 23 == 0 ? float.NaN : (random.Next(-12, 13) / 16f) + (at % 2 == 0 ? at % 14 : secondMean)),
        ];
    }

    private static async Task<CRow[]> CheckAsync(HeaderBench bench, float[] values, string compiler, params string[] options)
    {
        await bench.ExportAsync(options);
        await bench.CompileAsync(compiler);
        var found = await bench.RunAsync(values);
        await bench.CompareAsync(values, found);

        var odd = await bench.RunAsync([.. s_odd.SelectMany(one => values.Select((value, at) => at % 5 < 2 ? one : value))]);
        Assert.All(odd, static row => Assert.True(row.Result < 0 ? row.Scores.All(float.IsNaN) : row.Scores.All(float.IsFinite)));
        return found;
    }
}
