using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Tests.Collaborative.Boosting;

/// <summary>The score of these specialists is their only input, times a weight.</summary>
public class AheadSpecialistTests
{
    [Theory]
    [InlineData(1f, 49.5f)]
    [InlineData(-1f, 0f)]
    [InlineData(float.MaxValue, null)]
    public void The_limit_is_the_highest_99th_percentile_of_another_class_and_at_least_0(float weight, float? limit)
    {
        var stored = new ExampleStore(3, 100, new(1));
        for (var value = 0; value <= 50; value++)
        {
            stored.Add([value], 0);
            stored.Add([value / 2f], 1);
            stored.Add([1000], 2);
        }

        Assert.Equal(limit, AheadSpecialist.Of(StageOf(2, weight), stored)?.First.Limit);
    }

    [Fact]
    public void Below_its_limit_a_specialist_changes_nothing_and_the_one_furthest_above_wins()
    {
        float[] samples = [1, 3, 20];
        float[] logits = [5, 1, 2, 5, 1, 2, 5, 1, 2];

        AheadSpecialist.Apply([Limited(1, 1, limit: 2), Limited(2, 2, limit: 10)], samples, logits, classes: 3);

        Assert.Equal([5f, 1, 2, 5, 6, 2, 5, 23, 35], logits);
    }

    [Fact]
    public void A_second_score_names_its_class_unless_a_first_score_names_another()
    {
        float[] logits = [5, 1, 2, 5, 1, 2];
        var withSecond = Limited(2, -1, limit: 0) with { Seconds = [new(StageOf(2, 100).Network, 0)] };

        AheadSpecialist.Apply([Limited(1, 1, limit: 2), withSecond], new float[] { 1, 3 }, logits, classes: 3);

        Assert.Equal([5f, 1, 105, 5, 306, 305], logits);
    }

    private static AheadSpecialist Limited(int label, float weight, float limit)
    {
        var stage = StageOf(label, weight);
        return new(stage, new(stage.Network, limit), []);
    }

    private static Stage StageOf(int label, float weight)
    {
        var network = new DenseNetwork([1, 1]);
        network.Load([weight, 0]);
        return new(label, network, InputAveraging.None(1), new("helper", 1, 1, DateTimeOffset.MaxValue));
    }
}
