using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Roles;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Roles;

public class ErrandsTests
{
    private static readonly KnowledgeRequest s_both = new()
    {
        Target = "target",
        Classes = [new ClassDemand(1, 1), new ClassDemand(2, 1)],
        Counts = new Dictionary<ulong, double>(),
        InputContract = 1,
        Lineage = 1,
    };

    private readonly FakeTimeProvider _time = new();
    private readonly PendingRequests _errands;
    private long _arrivedBytes = 500;

    public ErrandsTests() => _errands = new(_time, _ => _arrivedBytes);

    [Theory]
    [InlineData(0, 11, false)]
    [InlineData(12_000, 11, true)]
    [InlineData(12_000, 601, false)]
    public void A_request_is_not_repeated_while_its_packet_arrives(int bytes, int seconds, bool isUnderWay)
    {
        _errands.Rank(_errands.Begin(s_both, 0).Number, [new RankedHelper("whole", [1, 2], 0.9)]);

        _time.Advance(TimeSpan.FromSeconds(seconds));
        _arrivedBytes += bytes;

        Assert.Equal(isUnderWay, _errands.IsUnderWay(s_both));
        Assert.Equal(isUnderWay, _errands.IsUnderWay(s_both));
        _time.Advance(TimeSpan.FromSeconds(10));
        Assert.False(_errands.IsUnderWay(s_both));
    }

    [Fact]
    public void Who_is_named_later_is_asked_for_the_class_that_the_first_did_not_know()
    {
        var number = _errands.Begin(s_both, 0).Number;
        Assert.Equal(["half"], _errands.Rank(number, [new RankedHelper("half", [1], 0.5)]).Select(part => part.Helper));
        Assert.True(_errands.Answer(number, "half", new byte[] { 1 }));
        Assert.Equal(["half", null], _errands.Take(0).Select(part => part.Helper));

        var rest = Assert.Single(_errands.Rank(number, [new RankedHelper("whole", [2], 0.9)]));

        Assert.Equal(("whole", 2UL), (rest.Helper, Assert.Single(rest.Request.Classes).LabelId));
        Assert.True(_errands.Answer(number, "whole", new byte[] { 2 }));
        Assert.Equal(["whole"], _errands.Take(0).Select(part => part.Helper));
        Assert.Empty(_errands.Rank(number, [new RankedHelper("late", [1, 2], 0.9)]));
    }

    [Fact]
    public void A_directory_that_comes_back_hears_only_what_is_left_of_a_request()
    {
        var number = _errands.Begin(s_both, 7).Number;
        Assert.Equal(s_both.Classes, Assert.Single(_errands.Unanswered).Request.Classes);

        _errands.Rank(number, [new RankedHelper("half", [1], 0.5)]);
        var left = Assert.Single(_errands.Unanswered);
        Assert.Equal((2UL, 7L), (Assert.Single(left.Request.Classes).LabelId, left.Batch));

        _errands.Rank(number, [new RankedHelper("whole", [2], 0.9)]);
        Assert.Empty(_errands.Unanswered);
    }
}
