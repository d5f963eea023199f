using FlameEdge.Collaborative.Live;

namespace FlameEdge.Tests.Collaborative.Live;

/// <summary>When a live site asks for a model, and whom.</summary>
public class ModelSearchTests
{
    private static readonly string[] s_helpers = ["a", "b"];
    private readonly ModelSearch _search = new();

    [Fact]
    public void It_asks_only_when_its_rows_look_unlike_all_it_has()
    {
        Assert.Null(_search.Next(100, 0.01, s_helpers));
        Assert.Null(_search.Next(120, 1, s_helpers)); // It looked 20 rows ago.
        Assert.Equal("a", _search.Next(150, 1, s_helpers));
        Assert.Null(_search.Next(300, 1, []));
    }

    [Fact]
    public void After_a_refusal_it_asks_the_next_and_after_all_of_them_it_waits_longer_each_time()
    {
        var asked = new List<(long Row, string Helper)>();
        for (var row = 0L; row < 6000; row++)
        {
            if (_search.Next(row, 1, s_helpers) is { } helper)
            {
                asked.Add((row, helper));
                _search.Refused(row, s_helpers.Length);
            }
        }

        Assert.Equal(
            [
                (0, "a"),
                (50, "b"),
                (150, "a"),
                (200, "b"),
                (400, "a"),
                (450, "b"),
                (850, "a"),
                (900, "b"),
                (1700, "a"),
                (1750, "b"),
                (2750, "a"),
                (2800, "b"),
                (3800, "a"),
                (3850, "b"),
                (4850, "a"),
                (4900, "b"),
                (5900, "a"),
                (5950, "b"),
            ],
            asked
        );

        _search.Found();
        _search.Refused(6000, s_helpers.Length);
        Assert.Equal("b", _search.Next(7000, 1, s_helpers));
    }
}
