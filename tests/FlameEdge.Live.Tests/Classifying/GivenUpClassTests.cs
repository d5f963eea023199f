using FlameEdge.Live.Classifying;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Classifying;

/// <summary>A monitor follows the decision to give up a class.</summary>
public sealed class GivenUpClassTests
{
    [Theory]
    [InlineData("bearing", null)]
    [InlineData("belt", "it does not know the class 'bearing'")]
    public void A_new_model_may_lack_only_the_classes_that_people_have_given_up(string givenUp, string? fault)
    {
        using var current = LimitModel.Open(LimitModel.File(5, "healthy", "bearing"), "current", [], []);
        using var tried = LimitModel.Open(LimitModel.File(5, "healthy"), "tried", [], []);
        LabelledRow[] labelled = [new([1], "healthy"), new([9], "bearing")];

        var judge = new TrialJudge(current, tried, ["bearing"]) { GivenUp = [givenUp] };

        Assert.Equal(fault, judge.Fault(labelled, [], []));
    }
}
