using System.Text.Json;
using CsCheck;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Rounds;

public sealed class ConfusionMatrixTests
{
    [Fact]
    public void Precision_and_recall_are_those_worked_out_by_hand()
    {
        // 10 healthy rows, 8 of them found; 5 worn ones, 4 found; no row of the third class, but one row is taken for it.
        var matrix = ConfusionMatrix.Of([8, 1, 1, 1, 4, 0, 0, 0, 0], ["healthy", "worn", "cracked"]);

        Assert.Equal((15, 12), (matrix.Rows, matrix.Right));
        Assert.Equal([new("healthy", 10, 9, 8), new("worn", 5, 5, 4), new("cracked", 0, 1, 0)], matrix.Classes);
        Assert.Equal([8 / 9.0, 0.8, 0], matrix.Classes.Select(one => one.Precision));
        Assert.Equal([0.8, 0.8, null], matrix.Classes.Select(one => one.Recall));
        Assert.Equal((1, 1, 0), (matrix[0, 1], matrix[1, 0], matrix[1, 2]));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(ConfusionMatrix.LargestTable + 1)]
    public void A_counter_counts_what_the_largest_output_says(int classes)
    {
        var counter = new ScoreCounter(new TrainingSpec(), classes);
        (int Label, int Predicted)[] rows = [(0, 0), (0, 2), (1, 1), (2, 2), (2, 0), (2, 2)];
        foreach (var (label, predicted) in rows)
        {
            var outputs = new float[classes];
            outputs[predicted] = 1;
            counter.Add(outputs, label);
        }

        var result = counter.ToResult();

        Assert.Equal((6, 4 / 6.0), (result.Samples, result.Accuracy));
        Assert.Equal(classes <= ConfusionMatrix.LargestTable, result.Matrix!.HasCounts);
        Assert.Equal([new("0", 2, 2, 1), new("1", 1, 1, 1), new("2", 3, 3, 2)], result.Matrix.Classes.Take(3));
    }

    [Fact]
    public void Json_reads_back_to_the_same_matrix_and_sums_do_not_depend_on_the_order() =>
        Gen.Int[1, 6]
            .SelectMany(size => Gen.Select(Counts(size), Counts(size), Gen.Bool))
            .Seeded()
            .Sample(
                (a, b, isTable) =>
                {
                    var one = Form(a);
                    var other = Form(b);
                    Assert.Equal(one.Plus(other), other.Plus(one));
                    Assert.Equal(a.Sum() + b.Sum(), one.Plus(other).Rows);
                    Assert.Equal(one, JsonSerializer.Deserialize<ConfusionMatrix>(JsonSerializer.Serialize(one)));
                    Assert.Equal(one, Round(one).Matrix);

                    ConfusionMatrix Form(long[] counts) =>
                        isTable ? ConfusionMatrix.Of(counts) : ConfusionMatrix.Of(counts).WithoutCounts();
                }
            );

    [Theory]
    [InlineData("""{"counts":[[1]]}""")]
    [InlineData("""{"classes":[]}""")]
    [InlineData("""{"classes":3}""")]
    [InlineData("""{"classes":[{"name":"a","rows":1,"predicted":1,"right":2}]}""")]
    [InlineData("""{"classes":[{"name":"a","rows":-1,"predicted":1,"right":-2}]}""")]
    [InlineData("""{"classes":[{"name":"a","rows":9223372036854775807,"predicted":1,"right":0}]}""")]
    [InlineData("""{"classes":[{"name":"a"},{"name":"b"}],"counts":[[1,2]]}""")]
    [InlineData("""{"classes":[{"name":"a"},{"name":"b"}],"counts":[[1,2],[3]]}""")]
    [InlineData("""{"classes":[{"name":"a"}],"counts":[[-1]]}""")]
    [InlineData("""{"classes":[{"name":"a"}],"counts":[["1"]]}""")]
    [InlineData("""{"classes":[{"name":null}],"counts":[[1]]}""")]
    [InlineData("""{"classes":[{"name":"a"}],"counts":[[1.5]]}""")]
    public void What_no_evaluation_counted_is_refused(string json) =>
        Assert.Throws<JsonException>(() => JsonSerializer.Deserialize<ConfusionMatrix>(json));

    private static Gen<long[]> Counts(int size) => Gen.Long[0, 1000].Array[size * size];

    private static RoundResult Round(ConfusionMatrix matrix)
    {
        var json = JsonSerializer.Serialize(
            new RoundResult
            {
                Round = 1,
                Outcome = RoundOutcome.Completed,
                Base = "",
                Model = "",
                Verdicts = [],
                Matrix = matrix,
            },
            RoundsJson.Default.RoundResult
        );

        // People read this file: a class and a row of counts have a line each.
        Assert.True(json.Split('\n').Length >= matrix.Classes.Count * (matrix.HasCounts ? 2 : 1), json);
        return JsonSerializer.Deserialize(json, RoundsJson.Default.RoundResult)!;
    }
}
