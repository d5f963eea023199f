using FlameEdge.Diagnostics;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Trees.Growing;

public sealed class TreeShapeTests
{
    private static readonly ModelSpec s_usual = new() { Kind = "trees" };

    [Theory]
    [InlineData(1, 27)]
    [InlineData(2, 36)]
    [InlineData(4, 55)]
    public void An_update_has_the_same_size_for_any_number_of_features(int outputs, int kilobytes)
    {
        Assert.Equal(kilobytes, Math.Round(TreeShape.Of(s_usual, [3], outputs).Sums.Length * 4 / 1000.0));
        Assert.Equal(kilobytes, Math.Round(TreeShape.Of(s_usual, [28, 28], outputs).Sums.Length * 4 / 1000.0));
    }

    [Fact]
    public void Updates_of_different_shapes_have_different_signatures()
    {
        TreeShape[] shapes = [new(9, 3, 5, 2), new(8, 3, 5, 2), new(9, 4, 5, 2), new(9, 3, 6, 2), new(9, 3, 5, 3)];

        Assert.Distinct(shapes.Select(shape => shape.Sums.Signature));
    }

    [Theory]
    [InlineData(0, 5, 4, 2, "model.trees from 1 to 2000")]
    [InlineData(10, 9, 4, 2, "model.depth from 2 to 8")]
    [InlineData(10, 5, 0, 2, "the data have 0 features")]
    [InlineData(10, 5, 4, 0, "0 classes")]
    [InlineData(195, 8, 4, 3000, "at most 220 classes or labels, but the data have 3000")]
    [InlineData(2000, 8, 4, 31, "at most 30 classes")]
    public void Sizes_that_cannot_work_are_refused_with_their_limit(int trees, int depth, int features, int outputs, string message)
    {
        var spec = s_usual with { Trees = trees, Depth = depth };

        var error = Assert.Throws<ModelMismatchException>(() => TreeShape.Of(spec, [features], outputs));

        Assert.Contains(message, error.Message, StringComparison.Ordinal);
    }
}
