using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Drift;

namespace FlameEdge.Tests.Collaborative.Drift;

public class DemandBookTests
{
    [Fact]
    public void A_forgotten_helper_is_no_longer_left_out_of_any_request()
    {
        var book = new DemandBook(new CanoeSettings(), classCount: 2);
        book.Retry(0, "a");
        book.Retry(1, "a");
        book.Retry(1, "b");
        Assert.Equal(["a", "b"], book.AllTried.Order());

        book.Forget("a");

        Assert.Empty(book.Tried(0));
        Assert.Equal(["b"], book.Tried(1));
    }
}
