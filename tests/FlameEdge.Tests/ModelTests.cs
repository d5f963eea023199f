using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests;

/// <summary>Predicting with a learned model.</summary>
public sealed class ModelTests(LearnedPresses learned) : IClassFixture<LearnedPresses>
{
    private static readonly Dictionary<string, object?> s_row = new(StringComparer.Ordinal)
    {
        ["temperature"] = 78.2,
        ["vibration"] = 2.3f,
        ["pressure"] = 146,
        ["current"] = "36",
    };

    private FlameEdgeModel Model => learned.Result.Model;

    [Fact]
    public void A_prediction_has_the_probability_of_each_class()
    {
        var found = Model.Predict(s_row);

        Assert.Equal("overheating", found.Class);
        Assert.Equal(Model.Classes.Count, found.Probabilities.Count);
        Assert.Equal(1, found.Probabilities.Sum(), 1e-5);
        Assert.Equal(found.Probabilities.Max(), found.Confidence);
        Assert.Equal(found.Class, Model.Classes[found.Probabilities.Index().MaxBy(static value => value.Item).Index]);
        Assert.Empty(found.Values);
    }

    [Fact]
    public async Task Rows_of_a_file_get_what_single_rows_get()
    {
        var file = Presses.Files[0];
        var each = Presses.Rows(file).Select(Model.Predict).ToList();

        var at = 0;
        await foreach (var row in Model.PredictAsync(file))
        {
            Assert.Equal((each[at].Class, each[at].Confidence), (row.Class, row.Confidence));
            at++;
        }

        Assert.Equal(each.Count, at);
    }

    [Fact]
    public async Task Trees_give_each_single_row_the_probabilities_of_its_line()
    {
        using var result = await FlameEdgeJob.RunAsync(FlameEdgeJob.FromCsv(Presses.Files, "state", new ModelSpec { Kind = "trees" }));

        var lines = await result.Model.PredictAsync(Presses.Files[0]).ToListAsync();
        var rows = Presses.Rows(Presses.Files[0]).Select(row => result.Model.Predict(row));

        Assert.Equal(lines.SelectMany(static line => line.Probabilities), rows.SelectMany(static row => row.Probabilities));
    }

    [Fact]
    public void Many_threads_can_use_a_model()
    {
        var rows = Presses.Rows(Presses.Files[0]).ToArray();
        var expected = Array.ConvertAll(rows, row => Model.Predict(row).Confidence);

        var found = new double[8][];
        Parallel.For(0, found.Length, thread => found[thread] = Array.ConvertAll(rows, row => Model.Predict(row).Confidence));

        Assert.All(found, values => Assert.Equal(expected, values));
    }

    [Fact]
    public void A_row_is_refused_by_the_name_of_its_column()
    {
        Assert.Contains(
            "'current'",
            Assert.Throws<ArgumentException>("row", () => Model.Predict(Without("current"))).Message,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "'pressure'",
            Assert.Throws<ArgumentException>(() => Model.Predict(With("pressure", "high"))).Message,
            StringComparison.Ordinal
        );
        Assert.NotNull(Model.Predict(With("pressure", null)).Class); // The mean stands in for it.
        Assert.Equal(
            Model.Predict(s_row).Class,
            Model.Predict(s_row.ToDictionary(static value => value.Key.ToUpperInvariant(), static value => value.Value)).Class
        );
    }

    [Fact]
    public void Other_files_are_no_models()
    {
        Assert.Contains(
            "does not exist",
            Assert.Throws<ModelMismatchException>(() => FlameEdgeModel.Open("none.onnx")).Message,
            StringComparison.Ordinal
        );
        Assert.Throws<ModelMismatchException>(() => FlameEdgeModel.Open(Presses.Files[0]));
    }

    [Fact]
    public async Task A_model_of_measured_values_gives_them_by_name()
    {
        var samples = Path.Combine(SharedData.RepositoryRoot, "samples", "power-forecast");
        using var result = await FlameEdgeJob.RunAsync(samples, new FlameEdgeJobOptions { Overrides = { ["rounds.count"] = "3" } });

        var values = new List<double>();
        await foreach (var row in result.Model.PredictAsync(Path.Combine(samples, "latest.csv")))
        {
            Assert.Null(row.Class);
            values.Add(row.Values["power"]);
        }

        // An hour later stands two lines further down.
        var measured = Presses
            .Rows(Path.Combine(samples, "latest.csv"), firstRow: 1)
            .Select(static row => Convert.ToDouble(row["power"], null))
            .ToList();
        var errors = measured
            .Skip(2)
            .Zip(values)
            .Where(static pair => double.IsFinite(pair.Second))
            .Select(static pair => Math.Abs(pair.First - pair.Second))
            .ToList();
        Assert.True(double.IsNaN(values[0])); // Its older values are not in the file.
        Assert.True(errors.Count > 50, $"{errors.Count}");
        Assert.InRange(errors.Average(), 0, measured.Average() / 5);
    }

    private static Dictionary<string, object?> With(string column, object? value) =>
        new(s_row, StringComparer.Ordinal) { [column] = value };

    private static Dictionary<string, object?> Without(string column)
    {
        var row = With(column, null);
        row.Remove(column);
        return row;
    }
}
