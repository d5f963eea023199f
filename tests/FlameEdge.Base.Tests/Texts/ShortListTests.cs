using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.Texts;

public sealed class ShortListTests
{
    [Theory]
    [InlineData(0, "")]
    [InlineData(1, "1")]
    [InlineData(2, "1, 2")]
    [InlineData(3, "1, 2 and 1 more")]
    [InlineData(5, "1, 2 and 3 more")]
    public void ItemsBeyondTheLimitAreCounted(int count, string text) =>
        Assert.Equal(text, ShortList.Of(Enumerable.Range(1, count), most: 2));

    [Fact]
    public void AnotherWordMayStandBetweenTheItems() =>
        Assert.Equal("a or b and 1 more", ShortList.Of(["a", "b", "c"], most: 2, between: " or "));

    [Fact]
    public void QuotedNamesAreCut() => Assert.Equal($"'a', '{new string('b', 59)}…'", ShortList.Quoted(["a", new string('b', 61)]));
}
