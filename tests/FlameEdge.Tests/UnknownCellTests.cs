using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Onnx;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

/// <summary>
/// A row is worn if its standardized heat less its standardized flow, plus a tenth of its standardized amps, is above 0.
/// Files, single rows, arrays and monitors agree on its class.
/// </summary>
public sealed class UnknownCellTests : IDisposable
{
    private const float Empty = float.NaN;

    private static readonly string[] s_columns = ["heat", "flow", "amps"];

    private static readonly DataDescription s_pump = new()
    {
        Label = "state",
        Classes = ["ok", "worn"],
        Standardize = "pooled",
        Features = [Number("heat", 60, 5), Number("flow", 10, 1), Number("amps", 9, 1)],
    };

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(65, 10, 9, "worn")]
    [InlineData(Empty, 10.5f, 9, null)]
    [InlineData(Empty, 12.5f, 9, "ok")] // A heat of 70 would not be enough.
    [InlineData(65, 10, Empty, "worn")]
    [InlineData(60.5f, 10, Empty, null)]
    [InlineData(Empty, Empty, 12, null)] // Equal guesses in both cells cancel each other.
    [InlineData(Empty, 12.1f, Empty, null)] // Only both cells together change the class.
    public async Task A_row_gets_no_class_if_it_depends_on_an_empty_cell(float heat, float flow, float amps, string? expected)
    {
        var content = PredictorOf(s_pump);
        using var monitor = LiveClassifier.OpenerWith([])(content, "pump", s_columns, []);

        Assert.Equal(expected, await ClassOfAsync(content, heat, flow, amps));
        Assert.Equal(expected, monitor.Classify([heat, flow, amps])?.Class);
    }

    [Fact]
    public async Task An_empty_cell_is_known_in_a_column_that_was_often_empty()
    {
        var content = PredictorOf(s_pump with { Cells = new(["heat"], []) });

        Assert.Equal("ok", await ClassOfAsync(content, Empty, 10.5f, 9));
        Assert.Null(await ClassOfAsync(content, 62, Empty, 9));
        Assert.Null(await ClassOfAsync(content, 65535, 10.5f, 9));
    }

    [Fact]
    public async Task A_failed_read_is_an_unknown_cell_unless_the_model_has_learned_it_in_that_column()
    {
        var stored = s_pump with { HasFailedReads = true };
        var content = PredictorOf(stored with { Cells = new([], [new("heat", 65535)]) });

        Assert.Equal("worn", await ClassOfAsync(content, 65535, 10, 9));
        Assert.Null(await ClassOfAsync(content, -9999, 10, 9));
        Assert.Null(await ClassOfAsync(content, 60, 65535, 9));
        Assert.Equal("ok", await ClassOfAsync(content, 50, 10, 65535));
        Assert.Equal("worn", await ClassOfAsync(PredictorOf(stored), 50, 10, 65535));
    }

    [Theory]
    [InlineData(62, "brass", "worn")]
    [InlineData(62, "STEEL", "ok")]
    [InlineData(62, "", null)]
    [InlineData(62, "wood", null)]
    [InlineData(70, "", "worn")]
    public void A_text_that_is_empty_or_new_is_unknown(float heat, string kind, string? expected)
    {
        var category = new DescribedFeature
        {
            Column = "kind",
            Kind = "category",
            Values = ["steel", "brass"],
            IgnoresCase = true,
        };
        using var model = FlameEdgeModel.Of(PredictorOf(s_pump with { Features = [s_pump.Features[0], category] }), "pump", null, []);

        Assert.Equal(expected, model.Predict(new Dictionary<string, object?> { ["heat"] = heat, ["kind"] = kind }).Class);
    }

    [Fact]
    public void A_local_scale_gives_the_guesses_and_many_rows_keep_their_places()
    {
        var local = s_pump with
        {
            Standardize = "local",
            Features = [.. s_columns.Select(static name => new DescribedFeature { Column = name })],
        };
        using var predictor = Predictor.Open(PredictorOf(local), "pump");
        predictor.StandardizeBy([new(2, [55, 9, 8, 65, 11, 10], [])]);
        float[] three = [65, 10, Empty, Empty, 10.5f, 9, 55, 10, 9];

        var found = predictor.Predict(new(15_000, [.. Enumerable.Repeat(three, 5000).SelectMany(static rows => rows)], []));

        Assert.All(found.Chunk(3), static rows => Assert.Equal([1, -1, 0], rows.Select(static row => row.Index)));
    }

    private static DescribedFeature Number(string column, double mean, double deviation) =>
        new()
        {
            Column = column,
            Mean = [mean],
            Deviation = [deviation],
        };

    private byte[] PredictorOf(DataDescription description)
    {
        using var trainer = new OnnxEngine().Open(new ModelSpec { Kind = "softmax" }, [3], 2, new TrainingSpec());
        trainer.Load([
            .. trainer.Layout.Entries.SelectMany(static entry => entry.Shape.Count == 2 ? new[] { 0, 0, 0, 1, -1, 0.1f } : [0, 0]),
        ]);
        ((IModelExporter)trainer).Export(_folder["model.onnx"]);
        return PredictorModel.Of(File.ReadAllBytes(_folder["model.onnx"]), description, LossKind.CrossEntropy, new("pumps", 1, "0af3"));
    }

    // Checks that a file, a single row and an array get the same class.
    private async Task<string?> ClassOfAsync(byte[] content, params float[] row)
    {
        var token = TestContext.Current.CancellationToken;
        using var model = FlameEdgeModel.Of(content, "pump", version: null, []);
        using var predictor = Predictor.Open(content, "pump");
        var cells = row.Select(static value => float.IsNaN(value) ? string.Empty : value.ToString(CultureInfo.InvariantCulture));
        await File.WriteAllLinesAsync(_folder["new.csv"], [string.Join(',', s_columns), string.Join(',', cells)], token);

        var ofRow = model.Predict(s_columns.Zip(row.Cast<object?>()).ToDictionary(StringComparer.Ordinal)).Class;

        Assert.Equal(ofRow, (await model.PredictAsync(_folder["new.csv"], token).SingleAsync(token)).Class);
        Assert.Equal(ofRow ?? string.Empty, predictor.Predict(new(1, row, []))[0].Class);
        return ofRow;
    }
}
