using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Models;

public sealed class ClassWeightsTests
{
    private static readonly DataDescription s_named = new() { Labels = LabelKind.Names, Classes = ["ok", "scrap"] };

    [Theory]
    [InlineData(1000, 500, 1)]
    [InlineData(1000, 125, 2)]
    [InlineData(1000, 5, 4)]
    [InlineData(1000, 4, 1)]
    public void A_class_weighs_the_root_of_its_rarity(int good, int bad, float weight)
    {
        DataReport[] reports =
        [
            Report("ok", good),
            Report("scrap", bad - 1),
            Report("SCRAP", 1),
            Report("scrap", 900) with
            {
                IsScored = true,
            },
        ];

        Assert.Equal(weight == 1 ? null : [1, weight], ClassWeights.Of(s_named, reports));
    }

    [Fact]
    public void Numbered_labels_are_matched_by_their_number() =>
        Assert.Equal([2, 1], ClassWeights.Of(s_named with { Labels = LabelKind.Numbers }, [Report("1", 800), Report("0", 100)]));

    [Theory]
    [InlineData(LossKind.CrossEntropy)]
    [InlineData(LossKind.BinaryCrossEntropy)]
    [InlineData(LossKind.MeanSquared)]
    public void A_score_names_the_class_that_a_predictor_names(LossKind loss)
    {
        foreach (var (risk, named) in new[] { (0.19f, 0), (0.21f, 1), (0.9f, 1) })
        {
            var odds = MathF.Log(risk / (1 - risk));
            float[] outputs = loss switch
            {
                LossKind.CrossEntropy => [3, 3 + odds],
                LossKind.BinaryCrossEntropy => [-odds, odds],
                _ => [1 - risk, risk],
            };

            Assert.Equal((named, named), (ClassWeights.Choose([1, 4], loss, outputs), ClassWeights.Choose([1, 4], [1 - risk, risk])));
        }
    }

    private static DataReport Report(string name, int rows) => new() { Source = "parts.csv", Classes = [new(name, rows)] };
}
